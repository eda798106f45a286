# Mongoose on MongoDB, as a tenant.
apiVersion: v1
kind: Namespace
metadata: { name: mongoose-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: mongoose }
---
apiVersion: quorate.io/v1alpha1
kind: MongoDB
metadata: { name: db, namespace: mongoose-data }
spec:
  members: 3
  tenants: [{ namespace: mongoose, maxUsers: 1, maxDatabases: 1, allow: { monitoring: true } }]
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: mongoose-api, namespace: mongoose }
spec:
  cluster: { kind: MongoDB, namespace: mongoose-data, name: db }
  monitoring: true
---
apiVersion: quorate.io/v1alpha1
kind: Database
metadata: { name: mongoose-shop, namespace: mongoose }
spec:
  cluster: { kind: MongoDB, namespace: mongoose-data, name: db }
  owner: mongoose_api
