import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { phases } from '../lifecycles/lifecycle.ts';
import type { RunningCluster } from '../lifecycles/running-cluster.ts';
import { conditionOf, statusOf } from '../stage.ts';
import { containerOf, isReady } from '../watched.ts';
import { ipOf, says, stage, watched } from './scenario.ts';

/** Mishaps that are the same for several engines. */

/** The deletion is reported, no member restarts, and the cluster is healthy once the Secret is back. */
export async function secretIsDeleted(cluster: RunningCluster): Promise<void> {
  const name = `${cluster.name}-password`;
  const containers = cluster.pods().map(containerOf);
  const { metadata, ...secret } = (await stage.get('secret', name)) ?? assert.fail(name);
  // Quorate would restore either from the other.
  await cluster.patch({ paused: true });
  await cluster.until(
    'it is paused',
    () => watched.decisions(cluster.name).at(-1)?.plan?.reason === 'Paused',
  );
  await stage.kubectl('delete', 'secret', name, `${name}-copy`);
  await cluster.patch({ paused: false });
  await says(cluster, 'Blocked', /^PasswordMissing: .*is gone/);
  await stage.apply({ ...secret, metadata: { name, labels: metadata.labels ?? {} } });
  await cluster.settles(cluster.lifecycle.members);
  assert.deepEqual(cluster.pods().map(containerOf), containers);
}

/** `spoil` applies a setting with which no member starts, and `mend` reverts it. */
export async function settingIsRefused(
  cluster: RunningCluster,
  spoil: () => Promise<unknown>,
  revert: () => Promise<unknown>,
): Promise<void> {
  const { name, lifecycle, pods, until } = cluster;
  const isRolledBack = () =>
    pods().filter(isReady).length === lifecycle.members &&
    watched.decisions(name).at(-1)?.plan?.reason === 'SettingsRefused';
  await spoil();
  await until('it is rolled back', isRolledBack);
  await cluster.loses(`pod/${cluster.leader()}`);
  await until('a new pod starts with the settings that worked', isRolledBack);
  await says(cluster, 'SpecApplied', /^SettingsRefused/);
  await revert();
  await cluster.settles(lifecycle.members);
}

/** Clients exhaust the leader's connections for longer than a probe and a poll take. */
export async function connectionsAreTaken(cluster: RunningCluster, count: number): Promise<void> {
  const { lifecycle, pods, pod, resource } = cluster;
  const [leader, containers] = [cluster.leader(), pods().map(containerOf)];
  const open = () =>
    connect(lifecycle.port, ipOf(pod(leader)))
      .on('error', () => undefined)
      .resume();
  let sockets = Array.from({ length: count }, open);
  try {
    for (let turn = 0; turn < 150; turn++) {
      await sleep(200);
      sockets = sockets.map((socket) => (socket.closed ? open() : socket));
    }
    assert.ok(pods().every(isReady), 'no probe fails');
    if (statusOf(resource()).readyMembers !== lifecycle.members)
      assert.match(conditionOf(resource(), 'Degraded')?.message ?? '', RegExp(leader));
  } finally {
    for (const socket of sockets) socket.destroy();
  }
  await cluster.settles(lifecycle.members);
  assert.deepEqual([cluster.leader(), pods().map(containerOf)], [leader, containers]);
}

/** As with a slow disk. The database may elect another leader, but neither Quorate nor a probe restarts or replaces the member. */
export async function memberStalls(cluster: RunningCluster): Promise<void> {
  const { lifecycle, pods, pod } = cluster;
  const [stalled, containers] = [pod(cluster.leader()), pods().map(containerOf)];
  assert.ok((await stage.node.signal([stalled], 'SIGSTOP')) > 0);
  await sleep(15_000);
  await stage.node.signal([stalled], 'SIGCONT');
  await cluster.servesAll();
  await cluster.settles(lifecycle.members);
  assert.deepEqual(pods().map(containerOf), containers);
}

/** Every member has the same content after the upgrade, and again after one of several members has lost its PVC. */
export async function survivesUpgrade(
  cluster: RunningCluster,
  contentOf: (member: KubeObject) => Promise<unknown>,
  before: unknown,
): Promise<void> {
  const compare = async () => {
    for (const member of cluster.pods()) {
      const read = () => contentOf(member).catch(() => undefined);
      assert.deepEqual(await cluster.until('its data can be read', read), before);
    }
  };
  await phases['it is upgraded, one member after another'](cluster);
  await compare();
  if (cluster.pods().length === 1) return;
  await phases['a pod and its PVC are lost: the member is replaced'](cluster);
  await compare();
}
