import { type Simulated, simulated } from '../../../libs/engines/testing/simulated.ts';
import type { Dimension } from './dimension.ts';
import { reconcileOnce } from './reconcile.ts';

/** The most members that each CRD allows. */

const members = (
  name: Simulated,
  title: string,
  [least, size]: [number, number],
  specOf = (count: number): object => ({ members: count }),
): Dimension => ({
  name: `${title} members`,
  size,
  least,
  on: 'simulator',
  async prepare(count) {
    const { engine, node, settle, nowMs } = simulated(name, specOf(count));
    await settle();
    const key = { engine: engine.name, namespace: 'default', name: 'example' };
    const reconcile = async () =>
      JSON.stringify(await reconcileOnce({ engine, kube: node.kube, key, now: nowMs })).length;
    for (let warm = 0; warm < 3; warm++) await reconcile();
    return { reconcile };
  },
});

export const memberDimensions: Dimension[] = [
  members('nats', 'NATS', [3, 5]),
  members('etcd', 'etcd', [3, 7], (size) => ({ size })),
  members('zookeeper', 'ZooKeeper', [3, 7]),
  members('postgres', 'PostgreSQL', [3, 9]),
  members('mysql', 'MySQL', [3, 9]),
  members('mongodb', 'MongoDB', [5, 50]),
  members('kafka', 'Kafka', [5, 50]),
  members('cassandra', 'Cassandra', [5, 50]),
  members('app', 'App', [100, 1000]),
  members('redis', 'Redis', [30, 300], (count) => ({ shards: count / 3, replicas: 2 })),
];
