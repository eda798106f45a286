import assert from 'node:assert/strict';
import { describe } from 'node:test';
import { tlsPort } from '../../libs/engines/redis/ports.ts';
import { forceRenewal, isPresentedBy } from './certificates.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { redisLifecycle } from './lifecycles/redis.ts';
import { redisPrimaryLifecycle } from './lifecycles/redis-primary.ts';
import { runningCluster } from './lifecycles/running-cluster.ts';
import { openStage } from './stage.ts';
import { containerOf } from './watched.ts';

/** Redis certificates on real servers, while a client writes. The explorer enables and disables TLS. */

const seen = await openStage();
const { stage } = seen;

describe('Redis certificates', { concurrency: 2 }, () => {
  for (const [name, lifecycle] of Object.entries({ sharded: redisLifecycle, single: redisPrimaryLifecycle }))
    describe(name, { concurrency: 1 }, () => {
      const cluster = runningCluster(seen, name, lifecycle);
      const { until, pods, settles, readBinding } = cluster;
      const phase = sequentialPhases();

      phase('it bootstraps with TLS', async () => {
        await cluster.apply({ ...lifecycle.spec, tls: {} });
        await until('applications are told to come with TLS', readBinding);
        await settles(lifecycle.members);
        await cluster.servesAll();
      });

      phase('an expiring certificate is renewed without a restart', async () => {
        const runs = pods().map(containerOf);
        const renewed = await forceRenewal(stage, cluster.kind, name);
        await until('all members show it', () => isPresentedBy(pods(), tlsPort, renewed));
        await until('nothing is left to do', () => {
          const { plan } = seen.watched.decisions(name).at(-1) ?? {};
          return plan?.reason === 'Healthy' && plan.steps.length === 0;
        });
        await cluster.servesAll();
        assert.deepEqual(pods().map(containerOf), runs);
      });
    });
});
