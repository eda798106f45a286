import { anyProgram } from '../../members/simulator/any-program.ts';
import { type Likeness, type SimulatedNode, simulatedNode } from '../../members/simulator/node.ts';
import { storyWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { engine as app } from '../app/index.ts';
import { engine as cassandra } from '../cassandra/index.ts';
import { cassandraLikeness } from '../cassandra/simulator/simulator.ts';
import { engine as etcd } from '../etcd/index.ts';
import { etcdLikeness } from '../etcd/simulator/simulator.ts';
import { engine as kafka } from '../kafka/index.ts';
import { kafkaLikeness } from '../kafka/simulator/simulator.ts';
import { engine as mongodb } from '../mongodb/index.ts';
import { mongodbLikeness } from '../mongodb/simulator/simulator.ts';
import { engine as mysql } from '../mysql/index.ts';
import { mysqlLikeness } from '../mysql/simulator/simulator.ts';
import { engine as nats } from '../nats/index.ts';
import { natsLikeness } from '../nats/simulator/simulator.ts';
import { engine as postgres } from '../postgres/index.ts';
import { postgresLikeness } from '../postgres/simulator/simulator.ts';
import { engine as redis } from '../redis/index.ts';
import { groupLikeness } from '../redis/primary/simulator.ts';
import { redisLikeness } from '../redis/simulator/simulator.ts';
import { engine as zookeeper } from '../zookeeper/index.ts';
import { zookeeperLikeness } from '../zookeeper/simulator/simulator.ts';

/** A cluster of each engine in the simulator, for tests of what must be true of all. */

type Recipe = (node: () => SimulatedNode) => [engine: unknown, likeness: Likeness, spec: object];

const joined = <Some extends Likeness & { connect: unknown }>(
  by: (connect: Some['connect']) => unknown,
  likeness: Some,
  spec: object = {},
): ReturnType<Recipe> => [by(likeness.connect), likeness, spec];

const recipes = {
  etcd: () => joined(etcd.connectedTo, etcdLikeness(), { size: 3, pod: { persistentVolumeClaimSpec: {} } }),
  mysql: () => joined(mysql.connectedTo, mysqlLikeness()),
  postgres: () => joined(postgres.connectedTo, postgresLikeness()),
  redis: (node) => joined((connect) => redis.connectedTo(connect, () => node().nowMs()), redisLikeness()),
  'redis with one shard': (node) =>
    joined((connect) => redis.connectedTo(connect, () => node().nowMs()), groupLikeness(), {
      shards: 1,
      replicas: 2,
    }),
  zookeeper: (node) =>
    joined(
      zookeeper.connectedTo,
      zookeeperLikeness(() => node().disks()),
    ),
  kafka: (node) =>
    joined(
      kafka.connectedTo,
      kafkaLikeness(() => node().disks()),
    ),
  mongodb: (node) =>
    joined(
      mongodb.connectedTo,
      mongodbLikeness(() => node().disks()),
    ),
  cassandra: () => joined(cassandra.connectedTo, cassandraLikeness()),
  nats: () => joined(nats.connectedTo, anyProgram(natsLikeness)),
  app: () => [app, anyProgram(), { image: 'nginx:1', members: 3, storage: { size: '1Gi', path: '/data' } }],
} satisfies Record<string, Recipe>;

export type Simulated = keyof typeof recipes;

export const allSimulated = Object.keys(recipes) as Simulated[];

export type SimulatedCluster = ReturnType<typeof storyWith> & { likeness: Likeness };

/** The resource is applied, and no reconcile has run yet. */
export function simulated(name: Simulated, more: object = {}): SimulatedCluster {
  const [engine, likeness, spec] = (recipes[name] as Recipe)(() => node);
  const node: SimulatedNode = simulatedNode((engine as Engine).name, likeness);
  return { ...storyWith(engine as Engine, node, { ...spec, ...more }), likeness };
}
