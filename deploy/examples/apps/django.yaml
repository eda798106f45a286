# Django on PostgreSQL through PgBouncer, as a tenant. Its test runner creates a database.
apiVersion: v1
kind: Namespace
metadata: { name: django-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: django }
---
apiVersion: quorate.io/v1alpha1
kind: Postgres
metadata: { name: db, namespace: django-data }
spec:
  members: 3
  pooler: { replicas: 1, config: { query_wait_timeout: 60 } }
  tenants:
    - namespace: django
      maxUsers: 1
      maxDatabases: 1
      allow: { createDatabases: true, extensions: [earthdistance] }
      limits: { connectionLimit: 50 }
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: web, namespace: django }
spec:
  cluster: { kind: Postgres, namespace: django-data, name: db }
  name: django-web
  createDatabases: true
  settings: { search_path: "site, public" }
---
apiVersion: quorate.io/v1alpha1
kind: Database
metadata: { name: site, namespace: django }
spec:
  cluster: { kind: Postgres, namespace: django-data, name: db }
  name: django-site
  owner: django-web
  locale: { name: C }
  extensions: [earthdistance, citext]
  initSql: [CREATE SCHEMA site]
