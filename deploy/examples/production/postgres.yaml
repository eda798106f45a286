# PostgreSQL for production.
# It needs three nodes (four to replace a member), a default StorageClass that can expand, a bucket, and two Secrets:
#   kubectl create secret generic backup-store --from-literal=AWS_ACCESS_KEY_ID=… --from-literal=AWS_SECRET_ACCESS_KEY=…
#   age-keygen -o key && kubectl create secret generic backup-key --from-file=key
# Keep a copy of that key elsewhere. Set the bucket, and size the volumes and resources for your load.
apiVersion: quorate.io/v1alpha1
kind: Postgres
metadata:
  name: orders
spec:
  version: "17.12"
  members: 3
  storage:
    size: 50Gi                               # Add "class" for another StorageClass.
    max: 500Gi                               # A PVC that is 80 % full grows, up to this size.
  pod:
    antiAffinity: true                       # No two members share a node. Zones are preferred.
    resources:
      requests: { cpu: 500m, memory: 4Gi }
      limits: { memory: 4Gi }                # shared_buffers follows it.
  config:
    max_connections: 200
    shared_preload_libraries: pg_stat_statements
    log_min_duration_statement: 1s
  extensions: [pg_stat_statements]           # In the database "app". Its login is in the Secret orders-app.
  pooler: { replicas: 2 }                    # PgBouncer, behind the Service orders-pooler.
  tls: {}                                    # From a CA of its own. Or set issuerRef.
  networkPolicy:
    clients: [{ podSelector: {} }]           # Only pods of this namespace may connect.
  monitoring: {}                             # Prometheus metrics, on the port "metrics".
  backup:
    schedule: "0 3 * * *"                    # In UTC.
    keep: 14d
    continuous: true                         # Point-in-time recovery.
    drill: weekly                            # A restore test, which needs one more member and volume.
    recover: true                            # If it is created again, it starts from the newest backup.
    encryption: { secret: backup-key }
    to:
      s3: { bucket: backups, region: us-east-1, secret: backup-store }
  maintenance:                               # Restarts and upgrades wait for it. Failovers do not.
    windows: [{ schedule: "0 4 * * SUN", duration: 3h }]
  deletionProtection: true
