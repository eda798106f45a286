{{- $labels := "app.kubernetes.io/name: postgresql, app.kubernetes.io/instance: store, app.kubernetes.io/component: primary" }}
apiVersion: v1
kind: Secret
metadata:
  name: store-postgresql
stringData:
  postgres-password: of the administrator
  password: of the application
{{- range $name, $ip := dict "store-postgresql" "" "store-postgresql-hl" "None" }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  annotations:
spec:
  {{- with $ip }}
  clusterIP: {{ . }}
  publishNotReadyAddresses: true
  {{- end }}
  selector: { {{ $labels }} }
  ports: [{ name: tcp-postgresql, port: 5432, targetPort: tcp-postgresql }]
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: store-postgresql
spec:
  podSelector:
    matchLabels: { {{ $labels }} }
  ingress: [{ ports: [{ port: 5432 }] }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: store-postgresql
spec:
  serviceName: store-postgresql-hl
  replicas: 1
  selector:
    matchLabels: { {{ $labels }} }
  template:
    metadata:
      labels: { {{ $labels }} }
    spec:
      # The stand-in image has no user 1001.
      securityContext: { runAsUser: 999, fsGroup: 1001 }
      containers:
        - name: postgresql
          image: docker.io/library/postgres:17.12
          env:
            - { name: PGDATA, value: /bitnami/postgresql/data }
            - { name: POSTGRES_USER, value: app }
            - { name: POSTGRES_DATABASE, value: store }
            - { name: POSTGRES_PASSWORD_FILE, value: /opt/bitnami/postgresql/secrets/password }
            - { name: POSTGRES_POSTGRES_PASSWORD_FILE, value: /opt/bitnami/postgresql/secrets/postgres-password }
          # As there, each start writes the configuration anew, outside the data directory.
          command:
            - sh
            - -ec
            - |
              printf '%s\n' "listen_addresses = '*'" 'wal_level = replica' 'max_connections = 150' 'work_mem = 8MB' >/tmp/postgresql.conf
              printf '%s\n' 'local all all trust' 'host all all all md5' >/tmp/pg_hba.conf
              if [ ! -e "$PGDATA/PG_VERSION" ]; then
                initdb --pwfile="$POSTGRES_POSTGRES_PASSWORD_FILE"
                pg_ctl --wait --options='-c listen_addresses=' start
                psql --set=ON_ERROR_STOP=1 --set=password="`cat "$POSTGRES_PASSWORD_FILE"`" <<'SQL'
              CREATE ROLE app LOGIN CREATEDB PASSWORD :'password';
              CREATE DATABASE store OWNER app;
              \connect store app
              CREATE TABLE writes (id serial PRIMARY KEY, key text);
              CREATE TABLE orders (id int PRIMARY KEY, note text);
              INSERT INTO orders SELECT n, md5(n::text) FROM generate_series(1, 200000) AS n;
              SQL
                pg_ctl --wait stop
                rm "$PGDATA/postgresql.conf" "$PGDATA/pg_hba.conf"
              fi
              chmod 700 "$PGDATA"
              exec postgres --config-file=/tmp/postgresql.conf --hba_file=/tmp/pg_hba.conf -c data_directory="$PGDATA"
          ports: [{ name: tcp-postgresql, containerPort: 5432 }]
          readinessProbe: &probe
            exec: { command: [pg_isready, --host=127.0.0.1] }
            periodSeconds: 3
            timeoutSeconds: 5
            failureThreshold: 6
          livenessProbe: { <<: *probe, initialDelaySeconds: 60 }
          volumeMounts:
            - { name: data, mountPath: /bitnami/postgresql }
            - { name: postgresql-password, mountPath: /opt/bitnami/postgresql/secrets/ }
      volumes: [{ name: postgresql-password, secret: { secretName: store-postgresql } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
