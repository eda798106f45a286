apiVersion: v1
kind: Secret
metadata:
  name: catalog
stringData:
  password: of the root user
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: catalog
data:
  command.pl: {{ .Files.Get "command.pl" | quote }}
---
apiVersion: v1
kind: Service
metadata:
  name: catalog
spec:
  selector: { app: catalog }
  ports: [{ port: 27017 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: catalog
spec:
  serviceName: catalog
  replicas: 1
  selector:
    matchLabels: { app: catalog }
  template:
    metadata:
      labels: { app: catalog }
    spec:
      securityContext: { runAsUser: 999, fsGroup: 999 }
      containers:
        - name: mongo
          image: docker.io/library/mongo:8.0.23
          env:
            # With the image's own value, mongod does not start on Linux 6.19 and later.
            - { name: GLIBC_TUNABLES, value: glibc.pthread.rseq=1 }
            - { name: MONGO_INITDB_ROOT_USERNAME, value: boss }
            - { name: MONGO_INITDB_ROOT_PASSWORD, valueFrom: { secretKeyRef: { name: catalog, key: password } } }
          command:
            - sh
            - -ec
            - |
              if [ ! -e /data/db/WiredTiger ]; then
                mongod --fork --logpath /tmp/log
                perl /scripts/command.pl admin "$MONGO_INITDB_ROOT_USERNAME" "$MONGO_INITDB_ROOT_PASSWORD" root
                mongod --shutdown
              fi
              exec mongod --auth --bind_ip_all
          readinessProbe: { tcpSocket: { port: 27017 }, periodSeconds: 2 }
          livenessProbe:
            exec: { command: [perl, /scripts/command.pl] }
            initialDelaySeconds: 40
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts:
            - { name: data, mountPath: /data/db }
            - { name: scripts, mountPath: /scripts }
      volumes: [{ name: scripts, configMap: { name: catalog } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
