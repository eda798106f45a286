# MySQL for production.
# It needs three nodes (four to replace a member), a default StorageClass that can expand, a bucket, and two Secrets:
#   kubectl create secret generic backup-store --from-literal=AWS_ACCESS_KEY_ID=… --from-literal=AWS_SECRET_ACCESS_KEY=…
#   age-keygen -o key && kubectl create secret generic backup-key --from-file=key
# Keep a copy of that key elsewhere. Set the bucket, and size the volumes and resources for your load.
apiVersion: v1
kind: ConfigMap
metadata:
  name: shop-settings
data:
  my.cnf: |
    [mysqld]
    max_connections=300
---
apiVersion: mysql.oracle.com/v1alpha1
kind: Cluster
metadata:
  name: shop
spec:
  version: 8.4.11
  members: 3
  volumeClaimTemplate:
    spec: { resources: { requests: { storage: 50Gi } } }
  storage: { max: 500Gi }                    # A PVC that is 80 % full grows, up to this size.
  resources:
    server:
      requests: { cpu: 500m, memory: 4Gi }
      limits: { memory: 4Gi }                # innodb_buffer_pool_size follows it.
  pod:
    antiAffinity: true                       # No two members share a node. Zones are preferred.
  config: { name: shop-settings }
  innodbOnly: true                           # Group Replication replicates only InnoDB.
  databases: [{ name: shop }]                # root's login is in the Secret shop-app.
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
