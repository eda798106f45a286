{{- $labels := "app.kubernetes.io/name: mongodb, app.kubernetes.io/instance: store, app.kubernetes.io/component: mongodb" }}
apiVersion: v1
kind: Secret
metadata:
  name: store-mongodb
stringData:
  mongodb-root-password: in-a-file
  mongodb-passwords: of-the-application
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: store-mongodb-common-scripts
data:
  command.pl: {{ .Files.Get "command.pl" | quote }}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: store-mongodb
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: Service
metadata:
  name: store-mongodb
spec:
  selector: { {{ $labels }} }
  ports: [{ name: mongodb, port: 27017, targetPort: mongodb }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: store-mongodb
spec:
  replicas: 1
  strategy: { type: RollingUpdate }
  selector:
    matchLabels: { {{ $labels }} }
  template:
    metadata:
      labels: { {{ $labels }} }
    spec:
      securityContext: { runAsUser: 1001, fsGroup: 1001 }
      containers:
        - name: mongodb
          image: docker.io/library/mongo:8.0.23
          env:
            # With the image's own value, mongod does not start on Linux 6.19 and later.
            - { name: GLIBC_TUNABLES, value: glibc.pthread.rseq=1 }
            - { name: MONGODB_ROOT_USER, value: root }
            - { name: MONGODB_ROOT_PASSWORD_FILE, value: /opt/bitnami/mongodb/secrets/mongodb-root-password }
            - { name: MONGODB_EXTRA_USERNAMES, value: app }
            - { name: MONGODB_EXTRA_DATABASES, value: app }
            - { name: MONGODB_EXTRA_PASSWORDS_FILE, value: /opt/bitnami/mongodb/secrets/mongodb-passwords }
          command:
            - sh
            - -ec
            - |
              data=/bitnami/mongodb/data/db
              if [ ! -e $data ]; then
                mkdir -p $data
                mongod --dbpath $data --fork --logpath /tmp/log
                perl /bitnami/scripts/command.pl admin "$MONGODB_ROOT_USER" "`cat "$MONGODB_ROOT_PASSWORD_FILE"`" root
                perl /bitnami/scripts/command.pl "$MONGODB_EXTRA_DATABASES" "$MONGODB_EXTRA_USERNAMES" "`cat "$MONGODB_EXTRA_PASSWORDS_FILE"`" readWrite
                mongod --dbpath $data --shutdown
              fi
              echo "{storage: {dbPath: $data, directoryPerDB: false}, net: {bindIpAll: true}, security: {authorization: enabled}, setParameter: {enableLocalhostAuthBypass: false}}" >/tmp/mongodb.conf
              exec mongod --config=/tmp/mongodb.conf
          ports: [{ name: mongodb, containerPort: 27017 }]
          readinessProbe: { tcpSocket: { port: mongodb }, periodSeconds: 2 }
          livenessProbe:
            exec: { command: [perl, /bitnami/scripts/command.pl] }
            initialDelaySeconds: 40
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts:
            - { name: datadir, mountPath: /bitnami/mongodb }
            - { name: common-scripts, mountPath: /bitnami/scripts }
            - { name: mongodb-secrets, mountPath: /opt/bitnami/mongodb/secrets }
      volumes:
        - { name: datadir, persistentVolumeClaim: { claimName: store-mongodb } }
        - { name: common-scripts, configMap: { name: store-mongodb-common-scripts } }
        - { name: mongodb-secrets, secret: { secretName: store-mongodb } }
