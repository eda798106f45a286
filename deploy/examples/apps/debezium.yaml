# Debezium on Kafka Connect, from PostgreSQL, as a tenant of both.
apiVersion: v1
kind: Namespace
metadata: { name: debezium-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: debezium }
---
apiVersion: quorate.io/v1alpha1
kind: Postgres
metadata: { name: db, namespace: debezium-data }
spec:
  members: 3
  config: { wal_level: logical }
  tenants: [{ namespace: debezium, prefix: cdc, maxUsers: 2, maxDatabases: 1, allow: { replication: true } }]
---
apiVersion: quorate.io/v1alpha1
kind: Kafka
metadata: { name: events, namespace: debezium-data }
spec:
  members: 3
  tenants: [{ namespace: debezium, prefix: cdc, maxUsers: 1, allow: { manageTopics: true } }]
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: cdc-app, namespace: debezium }
spec:
  cluster: { kind: Postgres, namespace: debezium-data, name: db }
---
apiVersion: quorate.io/v1alpha1
kind: Database
metadata: { name: cdc-shop, namespace: debezium }
spec:
  cluster: { kind: Postgres, namespace: debezium-data, name: db }
  owner: cdc_app
  initSql: ["CREATE TABLE records (name text PRIMARY KEY)"]
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: cdc-reader, namespace: debezium }
spec:
  cluster: { kind: Postgres, namespace: debezium-data, name: db }
  replication: true
  # Only the owner of a table can publish it.
  memberOf: [cdc_app]
  database: cdc_shop
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: cdc-connect, namespace: debezium }
spec:
  cluster: { kind: Kafka, namespace: debezium-data, name: events }
  reads: ["cdc-*", "cdc.*"]
  writes: ["cdc-*", "cdc.*"]
  groups: ["cdc-*"]
  manageTopics: true
