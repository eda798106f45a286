{{- $labels := "app.kubernetes.io/name: mysql, app.kubernetes.io/instance: store, app.kubernetes.io/component: primary" }}
apiVersion: v1
kind: Secret
metadata:
  name: store-mysql
stringData:
  mysql-root-password: of the administrator
  mysql-password: of the application
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: store-mysql
data:
  my.cnf: |
    [mysqld]
    datadir=/bitnami/mysql/data
    socket=/tmp/mysql.sock
    pid_file=/tmp/mysqld.pid
    mysqlx=OFF
    skip_name_resolve
    max_allowed_packet=16M
    character_set_server=UTF8
    mysql_native_password=ON
    [client]
    socket=/tmp/mysql.sock
{{- range $name, $ip := dict "store-mysql" "" "store-mysql-headless" "None" }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  {{- with $ip }}
  clusterIP: {{ . }}
  publishNotReadyAddresses: true
  {{- end }}
  selector: { {{ $labels }} }
  ports: [{ name: mysql, port: 3306, targetPort: mysql }]
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: store-mysql
spec:
  serviceName: store-mysql-headless
  replicas: 1
  selector:
    matchLabels: { {{ $labels }} }
  template:
    metadata:
      labels: { {{ $labels }} }
    spec:
      securityContext: { runAsUser: 1001, fsGroup: 1001 }
      containers:
        - name: mysql
          image: docker.io/library/mysql:8.4.2
          env:
            - { name: MYSQL_ROOT_PASSWORD_FILE, value: /opt/bitnami/mysql/secrets/mysql-root-password }
            - { name: MYSQL_USER, value: app }
            - { name: MYSQL_PASSWORD_FILE, value: /opt/bitnami/mysql/secrets/mysql-password }
            - { name: MYSQL_DATABASE, value: store }
          # As there, root has no account for localhost.
          command:
            - bash
            - -ec
            - |
              options=--defaults-file=/opt/bitnami/mysql/conf/my.cnf
              if [ ! -e /bitnami/mysql/data/mysql ]; then
                mysqld $options --initialize-insecure
                mysqld $options --skip-networking &
                until mysqladmin $options --user=root --silent ping; do sleep 1; done
                mysql $options --user=root <<SQL
              DELETE FROM mysql.user WHERE user = 'root';
              CREATE USER root IDENTIFIED BY '`cat "$MYSQL_ROOT_PASSWORD_FILE"`';
              GRANT ALL ON *.* TO root WITH GRANT OPTION;
              CREATE USER app IDENTIFIED WITH mysql_native_password BY '`cat "$MYSQL_PASSWORD_FILE"`';
              CREATE DATABASE store;
              GRANT ALL ON store.* TO app;
              USE store;
              CREATE TABLE writes (id SERIAL PRIMARY KEY, \`key\` TEXT);
              CREATE TABLE orders (id INT PRIMARY KEY, note TEXT);
              SET cte_max_recursion_depth = 200000;
              INSERT INTO orders WITH RECURSIVE r AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM r WHERE n < 200000) SELECT n, MD5(n) FROM r;
              ANALYZE TABLE orders;
              SHUTDOWN;
              SQL
                wait
              fi
              exec mysqld $options
          ports: [{ name: mysql, containerPort: 3306 }]
          startupProbe:
            <<: &probe
              exec:
                command:
                  - bash
                  - -ec
                  - mysqladmin --defaults-file=/opt/bitnami/mysql/conf/my.cnf status -uroot -p"`cat "$MYSQL_ROOT_PASSWORD_FILE"`"
              periodSeconds: 3
              timeoutSeconds: 5
            failureThreshold: 80
          readinessProbe: *probe
          livenessProbe: *probe
          volumeMounts:
            - { name: data, mountPath: /bitnami/mysql }
            - { name: config, mountPath: /opt/bitnami/mysql/conf/my.cnf, subPath: my.cnf }
            - { name: mysql-credentials, mountPath: /opt/bitnami/mysql/secrets/ }
      volumes:
        - { name: config, configMap: { name: store-mysql } }
        - { name: mysql-credentials, secret: { secretName: store-mysql } }
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
