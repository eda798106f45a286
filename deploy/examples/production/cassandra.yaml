# Cassandra for production.
# It needs three nodes (four to replace a member), a default StorageClass that can expand, a bucket, and two Secrets:
#   kubectl create secret generic backup-store --from-literal=AWS_ACCESS_KEY_ID=… --from-literal=AWS_SECRET_ACCESS_KEY=…
#   age-keygen -o key && kubectl create secret generic backup-key --from-file=key
# Keep a copy of that key elsewhere. Set the bucket, and size the volumes and resources for your load.
apiVersion: quorate.io/v1alpha1
kind: Cassandra
metadata:
  name: readings
spec:
  version: 5.0.9
  members: 3                                 # The login of "app" is in the Secret readings-app.
  # racks:                                   # One for each zone. Choose before you create it.
  #   - { name: a, nodeSelector: { topology.kubernetes.io/zone: us-east-1a } }
  #   - { name: b, nodeSelector: { topology.kubernetes.io/zone: us-east-1b } }
  #   - { name: c, nodeSelector: { topology.kubernetes.io/zone: us-east-1c } }
  storage:
    size: 100Gi                              # Add "class" for another StorageClass.
    max: 1Ti                                 # A PVC that is 80 % full grows, up to this size.
  pod:
    antiAffinity: true                       # No two members share a node. Zones are preferred.
    resources:
      requests: { cpu: 500m, memory: 4Gi }
      limits: { memory: 4Gi }                # The heap gets half.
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
