import { resourceTypes } from '../../kube/object.ts';
import type { Engine } from '../../reconciler/contract.ts';
import type { DiskReading } from '../facts/disk-reading.ts';
import type { Facts } from '../facts/facts.ts';
import type { SimulatedNode } from '../simulator/node.ts';
import type { BadDisk } from '../simulator/volumes.ts';
import { chosen, type Moment } from './faults.ts';

/**
 * Disks that hang or fail, and partial partitions. A simulated database goes on acknowledging writes on a bad disk. That is
 * the worst case for a fence: a disk that thaws at the wrong moment.
 */

/** `agoMs`: how long ago it began. */
export function breakDisk(
  node: SimulatedNode,
  name: string | undefined,
  kind: BadDisk['kind'],
  agoMs = 0,
): void {
  const volumes = [...node.kube.kept(resourceTypes.claim), ...node.kube.kept(resourceTypes.pod)];
  const uid = volumes.find(({ metadata }) => metadata.name === name)?.metadata.uid;
  if (uid) node.disturbances.badDisks?.set(uid, { kind, sinceMs: node.nowMs() - agoMs });
}

export function mendDisksAndNetwork(node: SimulatedNode): void {
  node.disturbances.badDisks?.clear();
  node.disturbances.partitioned = [];
  for (const process of node.running()) process.isCutOff = false;
}

const breaking =
  (kind: BadDisk['kind']) =>
  (node: SimulatedNode, { pick }: Moment): void =>
    breakDisk(node, chosen(node.running(), pick)?.name, kind, 10_000);

export const partialFailures: Record<string, (node: SimulatedNode, moment: Moment) => void> = {
  diskHung: breaking('hung'),
  diskFailed: breaking('failed'),
  memberCutOff: (node, { pick }) =>
    void Object.assign(chosen(node.running(), pick) ?? {}, { isCutOff: true }),
  networkPartitioned(node, { pick }) {
    node.disturbances.partitioned = node
      .running()
      .flatMap(({ name }, index) => ((pick >> index) & 1 ? name : []));
  },
  secondsPass: (node) => node.skip(5000),
  disksAndNetworkBack: mendDisksAndNetwork,
};

function readingOf({ kind, sinceMs }: BadDisk, nowMs: number): DiskReading {
  if (kind === 'failed') return { state: 'Failed', error: 'Input/output error' };
  return {
    ...(kind === 'silent' && { isInferred: true }),
    ...(kind === 'starved' && { isSeenByPeers: true }),
    state: 'Waiting',
    waitedMs: nowMs - sinceMs,
    position: String(kind === 'slow' ? Math.floor(nowMs / 6000) : 0),
  };
}

/** The same engine, whose members report their bad disks. Simulated queries take no time, so it also names the silent ones. */
export const withDiskReadings = (engine: Engine, node: SimulatedNode): Engine => ({
  ...engine,
  async observe(context) {
    const facts = (await engine.observe(context)) as Facts<{ ok?: boolean; disk?: DiskReading }>;
    for (const { name, badDisk } of node.running()) {
      const report = facts.members[name];
      if (!badDisk || !report) continue;
      // A report may consist of several answers, and have no `ok` of its own. The member has answered if it has a role.
      const hasAnswered = report.ok ?? engine.roles?.(facts)?.[name] !== undefined;
      if (hasAnswered || badDisk.kind === 'silent')
        facts.members[name] = { ...report, disk: readingOf(badDisk, node.nowMs()) };
    }
    const unresponsive = node
      .running()
      .flatMap((each) => (each.frozenTicks + each.hiddenTicks > 0 ? each.name : []));
    return { ...facts, ...(unresponsive.length > 0 && { unresponsive }) };
  },
});
