/** As plan.ts, with what does I/O: for clients, steps, simulators and backup drivers. */

export { failureOf, hasSecretSql, withSourcesRead } from '../../members/auth/init-sql-sources.ts';
export { byteReader } from '../../members/backup/byte-reader.ts';
export { isReady, lostNodeOf, readJobPod } from '../../members/backup/job-pod.ts';
export {
  jobPodsOf,
  observeArchiver,
  ownImage,
  pollArchiver,
  pollLoader,
} from '../../members/backup/observe.ts';
export {
  asideDatabase,
  asideName,
  busy,
  isAsideName,
  isStagingName,
  narrowed,
  refusal,
  stagingName,
  withSuffix,
} from '../../members/backup/partial/names.ts';
export { outputOf, settingsFile } from '../../members/backup/program.ts';
export { changeName, endOfArchive, headerOf, paddingOf } from '../../members/backup/tar.ts';
export { type MemberClient, queryOnce } from '../../members/client/member-client.ts';
export { ofFileSystem } from '../../members/client/volume-use.ts';
export { observe } from '../../members/observe/cluster.ts';
export { resourceFact } from '../../members/observe/objects.ts';
export { podFact } from '../../members/observe/pod.ts';
export { didYouMean, isNear, type SettingsCheck } from '../../members/observe/settings.ts';
export { versionKeyOf } from '../../members/observe/users.ts';
export type { TakeToken } from '../../members/source/handover.ts';
export { hasPrefix } from '../../members/spec/tenants.ts';
export { createObject, deleteObject, patchSeen } from '../../members/steps/actions/objects.ts';
export { createRequest } from '../../members/steps/actions/requests.ts';
export { recordState as recordStateAction } from '../../members/steps/actions/state.ts';
export { changeAccess } from '../../members/steps/actions/users.ts';
export { readCertificates, secretReader } from '../../members/tls/read.ts';
export type { SettingAnswer, SettingChange, SettingVerdict } from '../../reconciler/contract.ts';
export { withDeadline } from '../../reconciler/deadline.ts';
export { mebibyte } from '../../reconciler/limits.ts';
export type * from '../../reconciler/partial.ts';
export { withoutSecrets } from '../../reconciler/quoted-secrets.ts';
export { withReadLimit } from '../../reconciler/read-limit.ts';
export { currentTimers } from '../../reconciler/timers.ts';
export { writeTogether } from '../../service/write-together.ts';
export * from '../engine.ts';
export * from './plan.ts';
