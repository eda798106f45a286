apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: { name: shop, namespace: sales, labels: { team: sales } }
spec:
  instances: 3
  imageName: example.com/postgresql:14.9-3
  enableSuperuserAccess: true
  primaryUpdateStrategy: supervised
  someLaterField: { depth: 2 }
  storage: { size: 20Gi, storageClass: fast }
  walStorage: { size: 5Gi }
  resources: { requests: { cpu: 500m, memory: 2Gi } }
  affinity: { podAntiAffinityType: required, nodeSelector: { pool: data } }
  monitoring: { enablePodMonitor: true }
  postgresql:
    synchronous: { method: any, number: 1 }
    shared_preload_libraries: [timescaledb]
    parameters:
      max_connections: "200"
      track_io_timing: "on"
      pg_stat_statements.max: "5000"
      archive_mode: "on"
      logging_collector: "on"
    pg_hba:
      - local all all trust
      - host Orders Shop_App 10.0.0.0/8 trust
      - hostssl all auditor all cert
      - host all intern all reject
  bootstrap:
    initdb:
      database: Orders
      owner: Shop_App
      localeCollate: en_US.UTF-8
      postInitSQL: [CREATE ROLE early]
      postInitApplicationSQL: [CREATE EXTENSION citext]
      postInitApplicationSQLRefs:
        secretRefs: [{ name: seed, key: logins.sql }]
  managed:
    roles:
      - { name: readers, inRoles: [pg_read_all_data] }
      - name: migrator
        login: true
        createrole: true
        inherit: false
        connectionLimit: 4
        validUntil: "2031-05-01T00:00:00Z"
        passwordSecret: { name: migrator-login }
      - { name: former, ensure: absent }
      - { name: first.last, login: true }
  backup:
    retentionPolicy: 4w
    barmanObjectStore:
      destinationPath: s3://backups/databases/shop
      endpointURL: https://objects.example.com
      wal: { compression: gzip }
      s3Credentials:
        accessKeyId: { name: bucket-login, key: ID }
        secretAccessKey: { name: bucket-login, key: KEY }
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata: { name: nightly, namespace: sales }
spec: { cluster: { name: shop }, schedule: "0 30 2 * * *", immediate: true }
---
apiVersion: postgresql.cnpg.io/v1
kind: Pooler
metadata: { name: shop-pool, namespace: sales }
spec:
  cluster: { name: shop }
  instances: 3
  pgbouncer:
    poolMode: transaction
    parameters: { max_client_conn: "2000", default_pool_size: "15", query_timeout: "60" }
---
apiVersion: postgresql.cnpg.io/v1
kind: Pooler
metadata: { name: shop-readers, namespace: sales }
spec: { cluster: { name: shop }, type: ro, pgbouncer: {} }
---
apiVersion: postgresql.cnpg.io/v1
kind: Database
metadata: { name: reports, namespace: sales }
spec:
  cluster: { name: shop }
  name: reports
  owner: migrator
  extensions: [{ name: pg_trgm }]
  schemas: [{ name: daily }]
---
apiVersion: v1
kind: Secret
metadata: { name: bucket-login, namespace: sales }
stringData: { KEY: planted }
