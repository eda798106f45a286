/**
 * Reasons with their meanings, by section of docs/reference/conditions.md. What only one engine
 * reports is in that engine's reasons.ts.
 */
export const sharedReasons = {
  'Healthy states': {
    NotReconciling: 'Nothing is in progress.',
    NotStalled: 'The resource is not blocked, and has not failed.',
    Reconciled: 'The spec is in force.',
    AsAsked: 'Every member matches the spec.',
    Healthy: 'Every member is healthy, and there is nothing to do.',
    MembersReady: 'Every member is ready, or the cluster is still bootstrapping.',
    NoHindrance: 'No problem is known.',
    NotBlocked: 'No rule stops Quorate.',
    NoUpgrade: 'No version change is in progress.',
    Serving: 'The cluster accepts clients.',
    SizeReached: 'No member is being added or removed.',
    SpaceLeft: 'Every measured volume is less than 80 % full.',
    Supported: 'The version is supported upstream.',
  },
  'Who can connect': {
    ClientsRestricted: 'Clients need no password, but the NetworkPolicy names who may connect.',
    ListenerOpen:
      'A listener admits any client without a login, with the rights that the spec gives to anonymous clients.',
    LoginRequired: 'Clients must authenticate.',
    NoPassword: 'Any pod can read and delete all data.',
    PasswordPending: 'The spec has a password that some members may not require yet.',
    RisksAccepted:
      'The spec gives up a protection, or schedules no backup. `quorate secure` prints the edit.',
    SafeSpec: 'The spec gives up no protection, and schedules backups.',
  },
  'Commands and maintenance windows': {
    AnnotationInvalid:
      'The value of `quorate.io/restart-at` or `quorate.io/maintenance-until` is not a time.',
    AwaitingMaintenanceWindow: 'A planned disruption waits. The message names it and the next window.',
    NothingPending: 'Nothing waits for a maintenance window.',
    OtherWorkFirst: 'The cluster is busy, so it is not known yet whether anything waits for a window.',
    StopRefused: 'The cluster is not stopped, because a member would lose its data.',
    SwitchoverDone: 'The requested member is the primary.',
    SwitchoverFailed: 'The requested switchover was refused, cancelled, or did not finish within 60 s.',
    SwitchoverRequested: 'A switchover to a chosen member is accepted.',
    WindowOpen: 'A maintenance window is open.',
  },
  'Pods, volumes and nodes': {
    ClaimMissing: 'A Pending pod refers to a PVC that does not exist. Quorate creates it.',
    ClaimPending: 'A PVC is unbound, so its pod cannot be scheduled. Check the StorageClass.',
    ClaimTerminating: 'The PVC of a running member was deleted. Its data disappears when the pod ends.',
    ContainerFailing:
      'A container has exited or cannot start, and is not ready again. The message quotes its termination message.',
    DiskFailed: "A member's volume returns I/O errors, or has turned read-only.",
    MemberDamaged: 'The last backup found a page of this member that fails its checksum.',
    MemberLocked:
      "A user's lock, such as `db.fsyncLock()`, blocks all writes of a member. Quorate does not release the lock.",
    MemberHung:
      'A member accepts connections, but has been stuck for 12 s. Its disk may hang, or its process be frozen or short of CPU.',
    DiskStalled: "A member's volume has completed no write for 12 s, and the member has not recovered since.",
    MemberFenced:
      "A member's pod is deleted at once, because its volume takes no writes and the others can serve.",
    PrimaryCutOff:
      'A majority of the members runs, but is not connected to the primary, so the primary acknowledges no writes.',
    DiskFull: 'A member has run out of disk space. Expand the volume.',
    DiskGone: 'An unscheduled pod has lost its PVC. The pod is deleted, and a new member replaces it.',
    ImageCorrected: 'The image could not be pulled and the spec now names another. The pod is updated.',
    ImagePull: 'The image cannot be pulled.',
    WrongVersion: 'The server in the image is not of the series of `spec.version`, so it is not started.',
    LoginRefused: "A member rejects Quorate's credentials. There is no failover.",
    MemberBusy: 'A member runs a long script or has no free connection. There is no failover.',
    MemberNotReady:
      'A running member has been unready for a minute, or is still unready ten minutes after its start. Such a member also holds up a rolling update.',
    MemberReplaced: 'A member is being replaced, after the loss of its node or volume, or `quorate replace`.',
    NodeNotReady: "A member's node is NotReady.",
    NotMeasured: 'No member reports the use of its volume.',
    PodFailed: "A member's pod is in the phase Failed.",
    PodFinished:
      'A pod has ended for good, for example by eviction. It is deleted so that it can be recreated.',
    PodNotStarting: "A pod's container has not started, or no scheduler has taken the pod.",
    PodTerminating: 'A pod is still Terminating after its grace period.',
    ReplacementRefused: 'A member is due for replacement, but the others cannot be shown to hold its data.',
    ResizePending: 'The kubelet has not granted an in-place resize of the pod.',
    SpecCorrected:
      'A pod or PVC was Pending because it asked for something unavailable. The spec has changed since, so the pod or PVC is recreated.',
    StorageMigrating: 'Members are replaced one at a time, for a smaller size or another StorageClass.',
    StorageNotReplaceable:
      'A smaller size or another StorageClass needs new members, and this cluster cannot replace its members.',
    StorageRefused: 'The data would not fit into the smaller size, or the volume use is unknown.',
    Unschedulable: 'The scheduler finds no node for a pod.',
    VolumeFilling: 'A volume is at least 80 % full. The message says whether it is expanded automatically.',
    VolumeNodeUnavailable:
      "A member's local volume is on a cordoned, NotReady, out-of-service or deleted node.",
    VolumeLost: 'A member has lost one of its PVCs, and does not start with only the remaining PVCs.',
    VolumeNotGrown: 'A volume expansion has not finished after two minutes.',
    VolumesGrowing: 'PVCs are being expanded.',
    WritesRefused:
      'The members run, but refuse writes because of a full volume, a quota, an alarm or a change by hand.',
  },
  Durability: {
    Asynchronous: 'Replication is asynchronous, so a failover can lose the last writes.',
    NotSynced: 'Members acknowledge writes before they sync them. `spec.durability: strict` changes that.',
    NoVolumes: 'The members have no PVCs.',
    PowerLost:
      'Several members lost power within the last hour. They acknowledge writes before syncing them, so acknowledged writes may be lost.',
    SingleCopy: 'New writes are on one member only.',
    Synced: 'Acknowledged writes are synced on more than one member.',
    SyncedOnPrimary:
      'The database syncs a write on the primary, and does not wait until a replica has synced it.',
  },
  'Node and zone loss': {
    MembersMissing:
      'A member is already down, so the loss of a node or zone would stop the cluster or leave it with one member. See `Degraded`.',
    NotServing: 'No member is available yet.',
    NoZones: 'A node has no label `topology.kubernetes.io/zone`, or cannot be read.',
    SinglePointOfFailure:
      'The loss of the named node or zone would stop the cluster. Add members or nodes, then run `quorate replace MEMBER`.',
    Spread: 'The cluster survives the loss of any one node, or zone.',
  },
  'Spec and Kubernetes API': {
    AdmissionRefused: 'A webhook, LimitRange or security policy rejected a write.',
    Drifted: 'A setting or password was changed on a server, and Quorate does not put it back.',
    ApprovalRequired: 'An edit waits for its plan to be approved.',
    Deleted: 'The resource is being deleted, or the latest scheduled Backup was deleted.',
    Failing: 'Reconciles keep failing with an error, and are retried.',
    FormatNewer: "A later Quorate wrote this cluster's state. This version leaves it alone.",
    Gone: 'The resource no longer exists.',
    GroupsChanged:
      'The spec would change the rack or controller group of an existing member. That is refused.',
    InvalidName: "The cluster's name cannot be used in the names of its pods and Services.",
    InvalidSpec: 'The spec fails validation. The last accepted spec stays in force.',
    NotOurs: 'Another Quorate release manages this resource.',
    Paused: '`spec.paused` is true.',
    PresetRefused: 'The preset is missing or invalid, or the spec exceeds its limits.',
    QuotaExceeded: 'A ResourceQuota rejected a write.',
    Refused: 'A step failed with an error that a retry will not fix.',
    AnswerTooLarge: 'A server or an engine returned more than Quorate reads.',
    DeadlineExceeded: 'An observation or a step did not return in time, and was abandoned.',
    WorkerCrashed:
      'A worker died several times in the same observation or step, so Quorate no longer runs that work. To run it again, set the annotation `quorate.io/retry` to a new value.',
    SpecUnfit: 'The spec is too large or too deeply nested.',
    TakingPreset: "The preset's values are being written into the spec.",
    MemberSlow: 'A member with a ready pod has not answered in time. The status stays as it is.',
    Unreadable: 'Something that the plan needs could not be read. Quorate retries.',
    WebhookFailed: 'An admission webhook is unreachable, so the API server rejects writes.',
  },
  'Bootstrap and stored state': {
    DataFound: 'Retained PVCs of a deleted cluster with this name are adopted.',
    Forming: 'The initial members are starting and forming the cluster.',
    NotBegun: 'The cluster is new. Quorate records its initial members first.',
    NotesDamaged: 'The annotation `quorate.io/notes` cannot be parsed.',
    NotesLost: 'The annotation `quorate.io/notes` was removed from an existing cluster. Quorate rebuilds it.',
    NotesOutdated:
      "The annotation `quorate.io/notes` is older than the cluster's actual state. Quorate updates it.",
    Noting: 'Quorate records the state that backups and restores need.',
    PredecessorLeft: 'Objects of an earlier resource with this name are being cleaned up or adopted.',
    RunByAnother:
      'Pods of another operator already run this cluster, so Quorate does not bootstrap a second cluster.',
    Starting:
      'Members are starting in order, or are starting again after `spec.stopped` was removed. On `BackedUpContinuously`, the archiver is starting.',
    VotersNoted: 'Quorate records the current voters, for use after a quorum loss.',
  },
  'Failover and replication': {
    Electing: 'The members are electing a leader.',
    PrimaryChanged: 'Another member is now the primary. Quorate records that.',
    PrimaryLost: 'The primary is lost, and Quorate fails over. On `Blocked`, no replica is safe to promote.',
    ReplicaJoining: 'A member is configured to replicate from its primary.',
    Switchover: 'Leadership is being moved to another member in an orderly way.',
  },
  'Member recovery': {
    MembersNotReady: 'Quorate waits for members to become ready or to catch up.',
    Returning: "A member's pod is missing, and is recreated with its PVC.",
    VoterGone: 'A voter has lost its data, and is removed from the quorum.',
  },
  'Data loss': {
    AllLost: 'Every pod and PVC is gone. Quorate does not bootstrap an empty cluster in its place.',
    MajorityLost: 'A majority of the voters has lost its data. Quorate adds no members.',
    StartingEmpty: 'A cluster with `persistence: false` has lost its data, and starts again empty.',
  },
  Scaling: {
    CleaningUp: 'After a scale-out, the older members run `nodetool cleanup`.',
    Growing: 'A member is being added.',
    Joining: 'A new member is syncing and joining the cluster.',
    Leaving: 'A member is being decommissioned.',
    Stopping:
      'The last member is being stopped for a scale-in, or all members are being stopped for `spec.stopped`. On an Upgrade, a failure is stopping the Upgrade permanently.',
    Voting: 'A member has caught up, and becomes a voter.',
  },
  'Rolling updates, settings and versions': {
    Correcting:
      'A member that is down gets the corrected spec first. On a Restore, an outdated pod is deleted.',
    EndOfLife: 'The version gets no more security fixes.',
    GoingBack: 'A major upgrade is being rolled back to the old PVCs.',
    ListenerPending:
      'A listener waits for its Services, its node ports, its certificate, or for ACLs to be enforced.',
    PodsOlder: 'Some pods do not match the spec yet. The message names the fields.',
    Renewing: 'A rolling update is in progress.',
    Rolling: 'A rolling update is in progress.',
    RollingUpgrade: 'Not all members run the target version yet.',
    SettingsChanged: 'A configuration is being applied, recorded as working or rolled back.',
    PodSpecOnTrial:
      'The edited pod spec is being tried on one member. The next member gets it only after that pod works.',
    PodSpecRefused:
      'The API server refuses the edited pod, or a member does not work with it. Members run with the last pod spec that worked.',
    PasswordRestored: 'The Secret `<name>-password` was deleted, and is restored from its copy.',
    SettingsRefused:
      'The new configuration was rejected or crashed a member. The previous values stay in force.',
    UnknownVersion: 'This Quorate release does not know the version.',
    VersionCorrected:
      'Members that were created for a version that the spec no longer names get the version in the spec.',
    VersionProven: 'One member runs the new version, so new pods use it too.',
    VersionRefused: 'The version change is not a supported upgrade path.',
  },
  'TLS, users and hooks': {
    DatabaseSetup: "A database's extensions are being created, or its init SQL is running.",
    DatabaseSetupFailed:
      "A database's extensions, init SQL or locale could not be applied. The message quotes the error.",
    AuthenticationChanging: 'Users or ACLs in the database are being changed to match `spec.password`.',
    BindingNameTaken: "Another Secret has the name of a user's binding Secret.",
    CertificateExpiring: 'A certificate in use expires soon or has expired.',
    CertificateInvalid:
      'The Secret in `spec.tls.secret` cannot be used. Members keep the previous certificate.',
    Rotating: "The cluster's passwords or its CA are being replaced, or a request for that is refused.",
    CertificateMissing:
      "The certificate's Secret is missing or cannot be used, or it has not been issued with the names in the spec yet.",
    CertificateOverdue:
      "A member's certificate is expiring or has expired, so the member restarts to load the new one.",
    IssuerKept: 'The issuer cannot change while TLS is on. The old one stays in use.',
    PasswordChanging:
      'The password is being rotated. If the database supports it, members accept both the old and the new password meanwhile.',
    PasswordMissing: 'A password Secret is missing, or lacks the key `password`.',
    PasswordSet: "The default user's password is being set.",
    PasswordKept:
      'The password was removed from the spec, but authentication cannot be disabled. Add the field to the spec again.',
    TlsTurning: 'TLS is being enabled or disabled.',
    UsersChanged: 'Users or databases are being updated to match the spec.',
  },
  Maintenance: {},
  Backups: {
    ArchiveOffsite:
      'A backup is in object storage, together with the WAL, binlog or oplog archive since that backup.',
    BackupOffsite:
      'A backup is in object storage, but there is no up-to-date archive after it. Writes since that backup would be lost with the Kubernetes cluster.',
    NothingOffsite: 'No backup is in object storage outside this Kubernetes cluster.',
    BackupGone: 'The VolumeSnapshots or the PVC of the latest backup were deleted.',
    BackupUnsupported: 'With this spec, every backup would fail. The message says what to change.',
    BackupUnderWay: 'Quorate waits for a backup that is still running.',
    Beginning: 'A backup, restore or fleet upgrade is starting.',
    Behind: 'WAL or binlog archiving has stalled. The message has the latest recoverable time.',
    Copying: 'The backup pod is copying data.',
    Snapshotting: 'The backup waits for its VolumeSnapshots.',
    DoneBefore: 'The archived operator has already handled this resource.',
    NameTaken: 'Another pod has the name that the archiver needs.',
    NoBackup: 'PITR has no base backup yet. On a Restore, the backup is missing or incomplete.',
    NoCluster: 'The named cluster does not exist.',
    NoMember: 'No suitable member is ready.',
    NoneYet: 'No backup or drill has finished yet.',
    NoPlace: 'Neither the Backup nor its cluster has a destination.',
    NotDue: 'The next backup or repair is not due yet.',
    BackupsDamaged: 'The latest backup is complete, but older ones or parts of the archive cannot be read.',
    Overdue: 'A scheduled backup has not finished in time.',
    PodWaiting: 'The backup pod cannot start.',
    Retrying: 'An attempt failed, and is retried.',
    UnknownKind: '`spec.cluster.kind` is not a kind that can be backed up.',
  },
  'Users, Databases and Topics': {
    AdoptionRefused:
      'The user or database already exists, and taking it over would give the tenant access beyond its own prefix. Quorate checks again after 30 s.',
    ChangeFailed: 'The database or Kubernetes has refused the change. It is tried again after 30 s.',
    DatabaseMissing: 'A grant names a database that does not exist. The other rights apply.',
    NameConflict: "The name belongs to another resource or namespace, or is in the cluster's spec.",
    NotAllowed: "The cluster's `spec.tenants` does not allow the resource, or one of its rights.",
    OwnerMissing: "No User in the Database's namespace has the name of its owner.",
    UserLocked: 'The user was locked on the server, or has expired there.',
    Pending: 'The resource waits for its cluster, or is being applied.',
    TenantsUnreadable: 'RBAC keeps Quorate from listing the Users, Databases or Topics of a cluster.',
  },
  'Restores and drills': {
    BackupUnfit: 'The backup failed verification. Fix the cause, and create another Restore.',
    ClusterEnding: 'The target cluster is being deleted. The Restore waits.',
    ClusterExists: 'The target cluster exists, and `spec.cluster.replace` is not set.',
    Creating: 'The target cluster is being created.',
    LoaderLeft: 'A restore pod that is no longer needed is deleted.',
    Loading: 'A pod is loading the backup into the members.',
    NoClaims:
      'The in-place restore is refused, because the cluster has no PVCs in which its old data could be retained.',
    NoSpec: 'The source cluster is gone, and `spec.cluster.spec` is empty.',
    NotInPlace: 'This kind cannot be restored in place, or the cluster follows a source.',
    OriginDamaged:
      'The annotation `quorate.io/restored-from` is missing or unreadable. The cluster does not start empty.',
    Proven: 'The drill succeeded.',
    Reading: 'The drill is reading the restored data.',
    Refuted: 'The drill failed.',
    Replacing:
      'The old members are stopped and their PVCs set aside, for an in-place restore. The reason also appears while such a restore is being undone.',
    RestoreLimited: 'The restore has a side effect, such as a revision that goes back.',
    ServesAgain: 'The cluster recovered by itself, so the restore from one survivor is cancelled.',
    Superseded: "A later Restore has replaced this cluster's data.",
    Undone: 'The cluster has returned to the data that this Restore was to replace.',
    TooLate: 'The Restore did not start within a day.',
    Verifying: 'The backup is being read and verified.',
    VolumeTooSmall: 'The backup does not fit on the volumes. Raise their size, and the Restore continues.',
  },
  'Restores of one database or table': {
    Cancelled:
      'The Restore was undone or deleted before the restored database or table got its final name. The cluster is unchanged.',
    Checking: 'A pod checks the request against the running cluster.',
    CopyFailed:
      'The database or table was not restored: the copy was refused, differed from the backup, or failed too often.',
    CopyingPart: 'The database or table is being loaded, compared with the backup, or given its final name.',
    Discarding: 'The data that a failed or cancelled restore has loaded is being dropped.',
    Queued: "The namespace already runs as many restores as the cluster's `maxRestores` allows.",
    RecoveryFailed: 'The backup could not be recovered in a scratch cluster. The cluster is unchanged.',
    Searching: 'The archive is being searched for dropped and truncated tables.',
    SearchFailed: 'The archive could not be searched.',
    UndoFailed: '`spec.database.undo` was refused. The restored data is still in use.',
    Undoing: 'The database or table that the restore replaced is being put back.',
  },
  'Staging copies': {
    MaskFailed: '`spec.mask` has failed. The copy is unchanged.',
    Masking: '`spec.mask` runs on the scratch cluster, or its result is being backed up.',
    Publishing: 'The masked backup is being restored into the copy.',
    Restoring: 'A backup is being restored into a scratch cluster.',
    RefreshFailed: 'A Restore or Backup of the refresh has failed.',
  },
  'Presets and fleet upgrades': {
    Asking: 'The Upgrade is querying the members of its clusters.',
    Ending: 'The last wave is done, and the Upgrade completes.',
    Foreseen: 'The upgrade would be blocked for one of the clusters, so it does not start.',
    Invalid: 'The Preset does not fit its kind.',
    KindUnknown: '`spec.kind` of the Upgrade is not a database kind.',
    NextWave: 'The next wave starts.',
    Overreaching: 'The selected clusters have different images, or one needs `spec.allowMajor`.',
    SpecChanged: 'The kind, version, selector or waves changed after the Upgrade had started.',
    TooMany: 'The Upgrade selects more than 1,000 clusters.',
    Valid: 'The Preset fits its kind.',
    Waiting: 'The Upgrade waits for clusters to become healthy.',
    Watching: 'The upgraded clusters must stay healthy for `spec.wellFor`.',
  },
  'Migration and standby': {
    FindingInitialData:
      'A pod looks for the backup that a new cluster starts from, or takes that backup from `spec.source`.',
    InitialDataFound: 'The initial backup was found or taken, and the new cluster starts from it.',
    InitialDataFailed:
      'The pod that finds or takes the initial backup has failed, so the cluster does not start. Quorate retries.',
    ComparingCopy: 'A one-time copy is being compared with `spec.source`.',
    CopyDiffers: 'A one-time copy differs from `spec.source`, or one of them cannot be read.',
    CheckingSource: 'The source is being checked. No member exists yet.',
    SourceRefused: 'The source has failed the check. The message names each problem and its fix.',
    CopyingSource: 'The first copy of the source is in progress.',
    Streaming: "The cluster is read-only, and applies the source's changes.",
    AwaitingPause: 'An adoption by dump is ready. The data is copied when the clients are paused.',
    SourceFailing: 'The source cannot be reached or replicated. Quorate retries.',
    ReplicationBroken: 'Replication from the source has stopped, and needs a person.',
    Adopting: "An adoption begins its promotion, or begins or ends the pause of the source's clients.",
    AdoptionStalled:
      'The clients still use the source, because an object cannot be adopted or the promotion has failed.',
    AdoptionLost:
      'An adopted Service was deleted or has lost the label `quorate.io/adopt-into`, or the former source still runs.',
    Promoting: 'A promotion waits for zero lag, compares both sides, or ends the replication.',
    Promoted: 'The cluster takes writes, and no longer follows its source.',
    PromotionFailed:
      'The promotion was refused, cancelled, or did not reach zero lag within 10 minutes. The cluster still follows its source.',
    Demoting: 'The cluster stops taking writes, to become a standby.',
    Demoted: 'The cluster is read-only, and follows its source.',
    Superseded:
      'The standby of this cluster was promoted by force. The primary is therefore read-only, but the cluster has not been demoted yet.',
    DemotionFailed: 'The demotion was refused.',
  },
};

/** Engines from outside may list their condition types here too. */
export type ReasonList = {
  [Section in keyof typeof sharedReasons | 'Condition types']?: Record<string, string>;
};
