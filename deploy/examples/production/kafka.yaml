# Kafka for production.
# It needs three nodes (four to replace a member), a default StorageClass that can expand, a bucket, and two Secrets:
#   kubectl create secret generic backup-store --from-literal=AWS_ACCESS_KEY_ID=… --from-literal=AWS_SECRET_ACCESS_KEY=…
#   age-keygen -o key && kubectl create secret generic backup-key --from-file=key
# Keep a copy of that key elsewhere. Set the bucket, and size the volumes and resources for your load.
apiVersion: quorate.io/v1alpha1
kind: Kafka
metadata:
  name: messages
spec:
  version: 4.4.0
  members: 3                                 # Each is a broker and a controller. See also "controllers".
  storage:
    size: 100Gi                              # Add "class" for another StorageClass.
    max: 1Ti                                 # A PVC that is 80 % full grows, up to this size.
  pod:
    antiAffinity: true                       # No two members share a node. Zones are preferred.
    resources:
      requests: { cpu: 500m, memory: 4Gi }
      limits: { memory: 4Gi }                # The heap gets half.
  config: { log.retention.hours: 168 }
  topics:
    - { name: orders, partitions: 12, replicationFactor: 3 }
  users: []                                  # Clients must log in. "app" is in the Secret messages-app.
  tls: {}                                    # From a CA of its own. Or set issuerRef.
  networkPolicy:
    clients: [{ podSelector: {} }]           # Only pods of this namespace may connect.
  monitoring: {}                             # Prometheus metrics, on the port "metrics".
  backup:
    schedule: "0 3 * * *"                    # In UTC. There is no PITR, and a restore changes offsets.
    keep: 14d
    drill: weekly                            # A restore test, which needs three more members and volumes.
    recover: true                            # If it is created again, it starts from the newest backup.
    encryption: { secret: backup-key }
    to:
      s3: { bucket: backups, region: us-east-1, secret: backup-store }
  maintenance:                               # Restarts and upgrades wait for it. Failovers do not.
    windows: [{ schedule: "0 4 * * SUN", duration: 3h }]
  deletionProtection: true
