import assert from 'node:assert/strict';
import { appLifecycle } from '../lifecycles/app.ts';
import { containerOf } from '../watched.ts';
import { clusterOf, type Scenario } from './scenario.ts';

export const app: Scenario = (seen, phase) => {
  const cluster = clusterOf(seen, 'web', appLifecycle);
  const live = { periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 2, terminationGracePeriodSeconds: 1 };
  const answers = { exec: { command: ['sh', '-c', 'timeout 4 redis-cli -h "$HOSTNAME" -p 8080 ping'] } };

  phase('a member that hangs is restarted', async () => {
    await cluster.create({
      members: 2,
      live: { ...live, ...answers },
      startup: { tcpSocket: { port: 8080 }, periodSeconds: 1, failureThreshold: 600 },
    });
    await cluster.settles(2);
    const hung = cluster.pod('web-0');
    await seen.stage.node.signal([hung], 'SIGSTOP');
    await cluster.until('it has restarted', () => containerOf(cluster.pod('web-0')) !== containerOf(hung));
    await cluster.settles(2);
  });

  phase('a probe that never passes reaches one member, and is rolled back', async () => {
    const spared = containerOf(cluster.pod('web-0'));
    await cluster.patch({ live: { initialDelaySeconds: 5, exec: { command: ['false'] } } });
    assert.match(await cluster.untilBlocked('PodSpecRefused'), /spec.live is not in force: web-1/);
    await cluster.patch({ live: { initialDelaySeconds: null, ...answers } });
    await cluster.settles(2);
    assert.equal(containerOf(cluster.pod('web-0')), spared);
  });
};
