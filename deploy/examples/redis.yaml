apiVersion: quorate.io/v1alpha1
kind: Redis
metadata:
  name: example-redis
spec:
  shards: 3
  replicas: 1
