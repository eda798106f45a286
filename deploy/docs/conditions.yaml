# The text of docs/reference/conditions.md. The generator adds the engines that use a reason, so sentences need not name them.
types:
  Available: The cluster serves clients. On a Preset, the preset is valid.
  Ready: The spec is in force, and nothing is in progress or stalled. In Oracle's API it is the same as `Available`.
  Reconciling: Quorate is working toward the spec. The reason and message are those of the condition that it summarizes.
  Stalled: The resource is blocked, or the request has failed.
  Open: Clients need no password, and no NetworkPolicy limits them.
  Recovering: A member of a bootstrapped cluster is not ready.
  Scaling: Members are being added or removed, or data is being rebalanced.
  Upgrading: A version change is in progress. The reason `Upgrading` is one of its steps.
  SpecApplied: Every member runs with the current spec.
  MaintenancePending: Present with `spec.maintenance`. A planned disruption waits for the next window.
  Stopped: Present with `spec.stopped`. No member runs. On an Upgrade, the reason means that a failure has ended it.
  SpecUnderstood: Present and `False` if the spec has unknown fields.
  Degraded: A problem needs a person. The message names the object, the problem and the fix.
  DiskSpaceLow: A member's volume is at least 80 % full.
  Blocked: A rule stops Quorate. The message has the rule, the evidence, the start time and your options.
  SurvivesNodeLoss: The cluster would be available after the loss of any one node.
  SurvivesZoneLoss: The cluster would be available after the loss of any one zone.
  VersionSupported: The database version still gets upstream fixes.
  BackedUp: The latest backup is complete, and none is overdue.
  BackedUpContinuously: WAL, binlog or oplog archiving is current, and PITR is possible. The message has the window.
  Replicating: Present until a cluster with `spec.source` is promoted. It has the first copy, and streams the source's changes.
  RestoreProven: The latest drill succeeded.
  Returned: The cluster started from the retained PVCs of a deleted cluster.
  SlotsSurviveFailover: Every logical replication slot is synchronized to the replicas.
  Repaired: Anti-entropy repairs are on schedule.
  Complete: A Backup, Restore or Upgrade has succeeded. As a reason, the latest backup or drill has.
  Failed: A Backup or Restore has failed. As a reason, the latest backup or drill has.
  Running: A Backup or Restore of Oracle's API is in progress.
  Warning: A Restore has a side effect that you must handle.
reasons:
  Healthy states:
    ClientsRestricted: Clients need no password, but the NetworkPolicy names who may connect.
    LoginRequired: Clients must authenticate.
    NoPassword: Any pod can read and delete all data.
    PasswordPending: The spec has a password that some members may not require yet.
    NotReconciling: Nothing is in progress.
    NotStalled: The resource is not blocked, and has not failed.
    Reconciled: The spec is in force.
    AsAsked: Every member matches the spec.
    Healthy: Every member is healthy, and there is nothing to do.
    MembersAnswer: Every voting member is reachable.
    MembersReady: Every member is ready, or the cluster is still bootstrapping.
    NoHindrance: No problem is known.
    NotBlocked: No rule stops Quorate.
    NoUpgrade: No version change is in progress.
    Quorum: A majority of the voting members is healthy.
    Serving: The cluster accepts clients.
    SizeReached: No member is being added or removed.
    SpaceLeft: Every measured volume is less than 80 % full.
    Supported: The version is supported upstream.
  Commands and maintenance windows:
    AnnotationInvalid: The value of `quorate.io/restart-at` or `quorate.io/maintenance-until` is not a time.
    AwaitingMaintenanceWindow: A planned disruption waits. The message names it and the next window.
    NothingPending: Nothing waits for a maintenance window.
    OtherWorkFirst: The cluster is busy, so it is not known yet whether anything waits for a window.
    StopRefused: The cluster is not stopped, because a member would lose its data.
    SwitchoverDone: The requested member is the primary.
    SwitchoverFailed: The requested switchover was refused, cancelled, or did not finish within 60 s.
    SwitchoverRequested: A switchover to a chosen member is accepted.
    WindowOpen: A maintenance window is open.
  Pods, volumes and nodes:
    ClaimMissing: A Pending pod refers to a PVC that does not exist. Quorate creates it.
    ClaimPending: A PVC is unbound, so its pod cannot be scheduled. Check the StorageClass.
    ClaimTerminating: The PVC of a running member was deleted. Its data disappears when the pod ends.
    ContainerFailing: A container keeps exiting. The message quotes its termination message.
    DiskFull: A member has run out of disk space. Expand the volume.
    DiskGone: An unscheduled pod has lost its PVC. The pod is deleted, and a new member replaces it.
    ImageCorrected: The image could not be pulled and the spec now names another. The pod is updated.
    ImagePull: The image cannot be pulled.
    LoginRefused: A member rejects Quorate's credentials. There is no failover.
    MemberBusy: A member runs a long script or has no free connection. There is no failover.
    MemberNotReady: A running member has been unready for a minute, or for ten minutes after its start. It also holds up a rolling update.
    MemberReplaced: A member is being replaced, after a node loss or `quorate replace`.
    NodeNotReady: A member's node is NotReady.
    NotMeasured: No member reports the use of its volume.
    PodFailed: A member's pod is in the phase Failed.
    PodFinished: A pod has ended for good, for example by eviction. It is deleted so that it can be recreated.
    PodNotStarting: A scheduled pod's container has not started.
    PodTerminating: A pod is still Terminating after its grace period.
    PoolerNotReady: A PgBouncer pod is not ready a minute after its creation.
    ReplacementRefused: A member is due for replacement, but the others cannot be shown to hold its data.
    ResizePending: The kubelet has not granted an in-place resize of the pod.
    SpecCorrected: A Pending pod or PVC asked for something unavailable and the spec has changed. It is recreated.
    StorageMigrating: Members are replaced one at a time, for a smaller size or another StorageClass.
    StorageNotReplaceable: A smaller size or another StorageClass needs new members, and this cluster cannot replace its members.
    StorageRefused: The data would not fit into the smaller size, or the volume use is unknown.
    StoreLimitRaised: A member restarts after an automatic expansion, to raise `max_file_store`.
    Unschedulable: The scheduler finds no node for a pod.
    VolumeFilling: A volume is at least 80 % full. The message says whether it is expanded automatically.
    VolumeNodeUnavailable: A member's local volume is on a cordoned, NotReady, out-of-service or deleted node.
    VolumeNotGrown: A volume expansion has not finished after two minutes.
    VolumesGrowing: PVCs are being expanded.
    WritesRefused: The members run, but refuse writes because of a full volume, a quota or an alarm.
  Node and zone loss:
    MembersMissing: One more loss would stop the cluster, because a member is already down. See `Degraded`.
    NotServing: No member is available yet.
    NoZones: A node has no label `topology.kubernetes.io/zone`, or cannot be read.
    SinglePointOfFailure: The loss of the named node or zone would stop the cluster. Add members or nodes, then run `quorate replace MEMBER`.
    Spread: The cluster survives the loss of any one node, or zone.
  Spec and Kubernetes API:
    AdmissionRefused: A webhook, LimitRange or security policy rejected a write.
    ApprovalRequired: An edit waits for its plan to be approved.
    Deleted: The resource is being deleted, or the latest scheduled Backup was deleted.
    Failing: Reconciles keep failing with an error, and are retried.
    FormatNewer: A later Quorate wrote this cluster's state. This version leaves it alone.
    Gone: The resource no longer exists.
    GroupsChanged: The spec would change the rack or controller group of an existing member. That is refused.
    InvalidName: The cluster's name cannot be used in the names of its pods and Services.
    InvalidSpec: The spec fails validation. The last accepted spec stays in force.
    NotOurs: Another Quorate release manages this resource.
    Paused: "`spec.paused` is true."
    PresetRefused: The preset is missing or invalid, or the spec exceeds its limits.
    QuotaExceeded: A ResourceQuota rejected a write.
    Refused: A step failed with an error that a retry will not fix.
    ShardsRefused: "`spec.shards` cannot change between one and several."
    SpecUnfit: The spec is too large or too deeply nested.
    TakingPreset: The preset's values are being written into the spec.
    UnknownFields: The spec has fields that Quorate ignores.
    Unreadable: Something that the plan needs could not be read. Quorate retries.
    WebhookFailed: An admission webhook is unreachable, so the API server rejects writes.
  Bootstrap and stored state:
    DataFound: Retained PVCs of a deleted cluster with this name are adopted.
    Forming: The initial members are starting and forming the cluster.
    Guarding: The default superuser is being disabled, before any client can connect.
    NotBegun: The cluster is new. Quorate records its initial members first.
    NotBootstrapped: The cluster is new. Its initial members are created.
    NotesDamaged: The annotation `quorate.io/notes` cannot be parsed.
    NotesLost: The annotation `quorate.io/notes` was removed from an existing cluster. Quorate rebuilds it.
    NotesOutdated: The annotation `quorate.io/notes` is older than the cluster's actual state. Quorate updates it.
    Noting: Quorate records the state that backups and restores need.
    PredecessorLeft: Objects of an earlier resource with this name are being cleaned up or adopted.
    RingNoted: Quorate records each member's place in the ring, for a later replacement.
    RunByAnother: Pods of another operator already run this cluster. Quorate creates no second one.
    Seeding: The initial members have not reached quorum yet. Missing ones are recreated.
    Starting: Members start in order, or after `spec.stopped`. On `BackedUpContinuously`, the archiver is starting.
    VotersNoted: Quorate records the current voters, for use after a quorum loss.
  Failover and replication:
    AllApart: No member finds itself in the replica set configuration. Quorate reintroduces them.
    BackupLockAbandoned: The pod of a physical backup is gone, and left a member locked. Quorate unlocks it.
    Electing: The members are electing a leader.
    LogicalSlots: The named logical replication slots would be lost in a failover or switchover.
    PrimaryAlone: No replica is connected. The primary accepts writes alone, and cannot be failed over.
    PrimaryChanged: Another member is now the primary. Quorate records that.
    PrimaryCopied: A replica is in sync again, so the primary requires one for writes and failover is possible.
    PrimaryDeposed: A former primary is rewound to rejoin as a replica.
    PrimaryLost: The primary is lost, and Quorate fails over. On `Blocked`, no replica is safe to promote.
    ReplicaJoining: A member is configured to replicate from its primary.
    ReplicaMisled: A replica uses a stale address for its primary, and is redirected.
    ReplicaMoving: Replicas are swapped between shards, to separate nodes or zones.
    ShardsDown: A shard has no primary. On `Blocked`, it has no replica to elect.
    SlotsSynced: Every streaming replica has all logical replication slots.
    Switchover: Leadership is being moved to another member in an orderly way.
    WritesConfirmed: The set of synchronous standbys is being updated.
  Member recovery:
    BrokersGone: No broker is left. A new one is added, to learn the state of the partitions.
    ClaimGoing: A running member's PVC is being deleted, so the member is replaced.
    CopiesBehind: Some partition replicas are still catching up.
    JoinerHeldUp: A member that has not joined is removed, because it is unwanted or a lost member must be replaced first.
    MemberGone: A member's data is gone. It is removed, and a new member replaces it.
    MemberJoining: A member joins or rejoins the replication group.
    MemberLost: A member has lost its data. It is removed, and a new member replaces it.
    MemberReturning: A member's pod is missing, and is recreated with its PVC.
    MembersDisagree: Members report different membership lists. Quorate waits.
    MembersNotReady: Quorate waits for members to become ready or to catch up.
    MemberStale: A member has fallen off the oplog, and is replaced.
    MemberStarting: A voting member was added, and has not started yet.
    MemberUnhealthy: A voting member is unreachable. Quorate waits.
    NodeGone: A Redis node that cannot return and holds no slots is removed with `CLUSTER FORGET`.
    NodesApart: Redis nodes do not know each other, and are introduced with `CLUSTER MEET`.
    NodesDisagree: Redis nodes disagree about slot ownership. Quorate waits, and assigns up to 16 slots that no node claims.
    NodesNotAnswering: Quorate cannot query some Redis nodes, and decides nothing until it can.
    NodesNotReady: Quorate waits for Redis nodes to become ready or to sync.
    NotListed: A pod or PVC belongs to a removed member, and is deleted.
    PlaceGivenUp: A lost member is not replaced. The others take over its token ranges.
    PlaceTaken: A new member takes over a lost member's token ranges.
    PodsMissing: Missing pods are created.
    RestoringCopies: The partitions of lost brokers are being re-replicated.
    Returning: A member's pod is missing, and is recreated with its PVC.
    Voiceless: A member's peers do not hear it, so it is restarted.
    VoterGone: A voter has lost its data, and is removed from the quorum.
  Data loss:
    AllLost: Every pod and PVC is gone. Quorate does not bootstrap an empty cluster in its place.
    DataCorrupt: A member has raised the alarm CORRUPT.
    Fenced: The primary is read-only, because its standby was promoted. Demote the cluster to make it follow.
    GroupLost: No member is in a replication group. It is bootstrapped again from the member with all transactions, if that is safe.
    GroupsApart: Two separate replication groups are running (split brain). You choose which one stays.
    LossAccepted: You accepted the loss of a shard. Its slots go to another primary.
    LossSettled: No slots are lost any more, so the annotation `quorate.io/accept-loss` is removed.
    MajorityLost: A majority of the voters has lost its data. Quorate adds no members.
    PartitionsLost: Partitions have no leader, because all their in-sync replicas are gone.
    QuorumLost: Fewer than a majority of the voting members are reachable.
  Scaling:
    CleaningUp: After a scale-out, the older members run `nodetool cleanup`.
    Growing: A member is being added.
    Joining: A new member is syncing and joining the cluster.
    LearnerJoining: A learner is catching up, and is then promoted to a voter.
    Leaving: A member is being decommissioned.
    Left: A decommissioned member's pod and PVC are deleted.
    MovesCancelled: "`spec.moveRate` is 0, so running reassignments are cancelled."
    MovesPaused: Partitions need rebalancing, but `spec.moveRate` is 0.
    NodeLeaving: A Redis node without slots, or a surplus replica, is removed.
    RateChanged: A new `spec.moveRate` is applied to running reassignments.
    ReplicaLeaving: A surplus replica is removed.
    ScaleIn: A member is being removed.
    ScaleOut: A member is being added.
    SlotsMoving: Hash slots are migrating between shards.
    Spreading: Partitions are being rebalanced over the brokers.
    Stopping: The last member is stopped for a scale-in, or all are for `spec.stopped`. On an Upgrade, a failure stops it permanently.
    ThrottleEnded: Reassignments are done, and the replication throttle is removed.
    VoteTaken: A surplus controller is removed from the quorum.
    Voting: A member has caught up, and becomes a voter.
  Rolling updates, settings and versions:
    Correcting: A member that is down gets the corrected spec first. On a Restore, an outdated pod is deleted.
    EndOfLife: The version gets no more security fixes.
    FeaturesChanged: "`featureCompatibilityVersion` is being set."
    FeaturesChanging: An interrupted change of `featureCompatibilityVersion` is resumed.
    FeaturesNoted: Quorate records the feature level in use, which limits downgrades.
    FeaturesRaised: Feature levels are raised once `spec.featuresAfter` has passed.
    GoingBack: A major upgrade is being rolled back to the old PVCs.
    ImageHoldsOtherVersion: An upgraded member does not run the version that its image tag names.
    LeastInSyncSet: The cluster's `min.insync.replicas` is being changed.
    MetadataVersionMissing: The missing `metadata.version` is set, so that a later version can start.
    ModeChanged: The group switches between single-primary and multi-primary mode.
    PodsOlder: Some pods do not match the spec yet. The message names the fields.
    Renewing: A rolling update is in progress.
    ReplicaStranded: An outdated replica cannot sync with its primary, so it is updated first.
    Rolling: A rolling update is in progress.
    RollingUpgrade: Not all members run the target version yet.
    SettingsChanged: A configuration is being applied, recorded as working or rolled back.
    SettingsCorrected: A member that fails to start is recreated with the corrected spec.
    SettingsMissing: The ConfigMap that `spec.config` names is missing.
    SettingsRefused: The new configuration was rejected or crashed a member. The previous values stay in force.
    TopicsChanged: Topics are being created or updated to match the spec.
    TopicTooLarge: A topic has more partitions than the spec, and partitions cannot be removed.
    UnknownVersion: This Quorate release does not know the version.
    UpgradeComplete: Every member runs the new version.
    VersionCorrected: Members that were created for a version that is no longer wanted get the right one.
    VersionProven: One member runs the new version, so new pods use it too.
    VersionRefused: The version change is not a supported upgrade path.
  TLS, users and hooks:
    AccountChanged: The user `default` was changed by hand, and is restored.
    AccountRestored: Quorate's own role is missing on a member, and is created.
    AddressesChanging: Peer URLs are being switched to or from TLS.
    AuthenticationChanging: Users or ACLs in the database are being changed to match `spec.password`.
    AuthenticationOn: Authentication is enabled in the database, and Quorate has no credentials.
    BindingNameTaken: Another Secret has the name of a user's binding Secret.
    CertificateExpiring: A certificate in use expires soon or has expired.
    CertificateInvalid: The Secret in `spec.tls.secret` cannot be used. Members keep the previous certificate.
    CertificateMissing: The certificate's Secret is missing or cannot be used, or cert-manager has not issued it.
    CertificateOverdue: A member's certificate is expiring or has expired, so the member restarts to load the new one.
    DatabaseSetup: A database's extensions are being created, or its init SQL is running.
    DatabaseSetupFailed: A database's extensions or init SQL failed, and were rolled back. The message quotes the error.
    IssuerKept: The issuer cannot change while TLS is on. The old one stays in use.
    ListenersChanging: The controllers' listeners are being switched to or from TLS.
    MayNotAsk: Quorate lacks the RBAC permission `pods/exec` to run a hook. Set the chart value `worker.exec`.
    MayNotLeave: A member's `leave` hook does not allow it to stop yet.
    MemberStrange: The members' certificate has the wrong subject for `spec.users`.
    PasswordChanging: The password is being rotated. Where the database can, members accept both meanwhile.
    PasswordMissing: A password Secret is missing, or lacks the key `password`.
    PasswordSet: The default user's password is being set.
    RightsChanged: ACLs are being updated to match `spec.users`.
    TlsNeedsRestart: A change of `spec.tls` needs a restart of all members at once.
    TlsTurning: TLS is being enabled or disabled.
    UsersChanged: Users or databases are being updated to match the spec.
    UsersUnread: The list of users could not be read, so none is changed.
  Maintenance:
    DatabaseFragmented: More than half of a database file is free, so the member is defragmented.
    DatabaseFull: The database has reached its quota, and rejects writes.
    DatabaseNotShrunk: Defragmentation did not shrink the file. Check the member's log and disk space.
    DatabaseShrunk: Defragmentation succeeded.
    InTurn: Repairs are on schedule.
    Late: A repair is overdue, or did not finish in its slot.
    NotScheduled: "`spec.repairEvery` is 0."
    Repairing: A member runs a repair.
    RoomUncounted: A full member has not accounted for its last compaction. Quorate resets the alarm to make it do so.
  Backups:
    BackupUnderWay: Quorate waits for a backup that is still running.
    Beginning: A backup, restore or fleet upgrade is starting.
    Behind: WAL or binlog archiving has stalled. The message has the latest recoverable time.
    Copying: The backup pod is copying data.
    DoneBefore: The archived operator has already handled this resource.
    Due: A scheduled backup is due, and is created.
    MadeBefore: The archived operator has already made this backup.
    NameTaken: Another pod has the name that the archiver needs.
    NoBackup: PITR has no base backup yet. On a Restore, the backup is missing or incomplete.
    NoCluster: The named cluster does not exist.
    NoMember: No suitable member is ready.
    NoneYet: No backup or drill has finished yet.
    NoPlace: Neither the Backup nor its cluster has a destination.
    NotDue: The next backup or repair is not due yet.
    Overdue: A scheduled backup has not finished in time.
    PodWaiting: The backup pod cannot start.
    Retrying: An attempt failed, and is retried.
    UnderWay: The latest scheduled Backup is still running.
    UnknownKind: "`spec.cluster.kind` is not a kind that can be backed up."
  Restores and drills:
    BackupUnfit: The backup failed verification. Fix the cause, and create another Restore.
    ClaimsInTheWay: PVCs with the new members' names already exist, and hold other data.
    ClusterEnding: The target cluster is being deleted. The Restore waits.
    ClusterExists: The target cluster exists, and `spec.cluster.replace` is not set.
    Creating: The target cluster is being created.
    Loaded: The dump has been loaded.
    LoaderLeft: A restore pod that is no longer needed is deleted.
    Loading: A pod is loading the backup into the members.
    NoClaims: The cluster has no PVCs to retain, so it is not replaced.
    NoSpec: The source cluster is gone, and `spec.cluster.spec` is empty.
    NotInPlace: This kind cannot be restored in place, or the cluster follows a source.
    OriginDamaged: The annotation `quorate.io/restored-from` is missing or unreadable. The cluster does not start empty.
    Proven: The drill succeeded.
    Reading: The drill is reading the restored data.
    Refuted: The drill failed.
    Replacing: The old members are stopped and their PVCs set aside, for an in-place restore.
    RestoreLimited: The restore has a side effect, such as a revision that goes back.
    ServesAgain: The cluster recovered by itself, so the restore from one survivor is cancelled.
    StartingAfterLoad: Members restart once after a restore, before clients are admitted.
    Superseded: A later Restore has replaced this cluster's data.
    TooLate: The Restore did not start within a day.
    Verifying: The backup is being read and verified.
  Presets and fleet upgrades:
    Asking: The Upgrade is querying the members of its clusters.
    Ending: The last wave is done, and the Upgrade completes.
    Foreseen: The upgrade would be blocked for one of the clusters, so it does not start.
    Invalid: The Preset does not fit its kind.
    KindUnknown: "`spec.kind` of the Upgrade is not a database kind."
    NextWave: The next wave starts.
    Overreaching: The selected clusters have different images, or one needs `spec.allowMajor`.
    SpecChanged: The kind, version, selector or waves changed after the Upgrade had started.
    TooMany: The Upgrade selects more than 1,000 clusters.
    Valid: The Preset fits its kind.
    Waiting: The Upgrade waits for clusters to become healthy.
    Watching: The upgraded clusters must stay healthy for `spec.wellFor`.
# Words that the source spells like a reason.
  Migration and standby:
    FindingInitialData: A pod looks for the backup that a new cluster starts from, or takes it of `spec.source`.
    InitialDataFound: The new cluster starts from that backup.
    InitialDataFailed: That pod has failed, so the cluster does not start. Quorate retries.
    CheckingSource: The source is being checked. No member exists yet.
    SourceRefused: The source has failed the check. The message names each problem and its fix.
    CopyingSource: The first copy of the source is in progress.
    Streaming: The cluster is read-only, and applies the source's changes.
    SourceFailing: The source cannot be reached or replicated. Quorate retries.
    ReplicationBroken: Replication from the source has stopped, and needs a person.
    Promoting: A promotion waits for zero lag, compares both sides, or ends the replication.
    Promoted: The cluster takes writes, and no longer follows its source.
    PromotionFailed: The promotion was refused, cancelled, or did not reach zero lag within 10 minutes. The cluster still follows its source.
    Demoting: The cluster stops taking writes, to become a standby.
    Demoted: The cluster is read-only, and follows its source.
    Superseded: The primary is read-only, but the cluster is not demoted. Its standby was promoted by force.
    DemotionFailed: The demotion was refused.
other: [Checking, CleaningUp, Detaching, Following, Always, Bootstrap, ContainerCreating, Failover, 'False', Ingress, InSync, LoadBalancer, Never, Normal, NotReady, PodInitializing, ReadWriteOnce, RuntimeDefault, Succeeded, ToBeDeletedByClusterAutoscaler, 'True', Unknown, Waits]
