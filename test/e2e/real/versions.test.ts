import { describe } from 'node:test';
import { chosenLifecycles } from '../lifecycles/all.ts';
import { shareCpuEvenly } from '../lifecycles/cpu-share.ts';
import { smokeTest } from '../lifecycles/smoke.ts';
import { openStage } from '../stage.ts';

/** The smoke test on the versions that people choose today, which only have images for a real Kubernetes. */

const seen = await openStage();
await shareCpuEvenly(seen.stage);

const valkey = { image: 'docker.io/valkey/valkey', version: '9.1.0' };

/** By lifecycle name: the clusters and their spec overrides. */
const current: Record<string, Record<string, object>> = {
  mysql: { 'mysql-9': { version: '9.7.4' } },
  mongodb: { 'mongodb-8': { version: '8.3.7' } },
  redis: { 'redis-8': { version: '8.8.0' }, valkey },
  session: { 'valkey-primary': valkey },
  postgres: { 'postgres-18': { version: '18.6' } },
  etcd: { 'etcd-default': { version: undefined } },
  nats: { 'nats-default': { version: undefined } },
};

describe('current versions', { concurrency: 3 }, () => {
  for (const [of, lifecycle] of chosenLifecycles())
    for (const [name, spec] of Object.entries(current[of] ?? {}))
      smokeTest(seen, name, { ...lifecycle, spec: { ...lifecycle.spec, ...spec } });
});
