# Spring Boot with Flyway on PostgreSQL, as a tenant. Two logins share the database, for rotations without a gap.
apiVersion: v1
kind: Namespace
metadata: { name: spring-boot-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: spring-boot }
---
apiVersion: quorate.io/v1alpha1
kind: Postgres
metadata: { name: db, namespace: spring-boot-data }
spec:
  members: 3
  tenants: [{ namespace: spring-boot, prefix: shop, maxUsers: 2, maxDatabases: 1 }]
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: shop-blue, namespace: spring-boot }
spec:
  cluster: { kind: Postgres, namespace: spring-boot-data, name: db }
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: shop-green, namespace: spring-boot }
spec:
  cluster: { kind: Postgres, namespace: spring-boot-data, name: db }
  actsAs: shop_blue
---
apiVersion: quorate.io/v1alpha1
kind: Database
metadata: { name: shop-orders, namespace: spring-boot }
spec:
  cluster: { kind: Postgres, namespace: spring-boot-data, name: db }
  owner: shop_blue
