# Users in the clusters' own lists, for the usual drivers of PostgreSQL, MySQL and etcd.
apiVersion: v1
kind: Namespace
metadata: { name: drivers }
---
apiVersion: v1
kind: Secret
metadata: { name: logins, namespace: drivers }
stringData: { web: "replace me: @/?#%" }
---
apiVersion: quorate.io/v1alpha1
kind: Postgres
metadata: { name: postgres, namespace: drivers }
spec:
  members: 2
  tls: { allowPlaintext: true, names: [db.example.com] }
  pooler: { replicas: 1 }
  users: [{ name: my-web, secret: logins, secretKey: web }]
  databases:
    - { name: my-shop, owner: my-web, initSql: ["CREATE TABLE records (name varchar(40) PRIMARY KEY)"] }
---
apiVersion: mysql.oracle.com/v1alpha1
kind: Cluster
metadata: { name: mysql, namespace: drivers }
spec:
  members: 2
  tls: { allowPlaintext: true }
  users: [{ name: my-web, secret: logins, secretKey: web }]
  databases:
    - { name: my-shop, owner: my-web, initSql: ["CREATE TABLE records (name varchar(40) PRIMARY KEY)"] }
---
apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdCluster
metadata: { name: etcd, namespace: drivers }
spec:
  size: 3
  password: {}
  tls: {}
