/**
 * The entry of the built-in engines, for pure code: the public SDK, and the internals that they need besides. The npm package does
 * not export it, so any name here may change. Add what an engine lacks.
 */

export { isError } from '../../errors/catalogue.ts';
export { type ResourceDefinition, resourceTypeOf } from '../../kube/definition.ts';
export {
  controllerOf,
  type KubeObject,
  labels,
  type ResourceType,
  resourceTypes,
} from '../../kube/object.ts';
export { roleCommands } from '../../members/advice.ts';
export { ownersInitSql } from '../../members/auth/init-sql-sources.ts';
export {
  ownLoginIn,
  type Passwords,
  passwordSecretName,
  readPassword,
  versionOf,
  withoutPassword,
} from '../../members/auth/password.ts';
export { lastContact } from '../../members/auth/refusals.ts';
export {
  type AccessChange,
  type AccessFact,
  accessChange,
  accessLevel,
  checkAccess,
  checkGrants,
  databasesOf,
  type Grant,
  noAccess,
  type User,
  usersNamed,
  usersWithGrants,
} from '../../members/auth/users.ts';
export type { BackupSpec } from '../../members/backup/backup-resource.ts';
export type { Names } from '../../members/backup/counts.ts';
export type { BackupFacts, BackupPodFact, ClusterFact } from '../../members/backup/facts.ts';
export type { BackupHold } from '../../members/backup/hold.ts';
export { type BackupJob, folders, type Share, shareOf } from '../../members/backup/job.ts';
export type { PollLoader } from '../../members/backup/observe.ts';
export type { Origin } from '../../members/backup/origin.ts';
export { deletePods } from '../../members/backup/pod.ts';
export type { RestoreSpec } from '../../members/backup/restore-resource.ts';
export { type CreateRequest, requestFor } from '../../members/backup/schedule.ts';
export { cronOf, dueTimesMs } from '../../members/backup/schedule-list.ts';
export { sizeText } from '../../members/backup/size.ts';
export { backupStateOf, type StoredBackup } from '../../members/backup/state.ts';
export { isoSeconds, timeName } from '../../members/backup/time-name.ts';
export { cutoverBlocked } from '../../members/commands/retry-cutover.ts';
export type { Effects, Fields, Json } from '../../members/convert/fields.ts';
export { type Input, noEffect, type Operator } from '../../members/convert/operator.ts';
export type { DepartureAdapter, Leadership, Transfer } from '../../members/departure/adapter.ts';
export { setDisconnected } from '../../members/departure/disconnect.ts';
export {
  departureOperation,
  removeMember,
  rollingUpdateBy,
  switchOver,
  switchoverBy,
  updateMember,
  whySurplus,
} from '../../members/departure/procedure.ts';
export { failoverSteps, followRole, switchoverSteps } from '../../members/departure/services.ts';
export { isAboutToReturn, isBeforeChange, isFinished, type ServiceFact } from '../../members/facts/facts.ts';
export { hostOf as nodeNameOf, isCordoned, nodeOf, whyLeaving } from '../../members/facts/nodes.ts';
export { timeOf } from '../../members/facts/time.ts';
export { metricsUserOf, withMonitoring } from '../../members/monitoring/source.ts';
export { clientServiceName, clusterDomainOf } from '../../members/names.ts';
export { clientMemberNumbers } from '../../members/network/external-services.ts';
export type { ExtraEndpoints } from '../../members/network/extra-endpoints.ts';
export { balanceOf, groupOf, isForClients, joining } from '../../members/objects/groups.ts';
export { madeForAnnotation } from '../../members/objects/made-with.ts';
export { metadata, ownerReference, selector } from '../../members/objects/owned.ts';
export { entriesOf } from '../../members/objects/secret.ts';
export { defaultUid } from '../../members/objects/security.ts';
export {
  addressAnnotation,
  annotationsOn,
  clientService,
  hostAnnotation,
  serviceShape,
  trackedAnnotations,
} from '../../members/objects/services.ts';
export type { MemberQueries } from '../../members/observe/cluster.ts';
export type { MemberOptions } from '../../members/observe/credentials.ts';
export { isStopped } from '../../members/precedence/in-force.ts';
export { createPvc } from '../../members/provision/member.ts';
export {
  commandAnnotation,
  commandFolder,
  commandName,
  configAnnotation,
} from '../../members/provision/pod.ts';
export { reloadableConfig } from '../../members/rollout/config-reload.ts';
export { differingFields } from '../../members/rollout/differences.ts';
export { restartAs, setImage } from '../../members/rollout/image-steps.ts';
export { type PodUpdate, pendingUpdateOf, updatePod } from '../../members/rollout/update.ts';
export type { CompanionProcess, Groups } from '../../members/rules.ts';
export { shellWord, withVariables } from '../../members/scripts/load.ts';
export { allLost, runByAnother } from '../../members/situations/bootstrap.ts';
export { certificateMissing } from '../../members/situations/certificates.ts';
export {
  ensureLabels,
  ensureUnformed,
  type MinAvailable,
  withEnsuredObjects,
} from '../../members/situations/ensure-objects.ts';
export { groupsChanged } from '../../members/situations/groups.ts';
export { passwordChanging, singlePasswordChanging } from '../../members/situations/password.ts';
export { bootstrappingWith } from '../../members/situations/quorum.ts';
export { stateOutdated } from '../../members/situations/state.ts';
export { accessAt, usersUpdated, withdrawalsAt } from '../../members/situations/users.ts';
export type { SourceCompanion } from '../../members/source/job.ts';
export {
  type BackupDestination,
  backupDestination,
  backupOfTypes,
  schedule,
  withArchive,
} from '../../members/spec/backup.ts';
export { duration, durationMs } from '../../members/spec/duration.ts';
export { checkExternalAccess, externalAccess, hostName, isIp } from '../../members/spec/external-access.ts';
export { keepAfterDelete, maxSize, quantity } from '../../members/spec/fields.ts';
export { type PodSpec, passedOn, variables } from '../../members/spec/pod.ts';
export { clusterSpec } from '../../members/spec/resource.ts';
export { followedSource, standbySource } from '../../members/spec/source.ts';
export { memberColumns, memberScale, memberStatus } from '../../members/spec/status.ts';
export { type Series, seriesOf } from '../../members/spec/version-support.ts';
export { isSameVersion, lowestVersion } from '../../members/spec/versions.ts';
export { readAs } from '../../members/state/annotation.ts';
export {
  backToAnnotation,
  beforeBootstrap,
  hasBootstrapped,
  stateAnnotation,
  storedNumber,
} from '../../members/state/stored.ts';
export { type CertificateFiles, memberTls, tlsAnnotation } from '../../members/state/tls.ts';
export { specApplied } from '../../members/status/spec-applied.ts';
export type { ApplyConfig } from '../../members/steps/actions/config.ts';
export type { ApplyObject, CreateObject, DeleteObject } from '../../members/steps/actions/objects.ts';
export type { RecordState } from '../../members/steps/actions/state.ts';
export type { UserAdmin } from '../../members/steps/actions/users.ts';
export { deletions } from '../../members/steps/deletions.ts';
export { deleteUnused } from '../../members/steps/plan.ts';
export { keepPvc } from '../../members/storage/keep-until.ts';
export { takePvc } from '../../members/storage/pvc-retention.ts';
export { certificateIn } from '../../members/tls/certificates.ts';
export { clientFiles, filesUsed, hasOwnCertificate, ownCertificate } from '../../members/tls/files.ts';
export { covers } from '../../members/tls/given.ts';
export { certificateSteps } from '../../members/tls/issuing.ts';
export { isKnown, lastModeOf, modeInTime, modesOf } from '../../members/tls/modes.ts';
export type { ReadSecret } from '../../members/tls/read.ts';
export { dataUidOf, meanwhile, owned, pvcOfPod } from '../../members/world.ts';
export type { IntegrityCheck, LogBlock, LogPosition } from '../../reconciler/backup.ts';
export type { CompanionContext } from '../../reconciler/companion.ts';
export type { ConditionList } from '../../reconciler/conditions.ts';
export {
  type ClusterStatus,
  type Condition,
  type Engine,
  labelsOf,
  type Plan,
  type Poll,
} from '../../reconciler/contract.ts';
export { counted } from '../../reconciler/counted.ts';
export { failoversField } from '../../reconciler/failovers.ts';
export { healthFields } from '../../reconciler/health.ts';
export type { Behind } from '../../reconciler/lag.ts';
export { behindBy, behindByName } from '../../reconciler/lag.ts';
export { patchAsRead } from '../../reconciler/patch.ts';
export type { GaugeValue, SampledGauge, Sampling } from '../../reconciler/sampling.ts';
export { observedStatus } from '../../reconciler/status.ts';
export * from '../plan.ts';
