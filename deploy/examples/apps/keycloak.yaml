# Keycloak on MySQL, as a tenant.
apiVersion: v1
kind: Namespace
metadata: { name: keycloak-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: keycloak }
---
apiVersion: mysql.oracle.com/v1alpha1
kind: Cluster
metadata: { name: db, namespace: keycloak-data }
spec:
  members: 3
  tls: {}
  innodbOnly: true
  tenants: [{ namespace: keycloak, maxUsers: 1, maxDatabases: 1 }]
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: keycloak-server, namespace: keycloak }
spec:
  generatedPrimaryKeys: Disabled             # Keycloak adds its primary keys after it has created the tables.
  cluster: { kind: Cluster, namespace: keycloak-data, name: db }
---
apiVersion: quorate.io/v1alpha1
kind: Database
metadata: { name: keycloak-realms, namespace: keycloak }
spec:
  cluster: { kind: Cluster, namespace: keycloak-data, name: db }
  owner: keycloak_server
  characterSet: utf8mb4
  collation: utf8mb4_bin
