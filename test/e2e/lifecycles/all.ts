import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { appLifecycle } from './app.ts';
import { cassandraLifecycle } from './cassandra.ts';
import { etcdLifecycle } from './etcd.ts';
import { kafkaLifecycle } from './kafka.ts';
import type { Lifecycle } from './lifecycle.ts';
import { mongodbLifecycle } from './mongodb.ts';
import { mysqlLifecycle } from './mysql.ts';
import { natsLifecycle } from './nats.ts';
import { postgresLifecycle } from './postgres.ts';
import { redisLifecycle } from './redis.ts';
import { redisPrimaryLifecycle } from './redis-primary.ts';
import { zookeeperLifecycle } from './zookeeper.ts';

/** By the name of the cluster. The longest come first, so that none is left to run alone at the end. */
export const allLifecycles: Record<string, Lifecycle> = {
  cassandra: cassandraLifecycle,
  kafka: kafkaLifecycle,
  mysql: mysqlLifecycle,
  zookeeper: zookeeperLifecycle,
  mongodb: mongodbLifecycle,
  redis: redisLifecycle,
  postgres: postgresLifecycle,
  etcd: etcdLifecycle,
  session: redisPrimaryLifecycle,
  nats: natsLifecycle,
  app: appLifecycle,
};

/** All, or those of the engines and clusters in `LIFE`, e.g. `LIFE=nats,redis`. */
export function chosenLifecycles(named = process.env['LIFE']?.split(',')): [string, Lifecycle][] {
  const lives = Object.entries(allLifecycles);
  const unknown = named?.filter((name) => !(name in allLifecycles)) ?? [];
  if (unknown.length > 0) throw new Error(`LIFE names no engine: ${unknown.join(', ')}`);
  return lives.filter(
    ([name, { engine }]) => named?.some((each) => each === name || each === engine) ?? true,
  );
}

/** The same lifecycle on the version whose image the CI gate has. */
export const inGate = (lifecycle: Lifecycle): Lifecycle => ({
  ...lifecycle,
  spec: mergePatch(lifecycle.spec, lifecycle.inGate ?? lifecycle.upgrade.spec) as object,
});
