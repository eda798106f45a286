# Celery on Redis, as a tenant. Set global_keyprefix to "celery:".
apiVersion: v1
kind: Namespace
metadata: { name: celery-data }
---
apiVersion: v1
kind: Namespace
metadata: { name: celery }
---
apiVersion: quorate.io/v1alpha1
kind: Redis
metadata: { name: db, namespace: celery-data }
spec:
  shards: 1
  replicas: 1
  tenants: [{ namespace: celery, maxUsers: 1 }]
---
apiVersion: quorate.io/v1alpha1
kind: User
metadata: { name: celery-worker, namespace: celery }
spec:
  cluster: { kind: Redis, namespace: celery-data, name: db }
  access: readWrite
  # Redis allows PSUBSCRIBE only for a pattern that is listed literally.
  channels: ["celery:*", "celery:/0.celery.pidbox", "celery:/0.celeryev/worker.*"]
