import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { partitionsFor, startLargeBroker } from '../../../libs/engines/kafka/testing/large-broker.ts';
import { labels } from '../../../libs/kube/object.ts';
import { sandboxNode } from '../../e2e/bench/node.ts';
import { connectServer, postgresLifecycle as postgres } from '../../e2e/lifecycles/postgres.ts';
import { addressesOf } from '../../e2e/lifecycles/running-cluster.ts';
import { toy, toyType } from '../../pipeline/engine/resource.ts';
import { type Cluster, install, namespace } from '../installation.ts';
import { createClusters } from '../load/clusters.ts';
import { summary } from '../report.ts';

const [primaries, others, partitions] = [20, 1000, 50_000];

/** PostgreSQL's failover alone, beside a large Kafka and many other clusters, and with many primaries at once. */
export async function measureCrowd(rounds: number, log: (line: string) => void): Promise<void> {
  await using opened = new AsyncDisposableStack();
  const broker = opened.use(await startLargeBroker(partitionsFor(partitions)));
  const members = opened.use(createServer((_, response) => response.end('well')));
  await once(members.listen(0, '127.0.0.1'), 'listening');
  const membersUrl = `http://127.0.0.1:${(members.address() as AddressInfo).port}`;
  const settings = { QUORATE_ENGINES: import.meta.resolve('./engine.ts'), BROKER_PORT: String(broker.port) };
  const { kube, create } = await install(opened, [postgres], settings);
  const clusters: Cluster[] = [];
  let aloneMs: number | undefined;
  async function measure(title: string, count: number, times: number): Promise<void> {
    while (clusters.length < count)
      clusters.push(await create(`db${clusters.length}`, postgres, { members: 2 }));
    const pausesMs: number[] = [];
    for (let round = 0; round < times; round++) pausesMs.push(...(await failOver(clusters)));
    const [least = 0, median = 0, most = 0] = summary(pausesMs);
    aloneMs ??= median;
    log(
      `${title}: ${[least, median, most].map((ms) => (ms / 1000).toFixed(1)).join(' / ')} s, ${(median / aloneMs).toFixed(2)} x`,
    );
  }
  log('pause of writes: minimum / median / maximum');
  await measure('alone', 1, rounds);
  await createClusters({ kube, membersUrl }, { first: 0, end: others }, () => undefined);
  await kube.create(toyType, toy(namespace, 'kafka', { memberUrl: membersUrl, lookAgainMs: 1000 }));
  await measure(`beside ${partitions} partitions and ${others} clusters`, 1, rounds);
  await measure(`the same, ${primaries} primaries at once`, primaries, 1);
}

/** A frozen primary answers nothing, as on a lost node. Returns how long each replica took to commit a write. */
async function failOver(clusters: Cluster[]): Promise<number[]> {
  await Promise.all(clusters.map(({ untilReady }) => untilReady()));
  // Until they are idle and only polled, and then at any phase of that poll.
  await sleep(13_000 + Math.random() * 2000);
  const pods = (await Promise.all(clusters.map((each) => each.pods()))).flat();
  const { primary = [], replica = [] } = Object.groupBy(
    pods,
    ({ metadata }) => metadata.labels?.[labels.role] ?? '',
  );
  if (replica.length !== clusters.length) throw new Error('not every cluster has its replica');
  await sandboxNode.signal(primary, 'SIGSTOP');
  const startMs = performance.now();
  const pauses = addressesOf(replica, postgres.port).map(async (address) => {
    await commitAt(address);
    return performance.now() - startMs;
  });
  const pausesMs = await Promise.all(pauses);
  await sandboxNode.signal(primary, 'SIGCONT');
  return pausesMs;
}

/** A session outlasts the promotion. */
async function commitAt(address: string): Promise<void> {
  const client = connectServer(address, { timeoutMs: 120_000 });
  const isReadOnly = (error: { code?: string }) => error.code === '25006' || Promise.reject(error);
  try {
    while (await client.put(String(Date.now()), '').then(() => false, isReadOnly)) await sleep(100);
  } finally {
    client.close();
  }
}
