{{- $labels := "app.kubernetes.io/name: redis, app.kubernetes.io/instance: queue, app.kubernetes.io/component: node" }}
{{- $domain := printf "queue-redis-headless.%s.svc" .Release.Namespace }}
apiVersion: v1
kind: Secret
metadata:
  name: queue-redis
stringData:
  redis-password: for-both
{{- range $name := list "queue-redis" "queue-redis-headless" }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
spec:
  {{- if hasSuffix "headless" $name }}
  clusterIP: None
  publishNotReadyAddresses: true
  {{- end }}
  selector: { {{ $labels }} }
  ports:
    - { name: tcp-redis, port: 6379, targetPort: redis }
    - { name: tcp-sentinel, port: 26379, targetPort: redis-sentinel }
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: queue-redis-node
spec:
  serviceName: queue-redis-headless
  replicas: 3
  selector:
    matchLabels: { {{ $labels }} }
  template:
    metadata:
      labels: { {{ $labels }} }
    spec:
      securityContext: { runAsUser: 1001, fsGroup: 1001 }
      terminationGracePeriodSeconds: 5
      containers:
        - name: redis
          image: docker.io/library/redis:8.0.2
          env: &login
            - { name: REDIS_PASSWORD, valueFrom: { secretKeyRef: { name: queue-redis, key: redis-password } } }
            - { name: REDISCLI_AUTH, valueFrom: { secretKeyRef: { name: queue-redis, key: redis-password } } }
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          command:
            - sh
            - -ec
            - |
              printf '%s\n' 'dir /data' 'appendonly yes' "replica-announce-ip $POD.{{ $domain }}" >/tmp/redis.conf
              [ "$POD" = queue-redis-node-0 ] || echo 'replicaof queue-redis-node-0.{{ $domain }} 6379' >>/tmp/redis.conf
              exec redis-server /tmp/redis.conf --requirepass "$REDIS_PASSWORD" --masterauth "$REDIS_PASSWORD"
          ports: [{ name: redis, containerPort: 6379 }]
          # So that `helm install --wait` ends with a source as it is in service: its replicas have synchronized.
          startupProbe:
            exec: { command: [sh, -c, 'redis-cli info | grep -qE "role:master|master_link_status:up"'] }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 120
          volumeMounts: [{ name: redis-data, mountPath: /data }]
        - name: sentinel
          image: docker.io/library/redis:8.0.2
          env: *login
          # Its configuration outlasts the pod, and with it the fence. Armed, it would fail over while the fence is closed.
          command:
            - sh
            - -ec
            - |
              until redis-cli -h queue-redis-node-0.{{ $domain }} ping | grep -q PONG; do sleep 1; done
              until getent hosts "$POD.{{ $domain }}"; do sleep 1; done
              [ -e /data/sentinel.conf ] || printf '%s\n' "requirepass $REDIS_PASSWORD" \
                'sentinel resolve-hostnames yes' 'sentinel announce-hostnames yes' "sentinel announce-ip $POD.{{ $domain }}" \
                'sentinel monitor queue queue-redis-node-0.{{ $domain }} 6379 2' "sentinel auth-pass queue $REDIS_PASSWORD" \
                'sentinel down-after-milliseconds queue 10000' >/data/sentinel.conf
              exec redis-server /data/sentinel.conf --sentinel
          ports: [{ name: redis-sentinel, containerPort: 26379 }]
          readinessProbe:
            exec: { command: [sh, -c, 'redis-cli -p 26379 ping | grep -q PONG'] }
            periodSeconds: 3
            timeoutSeconds: 5
          volumeMounts: [{ name: redis-data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: redis-data }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 1Gi } }
