apiVersion: v1
kind: ConfigMap
metadata:
  name: notes
data:
  command.pl: {{ .Files.Get "command.pl" | quote }}
---
apiVersion: v1
kind: Service
metadata:
  name: notes
spec:
  clusterIP: None
  selector: { app: notes }
  ports: [{ port: 27017 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: notes
spec:
  serviceName: notes
  replicas: 1
  selector:
    matchLabels: { app: notes }
  template:
    metadata:
      labels: { app: notes }
    spec:
      securityContext: { runAsUser: 999, fsGroup: 999 }
      containers:
        - name: mongo
          image: docker.io/library/mongo:8.0.23
          env:
            # With the image's own value, mongod does not start on Linux 6.19 and later.
            - { name: GLIBC_TUNABLES, value: glibc.pthread.rseq=1 }
          command: [mongod, --bind_ip_all]
          readinessProbe: { tcpSocket: { port: 27017 }, periodSeconds: 2 }
          livenessProbe:
            exec: { command: [perl, /scripts/command.pl] }
            initialDelaySeconds: 40
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts:
            - { name: data, mountPath: /data/db }
            - { name: scripts, mountPath: /scripts }
      volumes: [{ name: scripts, configMap: { name: notes } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
