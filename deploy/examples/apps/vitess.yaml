# Vitess with one shard. Its topology is in etcd, and its tablet is "unmanaged": Quorate runs MySQL, and decides its failovers.
# For another shard, add a MySQL cluster and a tablet with another alias.
apiVersion: v1
kind: Namespace
metadata: { name: vitess }
---
# Vitess uses TLS to etcd only with a client certificate, so a NetworkPolicy protects this cluster.
apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdCluster
metadata: { name: topo, namespace: vitess }
spec:
  size: 3
  networkPolicy: { clients: [{ podSelector: {} }] } # The pods of this namespace.
  pod:
    persistentVolumeClaimSpec:
      resources: { requests: { storage: 1Gi } }
---
apiVersion: mysql.oracle.com/v1alpha1
kind: Cluster
metadata: { name: db, namespace: vitess }
spec:
  members: 3
  tls: {}
  users:
    - name: vitess
      monitoring: true
      privileges: [{ privilege: ALL, database: _vt }] # The tablet keeps its own tables there.
  databases:
    - { name: commerce, owner: vitess, characterSet: utf8mb4 }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: scripts, namespace: vitess }
data:
  common.sh: |
    PATH=/vt/bin:$PATH
    export VTDATAROOT=/tmp
    etcd=topo-client.vitess.svc:2379
    topo="--topo-implementation etcd2 --topo-global-server-address $etcd --topo-global-root /vitess/global"
    ctl() { vtctldclient --server internal $topo "$@"; }
    until ctl GetCellInfo main || ctl AddCellInfo --root /vitess/main --server-address $etcd main; do sleep 2; done
  tablet.sh: |
    . /scripts/common.sh
    printf '{"vitess": ["%s"]}' "$(cat /db/password)" >/tmp/credentials.json
    # The tablet follows the Service db-primary, so for Vitess it stays the primary through every failover.
    until ctl TabletExternallyReparented main-100; do sleep 2; done &
    exec vttablet $topo --unmanaged --tablet-path main-100 --tablet-hostname "$POD_IP" --port 15100 --grpc-port 16100 \
      --service-map grpc-queryservice,grpc-tabletmanager --health-check-interval 2s \
      --init-keyspace commerce --init-shard 0 --init-tablet-type replica --init-db-name-override commerce \
      --db-host "$(cat /db/host)" --db-port "$(cat /db/port)" --db-ssl-mode verify_identity --db-ssl-ca /db/ca.crt \
      --db-credentials-file /tmp/credentials.json --db-{app,dba,allprivs,filtered,repl}-user=vitess
  gate.sh: |
    . /scripts/common.sh
    printf '{"vitess": [{"Password": "%s"}]}' "$(cat /db/password)" >/tmp/users.json
    exec vtgate $topo --cell main --cells-to-watch main --tablet-types-to-wait PRIMARY --tablet-refresh-interval 5s \
      --port 15001 --mysql-server-port 3306 --mysql-auth-server-static-file /tmp/users.json
---
apiVersion: quorate.io/v1alpha1
kind: App
metadata: { name: tablet, namespace: vitess }
spec:
  members: 1
  image: docker.io/vitess/lite:v24.0.4
  persistence: false
  command: [bash, /scripts/tablet.sh]
  ports: { client: 16100, web: 15100 }
  ready: { httpGet: { path: /debug/health, port: web }, periodSeconds: 2 }
  networkPolicy: { clients: [{ podSelector: {} }] } # A tablet asks for no login.
  pod:
    securityContext: { runAsUser: 999 } # Vitess refuses to run as root.
    env: [{ name: POD_IP, valueFrom: { fieldRef: { fieldPath: status.podIP } } }]
    volumes:
      - { name: scripts, configMap: { name: scripts } }
      - { name: db, secret: { secretName: db-vitess-binding } }
    volumeMounts: [{ name: scripts, mountPath: /scripts }, { name: db, mountPath: /db }]
---
# Applications connect to gate-client:3306, with the user and the password of the Secret db-vitess-binding.
apiVersion: quorate.io/v1alpha1
kind: App
metadata: { name: gate, namespace: vitess }
spec:
  members: 2
  image: docker.io/vitess/lite:v24.0.4
  persistence: false
  command: [bash, /scripts/gate.sh]
  ports: { client: 3306, web: 15001 }
  ready: { httpGet: { path: /debug/health, port: web }, periodSeconds: 2 }
  pod:
    securityContext: { runAsUser: 999 } # Vitess refuses to run as root.
    volumes:
      - { name: scripts, configMap: { name: scripts } }
      - { name: db, secret: { secretName: db-vitess-binding } }
    volumeMounts: [{ name: scripts, mountPath: /scripts }, { name: db, mountPath: /db }]
