# BullMQ on Redis, as a tenant whose password another tool keeps in a Secret. Set prefix to "bullmq".
apiVersion: v1
kind: Namespace
metadata: { name: bullmq-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: bullmq }
---
apiVersion: quorate.io/v1alpha1
kind: Redis
metadata: { name: db, namespace: bullmq-data }
spec:
  shards: 1
  replicas: 1
  replicaService: true
  tenants: [{ namespace: bullmq, maxUsers: 1 }]
---
apiVersion: v1
kind: Secret
metadata: { name: credentials, namespace: bullmq }
stringData: { REDIS_PASSWORD: "replace me: 100% yours" }
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: bullmq-worker, namespace: bullmq }
spec:
  cluster: { kind: Redis, namespace: bullmq-data, name: db }
  access: readWrite
  secret: credentials
  secretKey: REDIS_PASSWORD
