# The text of docs/reference/labels-and-annotations.md. Each key begins with "quorate.io/".
Labels that you set:
  adopt-into: On a Service, workload, Secret or PVC. The value is `ENGINE.NAME` of the cluster that may adopt the object. The chart's admission policy guards this label.
  channel: On a resource. The Quorate release that should manage it.
  for-users: On a Secret in a remote Kubernetes cluster. With the value `true`, any User of its namespace can name it in `spec.secret`.
  kube: On a Secret with a kubeconfig. Registers a Kubernetes cluster under this id.
  upgrades-by: On a cluster. Names another namespace whose Upgrade resources may include this cluster.
Annotations that you set on a cluster:
  accept-loss: Accepts a permanent data loss. Set it to the value of `status.blocked.loss`. A value that names replication slots or a collation stays in force until you remove it.
  approval: "`required` holds every spec edit until its plan is approved."
  approved-plan: The hash of the approved plan.
  back-to: Confirms the rollback of a major upgrade to the version in the value. The writes since the upgrade are lost.
  inert: "What is turned off in a restored copy: `none`, or a list of `server`, `sidecars`, `expiry` and `egress`. You can also set it on a Restore, for the cluster that it restores."
  inert-copies: The value of `quorate.io/inert` for this cluster's drills and other copies.
  retry: Set it to any new value to retry work that Quorate has stopped running with the reason `WorkerCrashed`.
  undo-restore: Set it to the name of an unfinished in-place Restore to return to the old data. Quorate then removes the annotation.
  maintenance-until: Opens a maintenance window until the time in the value.
  rotate: "`planned` or `now`. Replaces the cluster's passwords and its CA. With `now`, applications get no time to reload their Secrets. Quorate removes it when the rotation begins."
  rotate-ca: The same as `quorate.io/rotate`, for the CA alone.
  restart-at: A time. Once it has passed, the pods that are older than that time are restarted one at a time. You need not remove the annotation afterwards.
  promote: "`planned`, `forced` or `after:POSITION`. Promotes a cluster that follows `spec.source`. Quorate removes it afterwards."
  demote: "`planned` or `discard`. Makes the cluster a standby of `spec.source`. Quorate removes it afterwards."
  retry-cutover: Allows one more attempt at the cutover of a major upgrade. Set it to the value that the condition `Blocked` names.
  switchover-to: The name of the next primary. Quorate removes it when the switchover has ended.
  replace: The name of a member to replace. You need not remove the annotation afterwards.
Labels that Quorate sets:
  cluster: On every owned object. The cluster's name.
  downloading: On a member of an inert copy. Allows the member egress until it has downloaded its backup.
  engine: On every owned object. The engine's name.
  group: On pods and PVCs, also as an annotation. The rack, or `controller` or `broker`.
  volume: On each PVC of a member except its data PVC, also as an annotation. The volume's name, e.g. `log`.
  backup-of: On a complete Backup. The name of its cluster.
  keep-until: On a retained PVC. The time at which Quorate deletes the PVC, or `forever`. You may change it.
  member: On pods and PVCs. The member's number.
  role: On pods. The member's role, such as `primary`. Set it only to force a promotion.
  serving: "On the pods that should get clients, while pod readiness would give the wrong endpoints: a sidecar is not ready, or a fenced pod is still ready. The Services then select by this label."
  fenced: On a dead, hung or isolated member, once the database continues without it. No Service routes to that pod.
Internal annotations on resources:
  accepted-spec: The last valid and approved spec.
  asked-by: The release that has requested this resource.
  defaults: What an absent field of the spec means for this cluster, and the values that Quorate has filled in.
  protections: The protections that the cluster has. Also on its pods and PVCs, so that they survive the resource.
  format: The version of the stored state. Also on owned objects.
  requested-by: On a Restore that works for a tenant. The namespace, name and uid of the tenant's Restore.
  held-by: The release that manages this resource. Absent for the main release.
  identity: The first release's name for `quorate.io/notes`.
  reset-connections: On a fenced pod. The ports whose connections the node agents reset, and until when.
  disruptions: How often members have been disrupted for the same reason. Quorate limits these repeats. Remove the annotation to reset the counts.
  disks: The members whose volumes take no writes, and since when.
  config-keys: On a Topic, the config keys that it has set.
  rotation: On a User's password Secret, the `spec.rotation` that it was generated for.
  database: On a User's binding Secret, the first database that it has owned.
  tenants: The other namespaces that have Users, Databases or Topics in the cluster.
  user: On a Secret, the User that it belongs to.
  owns: "On a Database or Topic with `deletionPolicy: Delete`. Names the data that is dropped when the resource is deleted."
  partial-restore: A finalizer. It holds the Restore of a database or table until its half-loaded copy is dropped.
  delete-data: A finalizer. It holds a Database or Topic until its data is deleted.
  rollout: The pod spec and the images that last worked, and the state of the trial of a newer pod spec.
  inherited-metadata: The value of `spec.inheritedMetadata` that was last applied to the cluster's objects.
  issuer: The cert-manager issuer in use.
  last-backup: The result of the latest backup.
  last-drill: The result of the latest drill.
  network-policy: The cluster may have a NetworkPolicy.
  non-root: The cluster has never run as root. Also on its PVCs.
  notes: Quorate's persisted state, such as the current primary.
  preset: The preset that the cluster has taken, and its limits.
  replaced-data: The PVCs and the state that the last restore in place has set aside.
  replace-with: The backup of a pending in-place restore.
  restored-from: The backup that the cluster starts from.
  source-result: How the last promotion or demotion ended.
  rotated-at: On a Secret with a generated password, the last rotation of the cluster that it has followed.
  rotation-result: How the last rotation ended, and which credentials it has not replaced.
  switchover-result: How the last requested switchover ended.
  upgrade: The uid of the Upgrade that set the version.
Internal annotations on pods:
  changed-from: The id of the container that ran before a version change.
  before-adoption: On an adopted Service or workload, what `quorate adopt --undo` restores.
  leads-to: On an adopted headless Service, which has no selector. The cluster that its names resolve to.
  exempted: On an adopted Service or workload. The annotations for Flux that `quorate adopt` has added, and that `--undo` removes.
  restarted-run: On an adopted workload. Identifies the run of the source's server that Quorate ends for `restartSource`.
  adoption: In the selector of an adopted Service, so that it matches no pod.
  order: On the pod `<name>-source`. Tells that pod the current phase and the primary.
  snapshots: On a backup pod, the state of its VolumeSnapshots.
  snapshot-of: On a VolumeSnapshot. Names its backup and its member. Quorate never deletes a VolumeSnapshot that lacks this annotation.
  from-snapshot: On a PVC, the VolumeSnapshot that it was made from. A data PVC loses it once its member is ready.
  primary-host: The host of the primary, for the pod `<name>-log`.
  client-wrapper: The script that gives the database's client its TLS options in the member's container.
  command: A command that a helper in the pod must run.
  config: The database's configuration, read at every container start.
  config-outcome: Which container ended or rejected a configuration, and why.
  default-uid: The uid that Quorate chose for the pod. Only a pod with this annotation is adapted to Pod Security or OpenShift.
  backup-gave-way: When and why Quorate last released a backup's lock or replication slot on this member.
  switching-over: On a primary whose switchover has begun. Quorate then trusts the pod's role label only while the member is still the primary.
  left-role: The role that the member has lost, and when its client sessions were last ended.
  first-start: How the member bootstraps. The value is empty once the member has bootstrapped.
  fixed-size: Kubernetes refused an in-place resize.
  image: The requested image, before admission rewrote it.
  made-for: A digest of the spec that the pod was created for. Also on PVCs.
  made-with: The parts of the spec that the pod has, to detect changes.
  tls: The member's TLS mode and certificates.
  version: The member's database version.
  zone: The zone of the pod's node.
Internal annotations on other objects:
  address: On a Service. A member's address for external clients.
  annotations: On a Service. The annotations that Quorate has set on it.
  broker: On a Service of a listener. The number of the member that has its address.
  changed-at: On the Secret `<name>-app`. When it changed, for the grace period.
  found: On a PVC. When a new cluster of the same name adopted it.
  volumes: On a data PVC. The other volumes that hold data of its member.
  grown-at: On a PVC. When it was last expanded automatically.
  keep-after-delete: On a PVC. A copy of `storage.keepAfterDelete`.
  last-number: On the headless Service. The highest member number ever used.
  owner: On an object that outlives its cluster. Its owner reference.
  port-changed-at: On the Secret `<name>-app`. When its port changed.
  seen-uid: On a PVC. Its own uid, to recognize a restored copy.
  storage: On a PVC. The size and class of the last spec that it satisfied, to detect an edit.
  holder-addresses: On the Lease. The addresses of the Lease's holder and of the servers that the holder needs. If one of them stops accepting connections, the spare operator acquires the Lease sooner.
  unreachable: On the Lease. Members that Quorate's main pods cannot connect to. If the spare operator can connect to them, it acquires the Lease.
  wanted-by: On the Lease. The process that asks the holder to release it.
