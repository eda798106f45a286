{{/* Generated from the list of engines by "npm run generate". */}}
{{- define "quorate.watcher.engineRules" }}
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
{{- range .Values.engines }}
- apiGroups: [{{ .group }}]
  resources: [{{ .plural }}]
  verbs: [list, watch]
{{- end }}
{{- end }}
{{- define "quorate.watcher.definitionRules" }}
# To check at startup that the CRDs are installed and current.
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [etcdclusters.etcd.database.coreos.com, redises.quorate.io, postgreses.quorate.io, mysqlclusters.mysql.oracle.com, mongodbs.quorate.io, zookeepers.quorate.io, kafkas.quorate.io, cassandras.quorate.io, nats.quorate.io, apps.quorate.io, backups.quorate.io, restores.quorate.io, etcdbackups.etcd.database.coreos.com, etcdrestores.etcd.database.coreos.com, mysqlbackups.mysql.oracle.com, mysqlbackupschedules.mysql.oracle.com, mysqlrestores.mysql.oracle.com, presets.quorate.io, upgrades.quorate.io, stagingcopies.quorate.io, users.quorate.io, databases.quorate.io, topics.quorate.io]
  verbs: [get]
{{- range .Values.engines }}
- apiGroups: [apiextensions.k8s.io]
  resources: [customresourcedefinitions]
  resourceNames: [{{ .plural }}.{{ .group }}]
  verbs: [get]
{{- end }}
{{- end }}
{{- define "quorate.worker.engineRules" }}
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
{{- range .Values.engines }}
- apiGroups: [{{ .group }}]
  resources: [{{ .plural }}]
  verbs: [create, get, list, patch]
- apiGroups: [{{ .group }}]
  resources: [{{ .plural }}/finalizers]
  verbs: [update]
{{- end }}
{{- end }}
{{- define "quorate.view.engineRules" }}
- apiGroups: [etcd.database.coreos.com]
  resources: [etcdclusters, etcdbackups, etcdrestores]
  verbs: [get, list, watch]
- apiGroups: [quorate.io]
  resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores, presets, upgrades, stagingcopies, users, databases, topics]
  verbs: [get, list, watch]
- apiGroups: [mysql.oracle.com]
  resources: [mysqlclusters, mysqlbackups, mysqlbackupschedules, mysqlrestores]
  verbs: [get, list, watch]
{{- range .Values.engines }}
- apiGroups: [{{ .group }}]
  resources: [{{ .plural }}]
  verbs: [get, list, watch]
{{- end }}
{{- end }}
{{- define "quorate.edit.engineRules" }}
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
{{- range .Values.engines }}
- apiGroups: [{{ .group }}]
  resources: [{{ .plural }}]
  verbs: [create, delete, deletecollection, patch, update]
- apiGroups: [{{ .group }}]
  resources: [{{ .plural }}/scale]
  verbs: [get, patch, update]
{{- end }}
{{- end }}
{{- define "quorate.admin.engineRules" }}
- apiGroups: [quorate.io]
  resources: [presets]
  verbs: [create, delete, deletecollection, patch, update]
{{- range .Values.engines }}
{{- end }}
{{- end }}
{{- define "quorate.clusterKinds" }}
- {"group":"etcd.database.coreos.com","plural":"etcdclusters","kind":"EtcdCluster","lacksLogin":true,"admitsPlaintext":true}
- {"group":"quorate.io","plural":"redises","kind":"Redis","lacksLogin":false,"admitsPlaintext":false}
- {"group":"quorate.io","plural":"postgreses","kind":"Postgres","lacksLogin":false,"admitsPlaintext":false}
- {"group":"mysql.oracle.com","plural":"mysqlclusters","kind":"Cluster","lacksLogin":false,"admitsPlaintext":true}
- {"group":"quorate.io","plural":"mongodbs","kind":"MongoDB","lacksLogin":false,"admitsPlaintext":false}
- {"group":"quorate.io","plural":"zookeepers","kind":"ZooKeeper","lacksLogin":false,"admitsPlaintext":false}
- {"group":"quorate.io","plural":"kafkas","kind":"Kafka","lacksLogin":false,"admitsPlaintext":false}
- {"group":"quorate.io","plural":"cassandras","kind":"Cassandra","lacksLogin":false,"admitsPlaintext":false}
- {"group":"quorate.io","plural":"nats","kind":"Nats","lacksLogin":false,"admitsPlaintext":false}
- {"group":"quorate.io","plural":"apps","kind":"App","lacksLogin":false,"admitsPlaintext":false}
{{- end }}
{{- define "quorate.console.engineRules" }}
- apiGroups: [etcd.database.coreos.com]
  resources: [etcdclusters]
  verbs: [list, watch]
- apiGroups: [quorate.io]
  resources: [redises, postgreses, mongodbs, zookeepers, kafkas, cassandras, nats, apps, backups, restores]
  verbs: [list, watch]
- apiGroups: [mysql.oracle.com]
  resources: [mysqlclusters]
  verbs: [list, watch]
- apiGroups: [""]
  resources: [pods]
  verbs: [list, watch]
{{- range .Values.engines }}
- apiGroups: [{{ .group }}]
  resources: [{{ .plural }}]
  verbs: [list, watch]
{{- end }}
{{- end }}
{{- define "quorate.observer.engineRules" }}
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
{{- range .Values.engines }}
- apiGroups: [{{ .group }}]
  resources: [{{ .plural }}]
  verbs: [get]
- apiGroups: [{{ .group }}]
  resources: [{{ .plural }}/status]
  verbs: [patch]
{{- end }}
{{- end }}

{{- define "quorate.firstEngine" }}etcd{{ end }}

{{- define "quorate.firstCluster" -}}
apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdCluster
metadata:
  name: example
spec:
  size: 3
{{- end }}
