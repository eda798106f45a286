apiVersion: v1
kind: Secret
metadata:
  name: shop-login
stringData:
  MYSQL_ROOT_PASSWORD: "it's a $ecret: 1"
---
apiVersion: v1
kind: Service
metadata:
  name: shop-db
spec:
  selector: { app: shop-db }
  ports: [{ port: 3306 }]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: shop-db
spec:
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop-db
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app: shop-db }
  template:
    metadata:
      labels: { app: shop-db }
    spec:
      securityContext: { runAsUser: 999, fsGroup: 999 }
      containers:
        - name: mysql
          image: docker.io/library/mysql:8.4.2
          envFrom: [{ secretRef: { name: shop-login } }]
          env: [{ name: TZ, value: Europe/Berlin }]
          # The stand-in image has no entrypoint.
          command:
            - bash
            - -ec
            - |
              if [ ! -e /var/lib/mysql/mysql ]; then
                mysqld --initialize-insecure
                mysqld --skip-networking &
                until mysqladmin --user=root --silent ping; do sleep 1; done
                mysql_tzinfo_to_sql /usr/share/zoneinfo 2>/dev/null | mysql --user=root mysql
                password=${MYSQL_ROOT_PASSWORD//\'/\'\'}
                mysql --user=root <<SQL
              CREATE USER root@'%' IDENTIFIED BY '$password';
              GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;
              ALTER USER root@localhost IDENTIFIED BY '$password';
              CREATE DATABASE shop;
              USE shop;
              CREATE TABLE writes (id SERIAL PRIMARY KEY, \`key\` TEXT, at DATETIME DEFAULT NOW());
              CREATE VIEW totals AS SELECT COUNT(*) AS writes FROM writes;
              CREATE TABLE orders (id INT PRIMARY KEY, note TEXT);
              SET cte_max_recursion_depth = 200000;
              INSERT INTO orders WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM r WHERE n < 200000) SELECT n, MD5(n) FROM r;
              ANALYZE TABLE orders;
              SHUTDOWN;
              SQL
                wait
              fi
              exec mysqld
          # Over TCP it uses TLS, and so fills the cache that a client without TLS needs for caching_sha2_password.
          readinessProbe:
            exec:
              command: [sh, -c, 'MYSQL_PWD=$MYSQL_ROOT_PASSWORD mysql --host=127.0.0.1 --user=root --execute="SELECT 1"']
            periodSeconds: 3
            timeoutSeconds: 5
          volumeMounts: [{ name: data, mountPath: /var/lib/mysql }]
      volumes: [{ name: data, persistentVolumeClaim: { claimName: shop-db } }]
