import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { appLife } from './app.ts';
import { cassandraLife } from './cassandra.ts';
import { etcdLife } from './etcd.ts';
import { kafkaLife } from './kafka.ts';
import type { Life } from './life.ts';
import { mongodbLife } from './mongodb.ts';
import { mysqlLife } from './mysql.ts';
import { natsLife } from './nats.ts';
import { postgresLife } from './postgres.ts';
import { redisLife } from './redis.ts';
import { redisPrimaryLife } from './redis-primary.ts';
import { zookeeperLife } from './zookeeper.ts';

/** By the name of the cluster. The longest come first, so that none is left to run alone at the end. */
export const allLives: Record<string, Life> = {
  cassandra: cassandraLife,
  kafka: kafkaLife,
  mysql: mysqlLife,
  zookeeper: zookeeperLife,
  mongodb: mongodbLife,
  redis: redisLife,
  postgres: postgresLife,
  etcd: etcdLife,
  session: redisPrimaryLife,
  nats: natsLife,
  app: appLife,
};

/** All, or those of the engines and clusters in `LIFE`, e.g. `LIFE=nats,redis`. */
export function chosenLives(named = process.env['LIFE']?.split(',')): [string, Life][] {
  const lives = Object.entries(allLives);
  const unknown = named?.filter((name) => !(name in allLives)) ?? [];
  if (unknown.length > 0) throw new Error(`LIFE names no engine: ${unknown.join(', ')}`);
  return lives.filter(
    ([name, { engine }]) => named?.some((each) => each === name || each === engine) ?? true,
  );
}

/** The same lifecycle on the version whose image the CI gate has. */
export const inGate = (life: Life): Life => ({
  ...life,
  spec: mergePatch(life.spec, life.inGate ?? life.upgrade.spec) as object,
});
