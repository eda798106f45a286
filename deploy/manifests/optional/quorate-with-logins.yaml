# In place of quorate.yaml: its NATS and Redis require generated logins. Apply deploy/crds first.
# Rendered from helm/quorate by "npm run generate".
---
apiVersion: v1
kind: Namespace
metadata:
  name: quorate
  labels:
    pod-security.kubernetes.io/enforce: baseline
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-default-deny
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: default-deny
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Ingress, Egress]
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-services
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: services
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
      app.kubernetes.io/part-of: quorate-services
  policyTypes: [Ingress, Egress]
  ingress:
    # Metrics, and kubelet probes if the network plugin filters them.
    - ports:
        - port: 8080
  egress:
    # DNS, whose pods listen on 5353 on OpenShift.
    - ports:
        - port: 53
          protocol: UDP
        - port: 53
          protocol: TCP
        - port: 5353
          protocol: UDP
        - port: 5353
          protocol: TCP
    # The API server cannot be selected by labels.
    - ports:
        - port: 443
        - port: 6443
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: operator
              app.kubernetes.io/instance: quorate
              app.kubernetes.io/name: quorate
      ports:
        - port: 4223
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-standby
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: standby
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: standby
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Egress]
  egress:
    # To tell a lost holder of the Lease from a slow one.
    - to:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: operator
              app.kubernetes.io/instance: quorate
              app.kubernetes.io/name: quorate
      ports:
        - port: 8080
    # Database members, on any port, because ports differ by database.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/managed-by: quorate
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-worker
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Egress]
  egress:
    # Database members, on any port, because ports differ by database.
    - to:
        - namespaceSelector: {}
          podSelector:
            matchLabels:
              app.kubernetes.io/managed-by: quorate
---
# Source: quorate/templates/network-policies.yaml
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate-nats
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
    app.kubernetes.io/version: "0.6.0"
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: operator
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/name: quorate
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: quorate
              app.kubernetes.io/name: quorate
              app.kubernetes.io/part-of: quorate-services
      ports:
        - port: 4223
---
# Source: quorate/templates/standby.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-standby
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: standby
    app.kubernetes.io/version: "0.6.0"
automountServiceAccountToken: false
---
# Source: quorate/templates/worker.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: quorate-worker
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "0.6.0"
automountServiceAccountToken: false
---
# Source: quorate/templates/logins.yaml
apiVersion: v1
kind: Secret
metadata:
  name: quorate-nats-login
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
type: Opaque
---
# Source: quorate/templates/logins.yaml
apiVersion: v1
kind: Secret
metadata:
  name: quorate-redis-login
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: redis
type: Opaque
---
# Source: quorate/templates/nats.yaml
apiVersion: v1
kind: ConfigMap
metadata:
  name: quorate-nats
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
    app.kubernetes.io/version: "0.6.0"
data:
  nats.conf: |
    port: 4223
    http_port: 8222
    authorization {
      user: quorate
      password: $QUOTED_PASSWORD
    }
    jetstream {
      store_dir: /data
      # The streams reserve 2112 MB. Left to itself, NATS takes a share of the disk that is free when it starts, which is
      # less with every message stored, until the streams that it had no longer fit.
      max_file_store: 2560MB
    }
---
# Source: quorate/templates/nats.yaml
# A separate PVC, because a StatefulSet's volumeClaimTemplates are immutable.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: quorate-nats
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
    app.kubernetes.io/version: "0.6.0"
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: 4Gi
---
# Source: quorate/templates/observer.yaml
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-observer
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: observer
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, presets, upgrades, stagingcopies]
    verbs: [get]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [get]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/status, etcdbackups/status, etcdrestores/status]
    verbs: [patch]
  - apiGroups: [quorate.io]
    resources: [redises/status, postgreses/status, mongodbs/status, zookeepers/status, kafkas/status, cassandras/status, nats/status, apps/status, backups/status, restores/status, presets/status, upgrades/status, stagingcopies/status]
    verbs: [patch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters/status, mysqlbackups/status, mysqlbackupschedules/status, mysqlrestores/status]
    verbs: [patch]
  - apiGroups: [""]
    resources: [events]
    verbs: [create]
---
# Source: quorate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-view
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: view
    app.kubernetes.io/version: "0.6.0"
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get, list, watch]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, presets, upgrades, stagingcopies, users, databases, topics]
    verbs: [get, list, watch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [get, list, watch]
---
# Source: quorate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-edit
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: edit
    app.kubernetes.io/version: "0.6.0"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [create, delete, deletecollection, patch, update]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, upgrades, stagingcopies, users, databases, topics]
    verbs: [create, delete, deletecollection, patch, update]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [create, delete, deletecollection, patch, update]
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/scale]
    verbs: [get, patch, update]
  - apiGroups: [quorate.io]
    resources: [postgreses/scale, mongodbs/scale, zookeepers/scale, kafkas/scale, cassandras/scale, nats/scale, apps/scale]
    verbs: [get, patch, update]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters/scale]
    verbs: [get, patch, update]
---
# Source: quorate/templates/user-roles.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-admin
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: admin
    app.kubernetes.io/version: "0.6.0"
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [quorate.io]
    resources: [presets]
    verbs: [create, delete, deletecollection, patch, update]
---
# Source: quorate/templates/watcher.yaml
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-watcher
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: watcher
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [list, watch]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, presets, upgrades, stagingcopies, users, databases, topics]
    verbs: [list, watch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims, services]
    verbs: [list, watch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [list, watch]
  # To check at startup that the CRDs are installed and current.
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames: [etcdclusters.etcd.database.coreos.com, redises.quorate.io, postgreses.quorate.io, mysqlclusters.mysql.oracle.com, mongodbs.quorate.io, zookeepers.quorate.io, kafkas.quorate.io, cassandras.quorate.io, nats.quorate.io, apps.quorate.io, backups.quorate.io, restores.quorate.io, etcdbackups.etcd.database.coreos.com, etcdrestores.etcd.database.coreos.com, mysqlbackups.mysql.oracle.com, mysqlbackupschedules.mysql.oracle.com, mysqlrestores.mysql.oracle.com, presets.quorate.io, upgrades.quorate.io, stagingcopies.quorate.io, users.quorate.io, databases.quorate.io, topics.quorate.io]
    verbs: [get]
  # To begin a switchover when a node is cordoned.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
---
# Source: quorate/templates/worker.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: quorate-quorate-worker
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters, etcdbackups, etcdrestores]
    verbs: [get, list, patch]
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, upgrades, stagingcopies]
    verbs: [get, list, patch]
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
    verbs: [get, list, patch]
  - apiGroups: [quorate.io]
    resources: [presets]
    verbs: [get, list]
  # To create restored clusters, scheduled Backups and drills.
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters]
    verbs: [create]
  # To create restored clusters, scheduled Backups and drills.
  - apiGroups: [quorate.io]
    resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores]
    verbs: [create]
  # To create restored clusters, scheduled Backups and drills.
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters, mysqlbackups]
    verbs: [create]
  # To delete expired Backups and finished drills.
  - apiGroups: [quorate.io]
    resources: [backups, restores]
    verbs: [delete]
  - apiGroups: [quorate.io]
    resources: [users, databases, topics]
    verbs: [list]
  # To check the uid before a write.
  - apiGroups: [quorate.io]
    resources: [users, databases, topics]
    verbs: [get]
  # For deletionPolicy: Delete.
  - apiGroups: [quorate.io]
    resources: [databases, topics]
    verbs: [patch]
  # The reconcile of their cluster writes it.
  - apiGroups: [quorate.io]
    resources: [users/status, databases/status, topics/status]
    verbs: [patch]
  # For the admission plugin OwnerReferencesPermissionEnforcement, as on OpenShift.
  - apiGroups: [etcd.database.coreos.com]
    resources: [etcdclusters/finalizers, etcdbackups/finalizers, etcdrestores/finalizers]
    verbs: [update]
  # For the admission plugin OwnerReferencesPermissionEnforcement, as on OpenShift.
  - apiGroups: [quorate.io]
    resources: [redises/finalizers, postgreses/finalizers, mongodbs/finalizers, zookeepers/finalizers, kafkas/finalizers, cassandras/finalizers, nats/finalizers, apps/finalizers, backups/finalizers, restores/finalizers, presets/finalizers, upgrades/finalizers, stagingcopies/finalizers]
    verbs: [update]
  # For the admission plugin OwnerReferencesPermissionEnforcement, as on OpenShift.
  - apiGroups: [mysql.oracle.com]
    resources: [mysqlclusters/finalizers, mysqlbackups/finalizers, mysqlbackupschedules/finalizers, mysqlrestores/finalizers]
    verbs: [update]
  - apiGroups: [""]
    resources: [pods, persistentvolumeclaims, services]
    verbs: [create, delete, get, list, patch]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [create, delete, get, list, patch]
  # To resize a pod in place, from Kubernetes 1.33 on.
  - apiGroups: [""]
    resources: [pods/resize]
    verbs: [patch]
  # For passwords and binding Secrets. Their names are not known in advance. Secrets are never listed or watched.
  - apiGroups: [""]
    resources: [secrets]
    verbs: [create, get, patch]
  # For spec.networkPolicy. An adoption lists them, to check that clients can reach the cluster.
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [create, delete, get, list, patch]
  # To scale the source of spec.source.adopt to zero.
  - apiGroups: [apps]
    resources: [statefulsets, deployments]
    verbs: [get, patch]
  # To keep the DNS names of its headless Service.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [create, delete, get, list, patch]
  # The same for kube-dns. OwnerReferencesPermissionEnforcement asks for delete.
  - apiGroups: [""]
    resources: [endpoints]
    verbs: [delete, get, patch]
  # OpenShift asks for this if an endpoint is a cluster IP.
  - apiGroups: [""]
    resources: [endpoints/restricted]
    verbs: [create]
  # OpenShift asks for this if an endpoint is a cluster IP.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices/restricted]
    verbs: [create]
  # To apply settings that a cluster keeps in a ConfigMap.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get]
  # For backups of the type snapshot.
  - apiGroups: [snapshot.storage.k8s.io]
    resources: [volumesnapshots]
    verbs: [create, delete, get, list, patch]
  # For clusters whose certificates cert-manager issues.
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [create, delete, get, patch]
  # To report why an issuer has not issued a certificate.
  - apiGroups: [cert-manager.io]
    resources: [certificaterequests]
    verbs: [get]
  # To report why a pod does not start or a volume does not expand.
  - apiGroups: [""]
    resources: [events]
    verbs: [list]
  # To record the resource usage of members.
  - apiGroups: [metrics.k8s.io]
    resources: [pods]
    verbs: [list]
  # To know the zones of members, and which nodes are cordoned or lost.
  - apiGroups: [""]
    resources: [nodes]
    verbs: [get, list]
  # To find the node or zone of a volume.
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
  # To tell which NetworkPolicies select the namespace of an adoption.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
---
# Source: quorate/templates/observer.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-quorate-observer
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: observer
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorate-quorate-observer
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/watcher.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-quorate-watcher
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: watcher
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorate-quorate-watcher
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/worker.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: quorate-quorate-worker
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: worker
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: quorate-quorate-worker
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/logins.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-quorate-logins
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: logins
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups:
    - ""
    resourceNames:
    - quorate-nats-login
    - quorate-redis-login
    resources:
    - secrets
    verbs:
    - get
    - patch
---
# Source: quorate/templates/standby.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: quorate-quorate-leader
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: leader
    app.kubernetes.io/version: "0.6.0"
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [quorate-leader]
    verbs: [get, patch]
  # To recreate a deleted Lease.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
---
# Source: quorate/templates/logins.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-quorate-logins
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: logins
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: quorate-quorate-logins
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/standby.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: quorate-quorate-leader
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: leader
    app.kubernetes.io/version: "0.6.0"
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: quorate-quorate-leader
subjects:
  - kind: ServiceAccount
    name: quorate-worker
    namespace: quorate
  - kind: ServiceAccount
    name: quorate-standby
    namespace: quorate
---
# Source: quorate/templates/nats.yaml
apiVersion: v1
kind: Service
metadata:
  name: quorate-nats
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: nats
    app.kubernetes.io/version: "0.6.0"
spec:
  # Keeps the server reachable while the operator container in its pod is not ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: operator
  ports:
    - name: nats
      port: 4222
      targetPort: nats
      protocol: TCP
      # A mesh would otherwise wait for the client's first bytes, but NATS speaks first.
      appProtocol: tcp
---
# Source: quorate/templates/standby.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: quorate-standby
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: standby
    app.kubernetes.io/version: "0.6.0"
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/component: standby
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/component: standby
        app.kubernetes.io/version: "0.6.0"
        app.kubernetes.io/part-of: quorate-services
      annotations:
        kubectl.kubernetes.io/default-container: operator
        cluster-autoscaler.kubernetes.io/safe-to-evict: "true"
        checksum/config: 9612eb0e7ef4b63373808bb4ed80b69e75b3f15afe4d9099c33f4e717781db40
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      enableServiceLinks: false
      serviceAccountName: quorate-standby
      automountServiceAccountToken: true
      affinity:
        # Preferred, so that one node is enough. The scheduler also keeps those pods away from this one.
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: quorate
                    app.kubernetes.io/instance: quorate
                  matchExpressions:
                    - key: app.kubernetes.io/component
                      operator: In
                      values: [operator, nats, redis]
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: quorate
                    app.kubernetes.io/instance: quorate
                  matchExpressions:
                    - key: app.kubernetes.io/component
                      operator: In
                      values: [operator, nats, redis]
      containers:
        - name: operator
          image: "quorate:0.6.0"
          imagePullPolicy: IfNotPresent
          command: [node, --max-semi-space-size=4, /app/services/operator/main.ts]
          env:
            - { name: NODE_COMPILE_CACHE, value: /app/compiled }
            - { name: NODE_COMPILE_CACHE_PORTABLE, value: "1" }
            - { name: MALLOC_ARENA_MAX, value: "1" }
            - name: QUORATE_KUBE
              value: "local"
            - name: QUORATE_KUBE_REQUESTS_PER_SECOND
              value: "200"
            - name: QUORATE_KUBE_BURST
              value: "400"
            - name: LOG_LEVEL
              value: info
            - name: QUORATE_HTTP_PORT
              value: "8080"
            - name: NATS_URL
              value: "nats://127.0.0.1:4223"
            - name: NATS_USER
              value: quorate
            - name: QUORATE_NATS_LOGIN
              value: quorate/quorate-nats-login
            - name: QUORATE_NATS_RELAY_PORT
              value: "4222"
            - name: QUORATE_REDIS_LOGIN
              value: quorate/quorate-redis-login
            - name: REDIS_URL
              value: "redis://127.0.0.1:6379"
            - name: QUORATE_LEASE
              value: quorate/quorate-leader
            - name: QUORATE_LEASE_ROLE
              value: standby
            - name: QUORATE_LEASE_NEEDS
              value: "127.0.0.1:4223,127.0.0.1:6379"
            - name: QUORATE_MAIN_NATS_URL
              value: nats://quorate-nats:4222
            - name: QUORATE_CONCURRENCY
              value: "20"
            - name: QUORATE_USAGE_MS
              value: "900000"
            - name: QUORATE_IMAGE
              value: "quorate:0.6.0"
            - name: QUORATE_NAMESPACE
              value: "quorate"
            - name: QUORATE_CLUSTER_DOMAIN
              value: "cluster.local"
            - name: QUORATE_CLUSTER_WIDE
              value: all
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
            # It listens only on 127.0.0.1. The CLI looks for a pod that declares this port.
            - name: nats-relay
              containerPort: 4222
              protocol: TCP
          # Startup can take a minute on a busy node, and a restart would start it over.
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 10
            timeoutSeconds: 3
          resources:
            limits:
              cpu: "2"
              memory: 768Mi
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
        - name: nats
          image: "docker.io/library/nats:2.14.10-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - QUOTED_PASSWORD="'$PASSWORD'" GOMEMLIMIT=$((LIMIT_MIB * 4 / 5))MiB exec nats-server
              --config /etc/nats/nats.conf
          env:
            - name: LIMIT_MIB
              valueFrom:
                resourceFieldRef: { resource: limits.memory, divisor: 1Mi }
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: quorate-nats-login
                  key: password
          ports:
            - name: nats
              containerPort: 4223
              protocol: TCP
            - name: health
              containerPort: 8222
              protocol: TCP
          # Loading stored data can be slow, and a restart would start it over.
          startupProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 12
          readinessProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers get SIGTERM at once, but the operator still has to record its last reconciles.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 192Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: nats-scratch
              mountPath: /data
            - name: nats-config
              mountPath: /etc/nats
              readOnly: true
            - name: nats-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
        - name: redis
          image: "docker.io/library/redis:7.2.17-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |-
              exec redis-server - "$@" <<END
              requirepass '$PASSWORD'
              END
            - sh
            - --dir
            - /data
            - --appendonly
            - "yes"
            - --save
            - ""
            - --maxmemory-policy
            - noeviction
            - --hz
            - "1"
            - --protected-mode
            - "yes"
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: quorate-redis-login
                  key: password
          ports:
            - name: redis
              containerPort: 6379
              protocol: TCP
          # Loading stored data can be slow, and a restart would start it over.
          startupProbe:
            tcpSocket:
              port: redis
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 12
          readinessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers get SIGTERM at once, but the operator still has to record its last reconciles.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: redis-scratch
              mountPath: /data
            - name: redis-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
      volumes:
        - name: nats-scratch
          emptyDir: {}
        - name: nats-no-token
          emptyDir: {}
        - name: nats-config
          configMap:
            name: quorate-nats
        - name: redis-scratch
          emptyDir: {}
        - name: redis-no-token
          emptyDir: {}
---
# Source: quorate/templates/operator.yaml
# A Deployment may start a new pod before the old one terminates, and two servers must never write to one PVC.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate-operator
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: operator
    app.kubernetes.io/version: "0.6.0"
spec:
  replicas: 1
  serviceName: quorate-operator
  # Lets a corrected value replace a pod that never became ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: quorate
      app.kubernetes.io/instance: quorate
      app.kubernetes.io/component: operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: quorate
        app.kubernetes.io/instance: quorate
        app.kubernetes.io/component: operator
        app.kubernetes.io/version: "0.6.0"
        app.kubernetes.io/part-of: quorate-services
      annotations:
        kubectl.kubernetes.io/default-container: operator
        # Restarts the pod when the config changes.
        checksum/config: 9612eb0e7ef4b63373808bb4ed80b69e75b3f15afe4d9099c33f4e717781db40
    spec:
      securityContext:
        runAsNonRoot: true
        runAsUser: 65532
        runAsGroup: 65532
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      enableServiceLinks: false
      serviceAccountName: quorate-worker
      automountServiceAccountToken: true
      affinity:
        # When `size` changes in either direction, the new pods wait for the old ones to terminate. So two servers never share
        # the PVC, and two queues never dispatch the same cluster. The topology key has the same value on all nodes.
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/os
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: quorate
                  app.kubernetes.io/instance: quorate
                matchExpressions:
                  - key: app.kubernetes.io/component
                    operator: In
                    values: [nats, redis, worker]
      initContainers:
        # Some volumes ignore fsGroup and are owned by root.
        - name: chown
          image: "docker.io/library/nats:2.14.10-alpine"
          imagePullPolicy: IfNotPresent
          # An NFS server may refuse chown. A world-writable volume works without it.
          command: [sh, -c, "chown 65532:65532 /data || true"]
          securityContext:
            runAsNonRoot: false
            runAsUser: 0
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
              add: [CHOWN]
          resources:
            limits:
              cpu: "1"
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 192Mi
          volumeMounts:
            - name: nats-claim
              mountPath: /data
            - name: nats-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
      containers:
        - name: operator
          image: "quorate:0.6.0"
          imagePullPolicy: IfNotPresent
          command: [node, --max-semi-space-size=4, /app/services/operator/main.ts]
          env:
            - { name: NODE_COMPILE_CACHE, value: /app/compiled }
            - { name: NODE_COMPILE_CACHE_PORTABLE, value: "1" }
            - { name: MALLOC_ARENA_MAX, value: "1" }
            - name: QUORATE_KUBE
              value: "local"
            - name: QUORATE_KUBE_REQUESTS_PER_SECOND
              value: "200"
            - name: QUORATE_KUBE_BURST
              value: "400"
            - name: LOG_LEVEL
              value: info
            - name: QUORATE_HTTP_PORT
              value: "8080"
            - name: NATS_URL
              value: "nats://127.0.0.1:4223"
            - name: NATS_USER
              value: quorate
            - name: QUORATE_NATS_LOGIN
              value: quorate/quorate-nats-login
            - name: QUORATE_NATS_RELAY_PORT
              value: "4222"
            - name: QUORATE_REDIS_LOGIN
              value: quorate/quorate-redis-login
            - name: REDIS_URL
              value: "redis://127.0.0.1:6379"
            - name: QUORATE_LEASE
              value: quorate/quorate-leader
            - name: QUORATE_LEASE_ROLE
              value: main
            - name: QUORATE_POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: QUORATE_LEASE_NEEDS
              value: "127.0.0.1:4223,127.0.0.1:6379"
            - name: QUORATE_CONCURRENCY
              value: "20"
            - name: QUORATE_USAGE_MS
              value: "900000"
            - name: QUORATE_IMAGE
              value: "quorate:0.6.0"
            - name: QUORATE_NAMESPACE
              value: "quorate"
            - name: QUORATE_CLUSTER_DOMAIN
              value: "cluster.local"
            - name: QUORATE_CLUSTER_WIDE
              value: all
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
            # It listens only on 127.0.0.1. The CLI looks for a pod that declares this port.
            - name: nats-relay
              containerPort: 4222
              protocol: TCP
          # Startup can take a minute on a busy node, and a restart would start it over.
          startupProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 5
            timeoutSeconds: 5
            failureThreshold: 60
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /readyz
              port: http
            periodSeconds: 10
            timeoutSeconds: 3
          resources:
            limits:
              cpu: "2"
              memory: 768Mi
            requests:
              cpu: 100m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
        - name: nats
          image: "docker.io/library/nats:2.14.10-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - QUOTED_PASSWORD="'$PASSWORD'" GOMEMLIMIT=$((LIMIT_MIB * 4 / 5))MiB exec nats-server
              --config /etc/nats/nats.conf
          env:
            - name: LIMIT_MIB
              valueFrom:
                resourceFieldRef: { resource: limits.memory, divisor: 1Mi }
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: quorate-nats-login
                  key: password
          ports:
            - name: nats
              containerPort: 4223
              protocol: TCP
            - name: health
              containerPort: 8222
              protocol: TCP
          # Loading stored data can be slow, and a restart would start it over.
          startupProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 12
          readinessProbe:
            httpGet:
              path: /healthz?js-enabled-only=true
              port: health
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers get SIGTERM at once, but the operator still has to record its last reconciles.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 192Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: nats-claim
              mountPath: /data
            - name: nats-config
              mountPath: /etc/nats
              readOnly: true
            - name: nats-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
        - name: redis
          image: "docker.io/library/redis:7.2.17-alpine"
          imagePullPolicy: IfNotPresent
          command:
            - sh
            - -c
            - |-
              exec redis-server - "$@" <<END
              requirepass '$PASSWORD'
              END
            - sh
            - --dir
            - /data
            - --appendonly
            - "yes"
            - --save
            - ""
            - --maxmemory-policy
            - noeviction
            - --hz
            - "1"
            - --protected-mode
            - "yes"
          env:
            - name: PASSWORD
              valueFrom:
                secretKeyRef:
                  name: quorate-redis-login
                  key: password
          ports:
            - name: redis
              containerPort: 6379
              protocol: TCP
          # Loading stored data can be slow, and a restart would start it over.
          startupProbe:
            tcpSocket:
              port: redis
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 12
          readinessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            timeoutSeconds: 3
            failureThreshold: 3
          lifecycle:
            # All containers get SIGTERM at once, but the operator still has to record its last reconciles.
            preStop:
              exec:
                command: [sleep, "3"]
          resources:
            limits:
              cpu: "1"
              memory: 256Mi
            requests:
              cpu: 50m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          terminationMessagePolicy: FallbackToLogsOnError
          volumeMounts:
            - name: redis-scratch
              mountPath: /data
            - name: redis-no-token
              mountPath: /var/run/secrets/kubernetes.io/serviceaccount
              readOnly: true
      volumes:
        - name: nats-claim
          persistentVolumeClaim:
            claimName: quorate-nats
        - name: nats-no-token
          emptyDir: {}
        - name: nats-config
          configMap:
            name: quorate-nats
        - name: redis-scratch
          emptyDir: {}
        - name: redis-no-token
          emptyDir: {}
---
# Source: quorate/templates/crds/apps.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/backups.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/cassandras.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/databases.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/etcdbackups.etcd.database.coreos.com.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/etcdclusters.etcd.database.coreos.com.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/etcdrestores.etcd.database.coreos.com.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/kafkas.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/mongodbs.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/mysqlbackups.mysql.oracle.com.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/mysqlbackupschedules.mysql.oracle.com.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/mysqlclusters.mysql.oracle.com.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/mysqlrestores.mysql.oracle.com.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/nats.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/postgreses.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/presets.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/redises.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/restores.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/stagingcopies.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/topics.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/upgrades.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/users.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/crds/zookeepers.quorate.io.yaml
# Generated from the engine's schemas by "npm run generate".
---
# Source: quorate/templates/standby.yaml
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: quorate-leader
  namespace: quorate
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: standby
---
# Source: quorate/templates/adoption-guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-quorate-adoption-guard
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: adoption-guard
    app.kubernetes.io/version: "0.6.0"
spec:
  failurePolicy: Fail
  matchConstraints:
    objectSelector:
      matchExpressions:
        - key: quorate.io/adopt-into
          operator: Exists
    resourceRules:
      - apiGroups: [""]
        apiVersions: ["*"]
        resources: ["services"]
        operations: ["UPDATE","DELETE"]
      - apiGroups: [""]
        apiVersions: ["*"]
        resources: ["secrets","persistentvolumeclaims"]
        operations: ["DELETE"]
      - apiGroups: ["apps"]
        apiVersions: ["*"]
        resources: ["statefulsets","deployments"]
        operations: ["UPDATE","DELETE"]
  # It guards against Helm and GitOps controllers, and is no access control: whoever may edit an object may remove its label.
  matchConditions:
    - name: is-adopted
      expression: "'quorate.io/adopt-into' in oldObject.metadata.?labels.orValue({})"
    - name: not-by-quorate
      expression: "request.operation == 'DELETE' || request.?options.?fieldManager.orValue('') != 'quorate'"
  variables:
    - name: isWorkload
      expression: "request.kind.group == 'apps'"
    - name: remedy
      expression: >-
        ', because ' + oldObject.metadata.labels['quorate.io/adopt-into'] + ' has adopted it. Remove the old database from its chart
        or repository. For Helm, run "quorate adopt" again before that. To lift this guard, remove the label quorate.io/adopt-into'
  validations:
    - expression: >-
        request.operation != 'DELETE' || has(namespaceObject.metadata.deletionTimestamp)
        || (variables.isWorkload && oldObject.spec.replicas == 0)
      messageExpression: "'it must not be deleted' + variables.remedy"
      reason: Forbidden
    - expression: >-
        request.operation != 'UPDATE' || variables.isWorkload
        || !('quorate.io/cluster' in oldObject.spec.?selector.orValue({}) || 'quorate.io/leads-to' in oldObject.metadata.?annotations.orValue({}))
        || (object.spec.?selector.orValue({}) == oldObject.spec.?selector.orValue({})
        && object.spec.?ports.orValue([]).map(p, p.targetPort) == oldObject.spec.?ports.orValue([]).map(p, p.targetPort))
      messageExpression: "'its selector and target ports must stay' + variables.remedy"
      reason: Forbidden
    - expression: >-
        request.operation != 'UPDATE' || !variables.isWorkload || object.spec.replicas == 0 || oldObject.spec.replicas > 0
        || !('quorate.io/before-adoption' in oldObject.metadata.?annotations.orValue({}))
      messageExpression: "'it has outdated data and must stay at zero replicas' + variables.remedy"
      reason: Forbidden
---
# Source: quorate/templates/deletion-protection.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: quorate-quorate-deletion-protection
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: deletion-protection
    app.kubernetes.io/version: "0.6.0"
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
      - apiGroups: [etcd.database.coreos.com]
        apiVersions: ["*"]
        resources: [etcdclusters]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [redises]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [postgreses]
        operations: ["DELETE"]
      - apiGroups: [mysql.oracle.com]
        apiVersions: ["*"]
        resources: [mysqlclusters]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [mongodbs]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [zookeepers]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [kafkas]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [cassandras]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [nats]
        operations: ["DELETE"]
      - apiGroups: [quorate.io]
        apiVersions: ["*"]
        resources: [apps]
        operations: ["DELETE"]
  validations:
    # A terminating namespace loses its pods and PVCs anyway, and would never go.
    - expression: "!oldObject.spec.?deletionProtection.orValue(false) || has(namespaceObject.metadata.deletionTimestamp)"
      message: spec.deletionProtection is true. Set it to false first
      reason: Forbidden
---
# Source: quorate/templates/adoption-guard.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-quorate-adoption-guard
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: adoption-guard
    app.kubernetes.io/version: "0.6.0"
spec:
  policyName: quorate-quorate-adoption-guard
  validationActions: [Deny]
---
# Source: quorate/templates/deletion-protection.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: quorate-quorate-deletion-protection
  labels:
    app.kubernetes.io/name: quorate
    app.kubernetes.io/instance: quorate
    app.kubernetes.io/component: deletion-protection
    app.kubernetes.io/version: "0.6.0"
spec:
  policyName: quorate-quorate-deletion-protection
  validationActions: [Deny]
