import { describe } from 'node:test';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { app } from './settings/app.ts';
import { etcd, jvm, mysql } from './settings/logs.ts';
import { mongodb } from './settings/mongodb.ts';
import { nats } from './settings/nats.ts';
import { postgres } from './settings/postgres.ts';
import { redis, session } from './settings/redis.ts';
import type { Scenario } from './settings/scenario.ts';
import { openStage } from './stage.ts';

/** Settings, probes and log formats on real servers. `LIFE=nats,redis` chooses scenarios. */

const scenarios: Record<string, Scenario> = {
  ...{ redis, session, postgres, nats, mongodb, app, etcd, mysql },
  ...{ zookeeper: jvm('zookeeper'), kafka: jvm('kafka'), cassandra: jvm('cassandra') },
};

const seen = await openStage();

for (const name of process.env['LIFE']?.split(',') ?? Object.keys(scenarios))
  describe(name, { concurrency: 1 }, () => scenarios[name]?.(seen, sequentialPhases()));
