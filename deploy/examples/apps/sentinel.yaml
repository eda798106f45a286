# Sentinel clients: ioredis, redis-py, Jedis and Lettuce. They ask db-client:26379 for the master "shop".
apiVersion: v1
kind: Namespace
metadata: { name: sentinel }
---
apiVersion: quorate.io/v1alpha1
kind: Redis
metadata: { name: db, namespace: sentinel }
spec:
  shards: 1
  replicas: 1
  allowUnencrypted: true # These clients are configured without TLS.
  sentinel:
    masterName: shop
    password: {}
