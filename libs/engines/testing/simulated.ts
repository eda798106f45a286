import { labels, resourceTypes } from '../../kube/object.ts';
import { anyProgram } from '../../members/simulator/any-program.ts';
import { type SimulatedNode, type Simulator, simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import { unrecorded } from '../../reconciler/attempts.ts';
import type { Engine } from '../../reconciler/contract.ts';
import type { Decision } from '../../reconciler/decision.ts';
import { runReconcile } from '../../reconciler/reconcile.ts';
import { everything } from '../../reconciler/scope.ts';
import { engine as app } from '../app/index.ts';
import { engine as cassandra } from '../cassandra/index.ts';
import { cassandraSimulator } from '../cassandra/simulator/simulator.ts';
import { engine as etcd } from '../etcd/index.ts';
import { etcdSimulator } from '../etcd/simulator/simulator.ts';
import { engine as kafka } from '../kafka/index.ts';
import { kafkaSimulator } from '../kafka/simulator/simulator.ts';
import { engine as mongodb } from '../mongodb/index.ts';
import { mongodbSimulator } from '../mongodb/simulator/simulator.ts';
import { engine as mysql } from '../mysql/index.ts';
import { mysqlSimulator } from '../mysql/simulator/simulator.ts';
import { engine as nats } from '../nats/index.ts';
import { natsSimulator } from '../nats/simulator/simulator.ts';
import { engine as postgres } from '../postgres/index.ts';
import { postgresSimulator } from '../postgres/simulator/simulator.ts';
import { engine as redis } from '../redis/index.ts';
import { groupSimulator } from '../redis/primary/simulator.ts';
import { redisSimulator } from '../redis/simulator/simulator.ts';
import { engine as zookeeper } from '../zookeeper/index.ts';
import { zookeeperSimulator } from '../zookeeper/simulator/simulator.ts';

/** A cluster of each engine in the simulator, for tests of what must be true of all. */

type Recipe = (node: () => SimulatedNode) => [engine: unknown, simulator: Simulator, spec: object];

const joined = <Some extends Simulator & { connect: unknown }>(
  by: (connect: Some['connect']) => unknown,
  simulator: Some,
  spec: object = {},
): ReturnType<Recipe> => [by(simulator.connect), simulator, spec];

const recipes = {
  etcd: () => joined(etcd.connectedTo, etcdSimulator(), { size: 3, pod: { persistentVolumeClaimSpec: {} } }),
  mysql: () => joined(mysql.connectedTo, mysqlSimulator()),
  postgres(node) {
    const pods = () => node().kube.kept(resourceTypes.pod);
    const podOf = (name: string) => pods().find(({ metadata }) => metadata.name === name);
    const found = () =>
      pods().find(({ metadata }) => metadata.labels?.[labels.role] === 'primary')?.metadata.name;
    return joined(postgres.connectedTo, postgresSimulator({ podOf, found }));
  },
  redis: (node) => joined((connect) => redis.connectedTo(connect, () => node().nowMs()), redisSimulator()),
  'redis with one shard': (node) =>
    joined((connect) => redis.connectedTo(connect, () => node().nowMs()), groupSimulator(), {
      shards: 1,
      replicas: 2,
    }),
  zookeeper: (node) =>
    joined(
      zookeeper.connectedTo,
      zookeeperSimulator(() => node().disks()),
    ),
  kafka: (node) =>
    joined(
      kafka.connectedTo,
      kafkaSimulator(() => node().disks()),
    ),
  mongodb: (node) =>
    joined(
      mongodb.connectedTo,
      mongodbSimulator(() => node().disks()),
    ),
  cassandra: () => joined(cassandra.connectedTo, cassandraSimulator()),
  nats: () => joined(nats.connectedTo, anyProgram(natsSimulator)),
  app: () => [app, anyProgram(), { image: 'nginx:1', members: 3, storage: { size: '1Gi', path: '/data' } }],
} satisfies Record<string, Recipe>;

export type Simulated = keyof typeof recipes;

export const allSimulated = Object.keys(recipes) as Simulated[];

export type SimulatedCluster = ReturnType<typeof scenarioWith> & { simulator: Simulator };

/** The resource is applied, and no reconcile has run yet. */
export function simulated(name: Simulated, more: object = {}): SimulatedCluster {
  const [engine, simulator, spec] = (recipes[name] as Recipe)(() => node);
  const node: SimulatedNode = simulatedNode((engine as Engine).name, simulator);
  return { ...scenarioWith(engine as Engine, node, { ...spec, ...more }), simulator };
}

/** One whole reconcile of a worker, a tick later. */
export function reconcileOnce(
  engine: Engine,
  { kube, tick, nowMs }: SimulatedNode,
  attempt = unrecorded,
): Promise<Decision> {
  const key = { engine: engine.name, namespace: 'default', name: 'example' };
  const names = { id: 'pass', traceId: 'trace', worker: 'test', wokenBy: [], digestKey: 'a key' };
  const { signal } = new AbortController();
  tick();
  return runReconcile({ engine, kube, key, scope: everything, now: nowMs, signal, attempt, ...names });
}
