import { after, test } from 'node:test';
import { agentImage } from '../bench/agent.ts';
import { adoptCluster, specOf } from '../cluster.ts';
import { etcdCluster, openStage } from '../stage.ts';

/** A kubelet stops, and its members run on. The explorer has the other faults of nodes. */

const seen = await openStage();
const { stage } = seen;

const options = { claims: true };
const cluster = adoptCluster(seen, { after }, 'resident', options);
const nodeName = () => (cluster.pods()[0]?.['spec'] as { nodeName?: string } | undefined)?.nodeName ?? '';

async function writesGoOn(): Promise<void> {
  const written = cluster.writer.acknowledged();
  await cluster.until('writes go on', () => cluster.writer.acknowledged() > written + 10);
}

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
  await stage.apply(etcdCluster('resident', specOf(options)));
  await cluster.settled(3);
  const node = nodeName();
  await stage.apply(pausingPod(node));
  const words = new RegExp(`its node ${node} is not ready .*kubectl delete node ${node}`);
  await cluster.says('Degraded', 'NodeNotReady', words);
  await writesGoOn();
  await cluster.healed(3);
  await cluster.finish();
});
