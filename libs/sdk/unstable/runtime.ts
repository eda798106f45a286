/** Unstable, like plan.ts. These are for clients, steps and simulators. */

export { type Dump, followByDump } from '../../members/adoption/dump.ts';
export type { TrustedName } from '../../members/auth/credentials.ts';
export { answerTimeoutMs } from '../../members/client/answer-timeout.ts';
export { hasCpu } from '../../members/client/cpu-probe.ts';
export {
  type Progress,
  probedRarely,
  readingOfProgress,
  readingOfSilence,
  readingOfStuck,
} from '../../members/client/disk-probe.ts';
export { type DriftCheck, refusesPassword } from '../../members/client/drift.ts';
export { expiring, RecentlyUsed } from '../../members/client/expiring.ts';
export { jsonOf } from '../../members/client/http.ts';
export { withInitSqlLimit } from '../../members/client/init-sql.ts';
export { canReach, isClosedPort } from '../../members/client/proxied.ts';
export { closeAfterEnd, framesOf, knock, openSocket } from '../../members/client/socket.ts';
export { type Bounds, checksumOf, type Field, hashOf, splitByKey } from '../../members/contents/checksum.ts';
export { expiryHorizonMs } from '../../members/contents/expiry.ts';
export { oneReplicaSet, primaryAmong, routeTo } from '../../members/contents/hosts.ts';
export { isUnresponsive, queryUnlessUnresponsive } from '../../members/facts/silence.ts';
export { endSessions } from '../../members/sessions/steps.ts';
export type { SeededSimulator } from '../../members/simulator/forecast.ts';
export { Network, reaches, type TakesPart } from '../../members/simulator/network.ts';
export type { Disk } from '../../members/simulator/node.ts';
export { simulatedTenancy } from '../../members/simulator/tenants.ts';
export { serverVersion } from '../../members/simulator/version.ts';
export { lostWrites, type WritingSimulator } from '../../members/simulator/writes.ts';
export { type ClaimToken, whyNotCurrent } from '../../members/source/handover.ts';
export { observeSourcePod } from '../../members/source/observe.ts';
export { sourceTls } from '../../members/source/tls.ts';
export { sharedSteps } from '../../members/steps/table.ts';
export { loginOf } from '../../members/steps/users.ts';
export { coarse, ofFiles } from '../../members/storage/measure.ts';
export { asFact, batchSize, hostOf, listResources, withMore } from '../../members/tenants/observe.ts';
export { deleteData, unlessReported } from '../../members/tenants/status.ts';
export { withDeadline } from '../../reconciler/deadline.ts';
