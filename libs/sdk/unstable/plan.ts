/** Frozen as 0.4.0 has it: no name is added or removed. These are the pure ones. */

export { versions } from '../../engines/versions.ts';
export { entry, errorsOf, messageOf, QuorateError } from '../../errors/catalogue.ts';
export { howToStartEmpty } from '../../members/advice.ts';
export type { BindingDialect } from '../../members/auth/binding.ts';
export { clientTimeouts, withParameters } from '../../members/auth/client-timeouts.ts';
export { passwordLine, passwordVariables } from '../../members/auth/password.ts';
export { databaseSetup, initSql, type Setup, setupLimitMs } from '../../members/auth/setup.ts';
export { clientNameOf } from '../../members/auth/user-bindings.ts';
export { rolesIn, type UserOptions, userOptions, withOptions } from '../../members/auth/user-options.ts';
export { countLasting } from '../../members/backup/counts.ts';
export { mountsBackup } from '../../members/backup/mounted.ts';
export { originAnnotation } from '../../members/backup/origin.ts';
export { listed } from '../../members/contents/differences.ts';
export { setDisconnected as setFence } from '../../members/departure/disconnect.ts';
export { type WhyIrreplaceable, whyNoMajority, whyPvcNeeded } from '../../members/departure/replace.ts';
export { endSessionsOf, recordDeparture } from '../../members/departure/sessions.ts';
export { switchoverTargets } from '../../members/departure/successor.ts';
export { type DiskReading, diskErrorIn } from '../../members/facts/disk-reading.ts';
export { isDown, isTerminating } from '../../members/facts/facts.ts';
export { endsSoon, staying } from '../../members/facts/nodes.ts';
export {
  type Deletion,
  deletionsDue,
  isResting,
  mayRevoke,
  noTenants,
  type Report,
  reportFor,
  tenantsIn,
  type Verdict,
} from '../../members/facts/tenants.ts';
export { capacityOf, isFilling, type VolumeReading, volumeUseOf } from '../../members/facts/volume-use.ts';
export { logPvcOf } from '../../members/facts/volumes.ts';
export type { Cause } from '../../members/feature.ts';
export { evictionsAllowed, evictionsWithoutDowntime } from '../../members/gate/spare.ts';
export { hasExpired } from '../../members/health/members.ts';
export { isServing, observationOf } from '../../members/health/model.ts';
export { auxiliaryTarget, statelessVerdict } from '../../members/lifecycle/auxiliary.ts';
export { fallenBack } from '../../members/lifecycle/target.ts';
export { dueVersion } from '../../members/maintenance/hold.ts';
export {
  amountOf,
  connectionsHigh,
  nearLimit,
  rateOf,
  type Signals,
} from '../../members/monitoring/signals.ts';
export type { MetricsSource } from '../../members/monitoring/source.ts';
export { metricsUser } from '../../members/monitoring/source.ts';
export { addressOf, type ClusterName, roleServiceName, volumeNamePattern } from '../../members/names.ts';
export { externalAddressOf } from '../../members/network/external-services.ts';
export { partitionBy } from '../../members/nodes/partition.ts';
export { majorityServes, servingWithout } from '../../members/nodes/survival.ts';
export { listensOn, readinessBy, startsListeningOn } from '../../members/objects/probe.ts';
export { leaveService } from '../../members/objects/role-labels.ts';
export {
  repairOrChange,
  repairOrRequest,
} from '../../members/precedence/classes.ts';
export { configCorrected, hasExited } from '../../members/rollout/config-reload.ts';
export { resizing } from '../../members/rollout/update.ts';
export { printFunction, script } from '../../members/scripts/load.ts';
export { withoutVoters, withVoterConfig } from '../../members/scripts/voters.ts';
export { notBootstrappedWith } from '../../members/situations/bootstrap.ts';
export { certificateFirst, certificateOverdue } from '../../members/situations/certificates.ts';
export { ensureServices } from '../../members/situations/ensure-objects.ts';
export { passwordReplaced, withClientPassword } from '../../members/situations/password.ts';
export { diskGone } from '../../members/situations/pod-repair.ts';
export { scaleOutReverted } from '../../members/situations/quorum.ts';
export { votersRecordedBy } from '../../members/situations/state.ts';
export { awaitingClients } from '../../members/situations/tls.ts';
export type { Order, SourceReport } from '../../members/source/job.ts';
export { reportOf, type SourceTask } from '../../members/source/pod.ts';
export { backupWithoutQueries } from '../../members/spec/backup.ts';
export { type Durability, isStrict } from '../../members/spec/durability.ts';
export { advertisableAccess, checkAdvertising } from '../../members/spec/external-access.ts';
export {
  configField,
  membersField,
  password,
  passwordByKey,
  refuseSettings,
  replaceAfter,
  repository,
  secretKey,
} from '../../members/spec/fields.ts';
export { imageField, imageFor, isFullReference, repositoryOf } from '../../members/spec/image.ts';
export { logging, loggingSettings, loggingVariables } from '../../members/spec/logging.ts';
export { propertyLine, propertyProblem } from '../../members/spec/properties.ts';
export { amountOf as amountOfQuantity } from '../../members/spec/quantity.ts';
export { copiedSource, dumpedSource } from '../../members/spec/source.ts';
export {
  checkTenants,
  tenantsAllowing,
  tenantsWithDatabases,
  tenantsWithTopics,
  tenantsWithUsers,
} from '../../members/spec/tenants.ts';
export { tls } from '../../members/spec/tls.ts';
export { wholeVersion } from '../../members/spec/version-support.ts';
export { compareMinors, compareVersions, minorOf, partsOf } from '../../members/spec/versions.ts';
export {
  extraVolume,
  logStorage,
  logVolume,
  logVolumeFor,
  volumeFields,
} from '../../members/spec/volumes.ts';
export { diskFaultOf } from '../../members/state/disks.ts';
export { isFollowing, isReadOnly } from '../../members/state/source.ts';
export { seedNumbers } from '../../members/state/stored.ts';
export type { MemberTls } from '../../members/state/tls.ts';
export { availability } from '../../members/status/availability.ts';
export { droppedOutCauses } from '../../members/status/slow-pods.ts';
export { ofPrimary, statusOf } from '../../members/status/status.ts';
export { sharedStep } from '../../members/steps/builder.ts';
export { deletions } from '../../members/steps/deletions.ts';
export {
  isFrozen,
  isStalling,
  whyUnfit,
  withDoubtfulDisks,
} from '../../members/storage/disk-faults/fence.ts';
export { diskTrouble } from '../../members/storage/disk-faults/status.ts';
export { volumesIncomplete } from '../../members/storage/extra-volumes/loss.ts';
export { problemsIn, type TenantRules } from '../../members/tenants/access.ts';
export { type Admission as Claims, admit, type Holder } from '../../members/tenants/admission.ts';
export { pending, ready } from '../../members/tenants/plan.ts';
export type { Right } from '../../members/tenants/takeover.ts';
export { certificateExpiredUnless } from '../../members/tls/expired.ts';
export { migrateTls } from '../../members/tls/migration.ts';
export { modeOf, onlyTls, tlsIn, withoutUnusedTlsOption, withTlsMode } from '../../members/tls/modes.ts';
export {
  amending,
  byName,
  hasData,
  memberNumbers,
  numberIn,
  onlyIf,
  wantedNames,
} from '../../members/world.ts';
export type {
  AdoptionDriver,
  Fence,
  Given,
  Login,
  Restart,
  SourceContainer,
  Survey,
  Surveying,
} from '../../reconciler/adoption.ts';
export type { OpenSnapshot, SnapshotDriver } from '../../reconciler/backup.ts';
export { acceptLossAnnotation } from '../../reconciler/blocked.ts';
export type {
  Checksum,
  Contents,
  ContentsDriver,
  Inventory,
  Pair,
  Range,
} from '../../reconciler/contents.ts';
export type { ConditionType, Reason, ReplicationLink } from '../../reconciler/contract.ts';
export { digest, sortedJson } from '../../reconciler/digest.ts';
export type { Example } from '../../reconciler/example.ts';
export type { Downloads, Servers } from '../../reconciler/local-programs.ts';
export type { ReasonList } from '../../reconciler/reasons.ts';
export type { Shell } from '../../reconciler/shell.ts';
export type {
  Following,
  SourceCheck,
  SourceDriver,
  SourceLink,
  SourceServer,
  SourceSession,
} from '../../reconciler/source.ts';
export type { ActionTable } from '../../reconciler/step.ts';
