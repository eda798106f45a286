import assert from 'node:assert/strict';
import { describe } from 'node:test';
import { tlsPort } from '../../libs/engines/redis/ports.ts';
import { changedAtAnnotation } from '../../libs/members/auth/binding.ts';
import { tlsAnnotation } from '../../libs/members/tls/certificates.ts';
import { forceRenewal, isPresentedBy } from './certificates.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { redisLifecycle } from './lifecycles/redis.ts';
import { redisPrimaryLifecycle } from './lifecycles/redis-primary.ts';
import { runningCluster } from './lifecycles/running-cluster.ts';
import { openStage } from './stage.ts';
import { containerOf } from './watched.ts';

/** Redis certificates on real servers, while a client writes. The lifecycle test covers enabling TLS. */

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

      phase('TLS is disabled: no write is lost', async () => {
        await cluster.patch({ tls: null });
        await until('applications are told to come without TLS', async () => !(await readBinding()));
        // Applications get two minutes to read that. The only one here has done so.
        const longAgo = `${changedAtAnnotation}=${new Date(Date.now() - 3_600_000).toISOString()}`;
        await stage.kubectl('annotate', 'secret', `${name}-app`, longAgo, '--overwrite');
        await until('no member speaks TLS', () =>
          pods().every(({ metadata }) => !metadata.annotations?.[tlsAnnotation]),
        );
        await settles(lifecycle.members);
        await cluster.finish();
      });
    });
});
