apiVersion: acid.zalan.do/v1
kind: postgresql
metadata: { name: blog, namespace: web }
spec:
  teamId: web
  numberOfInstances: 2
  postgresql:
    version: "15"
    parameters: { work_mem: 8MB }
  volume: { size: 8Gi, storageClass: fast, iops: 3000 }
  users:
    blog_owner: [createdb, nosuperuser]
    guest: []
    editors: [nologin]
  databases: { blog: blog_owner }
  preparedDatabases:
    media: { defaultUsers: true, extensions: { pgcrypto: public } }
  patroni:
    ttl: 30
    synchronous_mode_strict: true
    pg_hba:
      - hostssl replication standby all md5
      - hostnossl all all all reject
      - hostssl blog all 10.0.0.0/8 md5
  maintenanceWindows: ["Sat:01:30-04:00"]
  enableConnectionPooler: true
  connectionPooler: { numberOfInstances: 2, mode: session, maxDBConnections: 40 }
  enableMasterLoadBalancer: true
  enableLogicalBackup: true
  tolerations: [{ key: data, operator: Exists }]
