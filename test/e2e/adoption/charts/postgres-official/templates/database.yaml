apiVersion: v1
kind: Secret
metadata:
  name: shop-login
stringData:
  POSTGRES_USER: shop
  POSTGRES_PASSWORD: "it's a $ecret: 1"
---
apiVersion: v1
kind: Service
metadata:
  name: shop-db
spec:
  clusterIP: None
  selector: { app: shop-db }
  ports: [{ port: 5432 }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop-db
spec:
  serviceName: shop-db
  replicas: 1
  selector:
    matchLabels: { app: shop-db }
  persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Delete }
  template:
    metadata:
      labels: { app: shop-db }
    spec:
      securityContext: { runAsUser: 999, fsGroup: 999 }
      containers:
        - name: postgres
          image: docker.io/library/postgres:17.12
          envFrom: [{ secretRef: { name: shop-login } }]
          env: [{ name: PGDATA, value: /var/lib/postgresql/data/pgdata }]
          # The stand-in image has no entrypoint.
          command:
            - sh
            - -ec
            - |
              if [ ! -e "$PGDATA/PG_VERSION" ]; then
                printenv POSTGRES_PASSWORD >/tmp/password
                initdb --username="$POSTGRES_USER" --pwfile=/tmp/password
                echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
                echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
                pg_ctl --wait --options='-c listen_addresses=' start
                psql --username="$POSTGRES_USER" --set=ON_ERROR_STOP=1 postgres <<'SQL'
              CREATE TABLE kept AS SELECT 'in the database postgres' AS note;
              CREATE DATABASE shop;
              \connect shop
              CREATE EXTENSION pg_trgm;
              CREATE TABLE writes (id serial PRIMARY KEY, key text);
              CREATE TABLE events AS SELECT n, md5(n::text) AS note FROM generate_series(1, 200000) AS n;
              CREATE MATERIALIZED VIEW totals AS SELECT count(*) FROM writes;
              SELECT lo_put(lo_create(0), 100000, 'after a hole');
              SQL
                pg_ctl --wait stop
              fi
              chmod 700 "$PGDATA"
              exec postgres
          readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 2 }
          volumeMounts: [{ name: data, mountPath: /var/lib/postgresql/data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
