# Spring Boot on Cassandra, as a tenant that creates its keyspace.
apiVersion: v1
kind: Namespace
metadata: { name: spring-cassandra-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: spring-cassandra }
---
apiVersion: quorate.io/v1alpha1
kind: Cassandra
metadata: { name: db, namespace: spring-cassandra-data }
spec:
  members: 3
  tenants:
    - { namespace: spring-cassandra, prefix: shop, maxUsers: 1, allow: { createDatabases: true } }
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: shop-api, namespace: spring-cassandra }
spec:
  cluster: { kind: Cassandra, namespace: spring-cassandra-data, name: db }
  createDatabases: true
