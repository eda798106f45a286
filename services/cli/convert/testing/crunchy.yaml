apiVersion: postgres-operator.crunchydata.com/v1beta1
kind: PostgresCluster
metadata: { name: crm, namespace: office }
spec:
  postgresVersion: 17
  instances:
    - name: main
      replicas: 2
      dataVolumeClaimSpec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 30Gi } } }
      resources: { limits: { memory: 4Gi } }
    - name: spare
      dataVolumeClaimSpec: { resources: { requests: { storage: 10Gi } } }
  users:
    - { name: crm, databases: [crm], options: CREATEDB CONNECTION LIMIT 40 }
    - { name: importer, databases: [crm, staging] }
  patroni:
    dynamicConfiguration:
      postgresql:
        parameters: { max_parallel_workers: 2 }
  databaseInitSQL: { name: first-sql, key: init.sql }
  proxy:
    pgBouncer:
      replicas: 2
      config: { global: { pool_mode: transaction, max_client_conn: "500" } }
  backups:
    pgbackrest:
      configuration: [{ secret: { name: bucket } }]
      global: { repo2-path: /crm, repo2-retention-full: "21", repo2-retention-full-type: time, repo2-s3-uri-style: path }
      repos:
        - { name: repo1, volume: { volumeClaimSpec: { resources: { requests: { storage: 50Gi } } } } }
        - name: repo2
          s3: { bucket: backups, endpoint: "objects.example.com:9000", region: local }
          schedules: { full: "0 1 * * 0", incremental: "0 1 * * 1-6" }
