/** Frozen, like plan.ts. These are for clients, steps and simulators. */

export { type Dump, followByDump } from '../../members/adoption/dump.ts';
export { answerTimeoutMs } from '../../members/client/answer-timeout.ts';
export { hasCpu } from '../../members/client/cpu-probe.ts';
export {
  type Progress,
  probedRarely,
  readingOfProgress,
  readingOfSilence,
  readingOfStuck,
} from '../../members/client/disk-probe.ts';
export { expiring, RecentlyUsed } from '../../members/client/expiring.ts';
export { canReach, isClosedPort } from '../../members/client/proxied.ts';
export { isUnresponsive, queryUnlessUnresponsive } from '../../members/client/silence.ts';
export { closeAfterEnd, framesOf, knock, openSocket } from '../../members/client/socket.ts';
export { coarse, ofFiles } from '../../members/client/volume-use.ts';
export { type Bounds, checksumOf, type Field, hashOf, splitByKey } from '../../members/contents/checksum.ts';
export { expiryHorizonMs } from '../../members/contents/expiry.ts';
export { oneReplicaSet, primaryAmong, routeTo } from '../../members/contents/hosts.ts';
export { type DriftCheck, refusesPassword } from '../../members/drift/watch.ts';
export type { TrustedName } from '../../members/observe/credentials.ts';
export type { SeededSimulator } from '../../members/simulator/forecast.ts';
export { Network, reaches, type TakesPart } from '../../members/simulator/network.ts';
export type { Disk } from '../../members/simulator/node.ts';
export { simulatedTenancy } from '../../members/simulator/tenants.ts';
export { serverVersion } from '../../members/simulator/version.ts';
export { lostWrites, type WritingSimulator } from '../../members/simulator/writes.ts';
export { type TakeToken as ClaimToken, whyNotCurrent } from '../../members/source/handover.ts';
export { observeSourcePod } from '../../members/source/observe.ts';
export { sourceTls } from '../../members/source/tls.ts';
export { endSessions } from '../../members/steps/actions/sessions.ts';
export { sharedSteps } from '../../members/steps/actions/table.ts';
export { loginOf } from '../../members/steps/actions/users.ts';
export { asFact, batchSize, hostOf, listResources, withMore } from '../../members/tenants/observe.ts';
export { deleteData, unlessReported } from '../../members/tenants/status.ts';
