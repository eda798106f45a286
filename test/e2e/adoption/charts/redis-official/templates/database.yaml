apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: cache
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: Service
metadata:
  name: cache
spec:
  selector: { app: cache }
  ports: [{ port: 7000, targetPort: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cache
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: cache }
  template:
    metadata:
      labels: { app: cache }
    spec:
      securityContext: { runAsUser: 999, fsGroup: 999 }
      containers:
        - name: redis
          image: docker.io/library/redis:8.0.2
          command: [redis-server]
          args: [--dir, /data, --appendonly, "yes", --requirepass, in an argument, --maxmemory-policy, allkeys-lru]
          readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 2 }
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: cache } }]
