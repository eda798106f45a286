{{- range $name, $ip := dict "mysql" "None" "mysql-read" "" }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  {{- with $ip }}
  clusterIP: {{ . }}
  {{- end }}
  selector: { app: mysql }
  ports: [{ name: mysql, port: 3306 }]
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: mysql
spec:
  serviceName: mysql
  replicas: 2
  selector:
    matchLabels: { app: mysql }
  template:
    metadata:
      labels: { app: mysql }
    spec:
      securityContext: { runAsUser: 999, fsGroup: 999 }
      containers:
        - name: mysql
          image: docker.io/library/mysql:5.7
          env:
            - { name: MYSQL_ALLOW_EMPTY_PASSWORD, value: "1" }
            # The tutorial's probes run as root, and name no user.
            - { name: MYSQL_HOME, value: /tmp }
          # The stand-in image has no entrypoint, and there is no XtraBackup: a replica reads the whole binlog instead.
          command:
            - bash
            - -ec
            - |
              printf '[client]\nuser=root\n' >/tmp/my.cnf
              ordinal=${HOSTNAME##*-}
              options="--datadir=/var/lib/mysql/mysql --lc-messages-dir=/usr/local/share/mysql --server-id=10$ordinal"
              if [ "$ordinal" = 0 ]; then options+=" --log-bin" role=; else role=--super-read-only; fi
              if [ ! -e /var/lib/mysql/mysql ]; then
                mysqld $options --initialize-insecure --skip-log-bin
                mysqld $options --skip-networking &
                until mysqladmin --silent ping; do sleep 1; done
                mysql --execute="SET sql_log_bin = 0; CREATE USER root; GRANT ALL ON *.* TO root WITH GRANT OPTION"
                { echo 'SET sql_log_bin = 0;'; mysql_tzinfo_to_sql /usr/share/zoneinfo 2>/dev/null; } | mysql mysql
                if [ "$ordinal" = 0 ]; then
                  mysql <<'SQL'
              CREATE DATABASE test;
              USE test;
              CREATE TABLE writes (id SERIAL PRIMARY KEY, `key` TEXT);
              CREATE TABLE messages (id SERIAL PRIMARY KEY, message VARCHAR(250));
              INSERT INTO messages (message) SELECT MD5(RAND()) FROM mysql.help_topic AS a, mysql.help_topic AS b LIMIT 200000;
              ANALYZE TABLE messages;
              SQL
                else
                  mysql --execute="CHANGE MASTER TO MASTER_HOST = 'mysql-0.mysql', MASTER_USER = 'root', MASTER_CONNECT_RETRY = 10"
                fi
                mysqladmin shutdown
                wait
              fi
              exec mysqld $options $role
          ports: [{ name: mysql, containerPort: 3306 }]
          livenessProbe:
            exec: { command: [mysqladmin, ping] }
            initialDelaySeconds: 60
            timeoutSeconds: 5
          readinessProbe:
            exec: { command: [mysql, --host=127.0.0.1, --execute=SELECT 1] }
            periodSeconds: 2
            timeoutSeconds: 5
          volumeMounts: [{ name: data, mountPath: /var/lib/mysql }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
