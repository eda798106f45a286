import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { agentImage } from '../bench/agent.ts';
import { adoptCluster, specOf } from '../cluster.ts';
import { conditionOf, etcdCluster, openStage } from '../stage.ts';

/** Node events under a running cluster. */

const seen = await openStage();
const { stage } = seen;

const options = { claims: true };
const cluster = adoptCluster(seen, { after }, 'resident', options);
const nodeName = () => (cluster.pods()[0]?.['spec'] as { nodeName?: string } | undefined)?.nodeName ?? '';

async function writesGoOn(): Promise<void> {
  const written = cluster.writer.acknowledged();
  await cluster.until('writes go on', () => cluster.writer.acknowledged() > written + 10);
}

test('all nodes are drained: one member is evicted and reported unschedulable, and returns when a node accepts it', async () => {
  await stage.apply(etcdCluster('resident', specOf(options)));
  await cluster.settled(3);
  const members = await cluster.ids();
  const before = cluster.pods().map(({ metadata }) => metadata.uid);
  const nodes = '--selector=kubernetes.io/os';
  const drain = ['--pod-selector=etcd_cluster=resident', '--delete-emptydir-data', '--timeout=10s'];
  try {
    // The drain blocks on the PDB, because no node is left for the first member.
    await assert.rejects(stage.kubectl('drain', nodes, ...drain), /disruption budget|timeout/i);
    // A local volume narrows the advice to its node.
    await cluster.until('it advises to uncordon', () => {
      const { reason, message } = conditionOf(seen.watched.resource('resident'), 'Degraded') ?? {};
      return /^Unschedulable: .*uncordon a node|^VolumeNodeUnavailable: .*kubectl uncordon/.test(
        `${reason}: ${message}`,
      );
    });
    await writesGoOn();
    const kept = cluster.pods().filter(({ metadata }) => before.includes(metadata.uid));
    assert.equal(kept.length, 2, 'two of three members stay');
  } finally {
    await stage.kubectl('uncordon', nodes);
  }
  await cluster.healed(3);
  assert.deepEqual(await cluster.ids(), members);
});

/**
 * A node becomes NotReady after 40 s without a heartbeat, or later on a busy machine. The rest of the pause is for
 * observing that.
 */
const pauseSeconds = 90;

/** Stops a node's kubelet and resumes it on a timer, because a stopped kubelet runs no commands. */
const pausingPod = (nodeName: string): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'pause-kubelet' },
  spec: {
    nodeName,
    hostPID: true,
    restartPolicy: 'Never',
    tolerations: [{ operator: 'Exists' }],
    containers: [
      {
        name: 'pause',
        image: agentImage,
        command: [
          'sh',
          '-c',
          `kubelet=$(grep -lsx kubelet /proc/[0-9]*/comm | cut -d/ -f3)
trap 'kill -s CONT $kubelet; exit' TERM
kill -s STOP $kubelet; sleep ${pauseSeconds} & wait $!; kill -s CONT $kubelet`,
        ],
        securityContext: { privileged: true, runAsUser: 0 },
      },
    ],
  },
});

test('a NotReady node is reported while its members keep serving, and the cluster is healthy when it returns', async () => {
  const node = nodeName();
  await stage.apply(pausingPod(node));
  const words = new RegExp(`its node ${node} is not ready .*kubectl delete node ${node}`);
  await cluster.says('Degraded', 'NodeNotReady', words);
  await writesGoOn();
  await cluster.healed(3);
  await cluster.finish();
});

test('a permanently lost node: its pods are reported, and recreated elsewhere when the Node is deleted', async (t) => {
  const name = `gone-${stage.namespace}`;
  const time = new Date().toISOString();
  const ready = { type: 'Ready', status: 'False', reason: 'KubeletNotReady', message: 'no such machine' };
  const capacity = { cpu: '1', memory: '1Gi', pods: '10' };
  t.after(() => stage.kubectl('delete', 'node', name, '--ignore-not-found'));
  await stage.feed('create', {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name, labels: { 'quorate.io/e2e': name } },
    // Keeps other pods off the node.
    spec: { taints: [{ key: 'quorate.io/e2e', effect: 'NoSchedule' }] },
    status: {
      capacity,
      allocatable: capacity,
      conditions: [{ ...ready, lastHeartbeatTime: time, lastTransitionTime: time }],
    },
  });
  const pod = { nodeSelector: { 'quorate.io/e2e': name }, tolerations: [{ operator: 'Exists' }] };
  const moved = adoptCluster(seen, t, 'moved', {});
  await stage.apply(etcdCluster('moved', { size: 1, version: '3.4.23', pod }));
  const lost = new RegExp(`moved-1: its node ${name} is not ready `);
  await moved.says('Degraded', 'NodeNotReady', lost);
  await stage.kubectl('delete', 'pod', 'moved-1', '--wait=false', '--grace-period=1');
  const stuck = new RegExp(`should have terminated by .* its node ${name} has not confirmed that.*--force`);
  await moved.says('Degraded', 'NodeNotReady', stuck);
  await stage.apply(etcdCluster('moved', { size: 1, version: '3.4.23' }));
  await stage.kubectl('delete', 'node', name);
  await moved.healed(1);
  await moved.finish();
});
