# An App for production, with independent Redis servers in place of your program.
# It needs three nodes, a default StorageClass that can expand, a bucket, and two Secrets:
#   kubectl create secret generic backup-store --from-literal=AWS_ACCESS_KEY_ID=… --from-literal=AWS_SECRET_ACCESS_KEY=…
#   age-keygen -o key && kubectl create secret generic backup-key --from-file=key
# Keep a copy of that key elsewhere. Set the bucket, and size the volumes and resources for your load.
apiVersion: quorate.io/v1alpha1
kind: App
metadata:
  name: counters
spec:
  members: 3
  image: docker.io/library/redis:8.2.11
  command: [redis-server, --bind, 0.0.0.0, --protected-mode, "no", --dir, /data, --appendonly, "yes", --repl-diskless-sync, "no"]
  ports: { client: 6379 }
  ready: { tcpSocket: { port: client } }
  storage: { size: 10Gi, path: /data }
  pod:
    antiAffinity: true                       # No two members share a node. Zones are preferred.
    resources:
      requests: { cpu: 250m, memory: 1Gi }
      limits: { memory: 1Gi }
  save: [redis-cli, -h, $(MEMBER), --rdb, "-"] # Writes one member's backup to stdout.
  load: [sh, -c, cat >appendonly.aof]        # Reads it from stdin, before the member starts.
  networkPolicy:
    clients: [{ podSelector: {} }]           # Only pods of this namespace may connect.
  backup:
    schedule: "0 3 * * *"                    # In UTC.
    keep: 14d
    recover: true                            # If it is created again, it starts from the newest backup.
    encryption: { secret: backup-key }
    to:
      s3: { bucket: backups, region: us-east-1, secret: backup-store }
  maintenance:                               # Restarts and upgrades wait for it. Failovers do not.
    windows: [{ schedule: "0 4 * * SUN", duration: 3h }]
  deletionProtection: true
