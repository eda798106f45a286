# Django on MySQL, as a tenant. Its test runner creates the database test_NAME.
apiVersion: v1
kind: Namespace
metadata: { name: django-mysql-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: django-mysql }
---
apiVersion: mysql.oracle.com/v1alpha1
kind: Cluster
metadata: { name: db, namespace: django-mysql-data }
spec:
  members: 3
  tls: {}
  tenants:
    - namespace: django-mysql
      prefix: django
      maxUsers: 1
      maxDatabases: 1
      allow:
        privileges: [{ privilege: ALL, database: test_django_site }]
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: web, namespace: django-mysql }
spec:
  cluster: { kind: Cluster, namespace: django-mysql-data, name: db }
  name: django-web
  privileges: [{ privilege: ALL, database: test_django_site }]
---
apiVersion: quorate.io/v1alpha1
kind: Database
metadata: { name: site, namespace: django-mysql }
spec:
  cluster: { kind: Cluster, namespace: django-mysql-data, name: db }
  name: django_site
  owner: django-web
