import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { describe } from 'node:test';
import { textOf, textsOf } from '../../libs/engines/cassandra/client/session.ts';
import { killWorkers } from './kill-workers.ts';
import { cassandraLifecycle, queryRunnerOf } from './lifecycles/cassandra.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { runningCluster } from './lifecycles/running-cluster.ts';
import { namesOf } from './look.ts';
import { conditionOf, openStage } from './stage.ts';

/**
 * Cassandra operations that take hours in production and that the lifecycle test does not cover. They are throttled
 * here, and all workers are killed midway.
 */

const seen = await openStage({ killsServices: true });
const { stage, watched } = seen;

describe('a ring scales from three members to five, and back', () => {
  const cluster = runningCluster(seen, 'ring', cassandraLifecycle);
  const { patch, settles, pods, until, resource, servesAll } = cluster;
  const ask = queryRunnerOf(cluster);
  const [mebibytes, rows] = [64, 1024];
  const value = randomBytes((0.75 * mebibytes * 2 ** 20) / rows).toString('base64');
  const copies = (count: number) => `replication = {'class': 'NetworkTopologyStrategy', 'dc1': ${count}}`;

  const nodetool = (member: string, ...words: string[]) =>
    stage.kubectl('exec', member, '--', 'nodetool', ...words);
  /** In megabits a second; 0 is no limit. */
  const limitStreams = (member: string, limit: 0 | 1) => nodetool(member, 'setstreamthroughput', `${limit}`);
  const mebibytesOf = async (member: string) => {
    const where = "keyspace_name = 'bulk' AND table_name = 'rows'";
    const [[size] = []] = await ask(member, `SELECT mebibytes FROM system_views.disk_usage WHERE ${where}`);
    return Number(size?.readBigInt64BE());
  };
  const tokensOf = async (member: string) =>
    textsOf((await ask(member, 'SELECT tokens FROM system.local'))[0]?.[0]).sort();

  /** With consistency ONE a member reads its own replica if it has one, so this finds a row that only one replica lacks. */
  async function assertEachHasAllRows(): Promise<void> {
    const missing: string[] = [];
    for (const member of pods().map(({ metadata }) => metadata.name))
      for (let first = 0; first < rows; first += 64) {
        const keys = Array.from({ length: 64 }, (_, index) => first + index);
        const answer = await ask(member, `SELECT key, value FROM bulk.rows WHERE key IN (${keys.join()})`);
        const found = answer.filter(([, its]) => textOf(its) === value).map(([key]) => key?.readInt32BE());
        missing.push(...keys.filter((key) => !found.includes(key)).map((key) => `${member}: ${key}`));
      }
    assert.deepEqual(missing, []);
  }

  /** Waits until the condition reports progress, then kills all workers. */
  async function isInterrupted(type: string, progress: RegExp): Promise<string> {
    const reported = () => conditionOf(resource(), type)?.message ?? '';
    await until(`${type} says ${progress}`, () => progress.test(reported()));
    const words = reported();
    // On a real Kubernetes, other tests share the workers.
    if (stage.bench.kubernetes === 'sandbox') await killWorkers();
    return words;
  }

  /** The commands sent to pods, in order. An empty command ends the previous one. */
  const commands = (from: number) =>
    watched
      .decisions('ring')
      .slice(from)
      .flatMap(({ plan }) => plan?.steps ?? [])
      .filter(({ step }) => step === 'command')
      .map(
        ({ subject, args }) => `${subject} ${(args as { command: string }).command.split(' ')[0] || 'ends'}`,
      )
      .filter((each, index, all) => each !== all[index - 1]);
  const inTurn = (what: string, numbers: number[]) =>
    numbers.flatMap((number) => [`ring-${number} ${what}`, `ring-${number} ends`]);
  const passes = () => watched.decisions('ring').length;

  const tell = sequentialPhases();

  tell('three members have a keyspace whose new replicas are still empty', async () => {
    for (const object of cassandraLifecycle.needs ?? []) await stage.apply(object);
    // Streaming entire SSTables would bypass the limit.
    await cluster.apply({ ...cassandraLifecycle.spec, config: { stream_entire_sstables: false } });
    await settles(3);
    await ask('ring-1', `CREATE KEYSPACE IF NOT EXISTS bulk WITH ${copies(1)}`);
    await ask('ring-1', 'CREATE TABLE IF NOT EXISTS bulk.rows (key int PRIMARY KEY, value text)');
    const insert = (key: number) => `INSERT INTO bulk.rows (key, value) VALUES (${key}, '${value}')`;
    await ask('ring-1', ...Array.from({ length: rows }, (_, key) => insert(key)));
    await ask('ring-1', `ALTER KEYSPACE bulk WITH ${copies(3)}`);
    await servesAll();
  });

  tell('members are repaired one after another, and then each has all rows', async (t) => {
    const from = passes();
    await limitStreams('ring-1', 1);
    await patch({ repairEvery: '1m' });
    t.diagnostic(await isInterrupted('Repaired', /^ring-1: .* and [1-9]\d*% of keyspace bulk/));
    await limitStreams('ring-1', 0);
    await until('all three have had their turn', () => commands(from).includes('ring-3 ends'));
    await patch({ repairEvery: 0 });
    await settles(3);
    assert.deepEqual(commands(from).slice(0, 6), inTurn('repair', [1, 2, 3]));
    await assertEachHasAllRows();
    await servesAll();
  });

  tell('two members join one at a time, and then the older ones run cleanup', async (t) => {
    const from = passes();
    // The first of them is in its rack.
    await limitStreams('ring-1', 1);
    await patch({ members: 5 });
    t.diagnostic(
      await isInterrupted('Scaling', /^ring-4: streaming data to join the ring: [1-9]\d*% of \d+ MiB/),
    );
    assert.equal(pods().length, 4, namesOf(pods()));
    await nodetool('ring-1', 'setcompactionthroughput', '1');
    await limitStreams('ring-1', 0);
    await until('the fifth has a pod', () => pods().length === 5);
    assert.ok(watched.hasServed(cluster.pod('ring-4')), 'the fourth has joined by then');
    t.diagnostic(
      await isInterrupted(
        'Scaling',
        /^ring-1: running nodetool cleanup, .*1 of 4; \d+% of an SSTable of bulk\.rows/,
      ),
    );
    await nodetool('ring-1', 'setcompactionthroughput', '0');
    await settles(5);
    assert.deepEqual(commands(from), inTurn('cleanup', [1, 2, 3, 4]));
    for (const member of ['ring-1', 'ring-2'])
      await until(`${member} has less`, async () => (await mebibytesOf(member)) < 0.8 * mebibytes);
    await assertEachHasAllRows();
    await servesAll();
  });

  tell('the replacement of a lost member has its tokens', async (t) => {
    const tokens = await tokensOf('ring-3');
    assert.equal(tokens.length, 16);
    await limitStreams('ring-1', 1);
    await cluster.loses('pvc/ring-3', 'pod/ring-3');
    t.diagnostic(
      await isInterrupted(
        'Scaling',
        /^ring-6: streaming data to replace a lost member: [1-9]\d*% of \d+ MiB/,
      ),
    );
    await limitStreams('ring-1', 0);
    await settles(5);
    assert.deepEqual(await tokensOf('ring-6'), tokens);
    await assertEachHasAllRows();
    await servesAll();
  });

  tell('two members are decommissioned one at a time', async (t) => {
    const from = passes();
    await limitStreams('ring-5', 1);
    await patch({ members: 3 });
    t.diagnostic(await isInterrupted('Scaling', /^ring-5: decommissioning: [1-9]\d*% of \d+ MiB/));
    assert.deepEqual([pods().length, commands(from)], [5, ['ring-5 decommission']]);
    await limitStreams('ring-5', 0);
    await settles(3);
    assert.deepEqual(commands(from), ['ring-5 decommission', 'ring-4 decommission']);
    assert.equal((await ask('ring-1', 'SELECT peer FROM system.peers_v2')).length, 2);
    await assertEachHasAllRows();
    await cluster.finish();
  });
});
