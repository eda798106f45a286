# NATS for production.
# It needs three nodes (four to replace a member), a default StorageClass that can expand, a bucket, and two Secrets:
#   kubectl create secret generic backup-store --from-literal=AWS_ACCESS_KEY_ID=… --from-literal=AWS_SECRET_ACCESS_KEY=…
#   age-keygen -o key && kubectl create secret generic backup-key --from-file=key
# Keep a copy of that key elsewhere. Set the bucket, and size the volumes and resources for your load.
apiVersion: quorate.io/v1alpha1
kind: Nats
metadata:
  name: events
spec:
  version: 2.14.10
  members: 3
  storage:
    size: 20Gi                               # Add "class" for another StorageClass.
    max: 200Gi                               # A PVC that is 80 % full grows, up to this size.
  pod:
    antiAffinity: true                       # No two members share a node. Zones are preferred.
    resources:
      requests: { cpu: 250m, memory: 2Gi }
      limits: { memory: 2Gi }                # GOMEMLIMIT follows it.
  password: {}                               # Generated, and published in the Secret events-app.
  tls: {}                                    # From a CA of its own. Or set issuerRef.
  networkPolicy:
    clients: [{ podSelector: {} }]           # Only pods of this namespace may connect.
  monitoring: {}                             # Prometheus metrics, on the port "metrics".
  backup:
    schedule: "0 3 * * *"                    # In UTC.
    keep: 14d
    drill: weekly                            # A restore test, which needs three more members and volumes.
    recover: true                            # If it is created again, it starts from the newest backup.
    encryption: { secret: backup-key }
    to:
      s3: { bucket: backups, region: us-east-1, secret: backup-store }
  maintenance:                               # Restarts and upgrades wait for it. Failovers do not.
    windows: [{ schedule: "0 4 * * SUN", duration: 3h }]
  deletionProtection: true
