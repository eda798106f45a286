# MediaWiki, MLflow and Rails on one MySQL, with the settings of "quorate new mysql".
apiVersion: v1
kind: Namespace
metadata: { name: shared-mysql }
---
apiVersion: mysql.oracle.com/v1alpha1
kind: Cluster
metadata: { name: db, namespace: shared-mysql }
spec:
  members: 3
  tls: {}
  convertToInnodb: true                      # MediaWiki asks for a MyISAM table.
  users:
    - { name: wiki }
    - { name: mlflow, generatedPrimaryKeys: Disabled } # Its migrations drop and add primary keys.
    - { name: rails }                        # Its join tables have no primary key, and get an invisible one.
  databases:
    - { name: wiki, owner: wiki }
    - { name: mlflow, owner: mlflow, characterSet: utf8mb4 }
    - { name: rails, owner: rails }
