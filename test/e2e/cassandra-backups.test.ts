import assert from 'node:assert/strict';
import { describe } from 'node:test';
import { type Value, valuesIn } from '../../libs/engines/cassandra/client/session.ts';
import { type KubeObject, labels } from '../../libs/kube/object.ts';
import { killWorkers } from './kill-workers.ts';
import { cassandraLifecycle, queryRunnerOf } from './lifecycles/cassandra.ts';
import { sequentialPhases } from './lifecycles/lifecycle.ts';
import { watchedCluster } from './lifecycles/running-cluster.ts';
import { createSharedPvc } from './shared-pvc.ts';
import { conditionOf, openStage } from './stage.ts';

/** Snapshot files are loaded into recreated tables, so every schema feature must be recreated exactly. */

const seen = await openStage({ killsServices: true });
const { stage } = seen;

/** A TTL or a list of TTLs, in units of 10,000 seconds, because time passes between two reads. */
function ttlsIn(value: Value): unknown {
  if (!value) return null;
  if (value.length === 4) return Math.round(value.readInt32BE() / 10_000);
  return valuesIn(value.subarray(4), value.readInt32BE()).map(ttlsIn);
}

const phaseOf = (pod: KubeObject | undefined) => (pod?.['status'] as { phase?: string } | undefined)?.phase;

describe('a backup of all kinds of data', () => {
  const [cluster, again] = [
    watchedCluster(seen, 'kept', cassandraLifecycle),
    watchedCluster(seen, 'again', cassandraLifecycle),
  ];
  const ask = (...statements: string[]) => queryRunnerOf(cluster)('kept-1', ...statements);
  const nodetool = (command: string) => stage.kubectl('exec', 'kept-1', '--', 'nodetool', command);
  const own = (kind: string, name: string, spec: object) =>
    stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name }, spec });
  const backUp = (name: string) =>
    own('Backup', name, { cluster: { kind: 'Cassandra', name: 'kept' }, to: { claim: { name: 'backups' } } });
  const isComplete = (plural: string) =>
    cluster.until(`the one of ${plural} is complete`, async () => {
      const complete = conditionOf(await stage.get(`${plural}.quorate.io`, 'kept'), 'Complete');
      return complete?.status === 'True';
    });
  const [first, second] = ['WHERE id = 1 AND line = 1', 'WHERE id = 1 AND line = 2'];
  const written = [
    "CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
    'CREATE TYPE IF NOT EXISTS shop.person (name text, age int, town text)',
    `CREATE TABLE IF NOT EXISTS shop.orders (id int, line int, what text, "Price" decimal, owner person, note text STATIC,
      steps list<text>, tags set<text>, sizes map<text, frozen<list<int>>>, pair tuple<int, text>, PRIMARY KEY (id, line))`,
    'CREATE INDEX IF NOT EXISTS ON shop.orders (what)',
    `CREATE INDEX IF NOT EXISTS ON shop.orders ("Price") USING 'sai'`,
    'CREATE TABLE IF NOT EXISTS shop.visits (id int, day int, seen counter, bought counter, total counter STATIC, PRIMARY KEY (id, day))',
    'CREATE TABLE IF NOT EXISTS shop.carts (id int PRIMARY KEY, what text) WITH default_time_to_live = 50000',
    `INSERT INTO shop.orders (id, line, what, "Price", owner, note, steps, tags, sizes, pair)
      VALUES (1, 1, 'a book', 9.50, {name: 'Ann'}, 'shared', ['b', 'a'], {'x', 'y'}, {'s': [1, 2]}, (1, null)) USING TIMESTAMP 1000`,
    `UPDATE shop.orders USING TIMESTAMP 2000 AND TTL 90000 SET owner.town = 'Ulm', steps = ['first'] + steps, tags = tags + {'z'} ${first}`,
    `UPDATE shop.orders USING TIMESTAMP 3000 SET steps = steps + ['b'], tags = tags - {'x'}, sizes['m'] = [] ${first}`,
    "INSERT INTO shop.orders (id, line, what) VALUES (1, 2, 'deleted')",
    `DELETE FROM shop.orders ${second}`,
    "INSERT INTO shop.orders (id, line, what) VALUES (1, 3, '')",
    'INSERT INTO shop.orders (id, line) VALUES (2, 1)',
    "INSERT INTO shop.orders (id, note) VALUES (3, 'no rows')",
    'UPDATE shop.visits SET seen = seen + 5, total = total + 7 WHERE id = 1 AND day = 1',
    'UPDATE shop.visits SET seen = seen - 2, bought = bought + 0 WHERE id = 1 AND day = 2',
    "INSERT INTO shop.carts (id, what) VALUES (1, 'ends')",
    "INSERT INTO shop.carts (id, what) VALUES (2, 'stays') USING TTL 0",
    'GRANT SELECT ON shop.orders TO app',
    'CREATE TABLE IF NOT EXISTS shop."Notes" (id int PRIMARY KEY, gone text, again text, near vector<float, 2>) WITH comment = \'a; b\'',
    `INSERT INTO shop."Notes" (id, gone, again, near) VALUES (1, 'dropped', 'dropped', [1, 2])`,
    'CREATE TABLE IF NOT EXISTS shop.people (id int PRIMARY KEY, town text)',
    `CREATE MATERIALIZED VIEW IF NOT EXISTS shop.towns AS SELECT * FROM shop.people
      WHERE id IS NOT NULL AND town IS NOT NULL PRIMARY KEY (town, id)`,
    "INSERT INTO shop.people (id, town) VALUES (1, 'Ulm')",
    'CREATE TABLE IF NOT EXISTS shop.unused (id int PRIMARY KEY)',
  ];
  /** Older SSTables still hold the dropped values. */
  const dropped = ['DROP IF EXISTS (gone, again)', 'ADD IF NOT EXISTS again text'].map(
    (how) => `ALTER TABLE shop."Notes" ${how}`,
  );
  const ages = ['what', 'owner', 'note', 'steps', 'tags', 'sizes'].map((name) => `WRITETIME(${name})`);
  const read = [
    ...['orders', 'visits', 'carts', '"Notes"', 'towns'].map((table) => `* FROM shop.${table}`),
    `${ages.join()} FROM shop.orders`,
    `TTL(owner), TTL(steps), TTL(tags) FROM shop.orders ${first}`,
    'TTL(what) FROM shop.carts',
    "gc_grace_seconds FROM system_schema.tables WHERE keyspace_name = 'shop'",
    "id FROM shop.orders WHERE what = 'a book'",
    'id FROM shop.orders WHERE "Price" > 9',
    "permissions FROM system_auth.role_permissions WHERE role = 'app' AND resource = 'data/shop/orders'",
  ];
  async function contentOf(of: typeof cluster, member: string) {
    const content: Record<string, unknown> = {};
    for (const each of read) {
      const rows = await queryRunnerOf(of)(member, `SELECT ${each}`);
      assert.notEqual(rows.length, 0, each);
      content[each] = each.startsWith('TTL') ? rows.flat().map(ttlsIn) : rows;
    }
    return content;
  }
  /** Checks that the running pod is not recreated when all workers are killed. */
  async function goesOnWithoutWorkers(pod: () => Promise<KubeObject | undefined>): Promise<void> {
    const { uid } = ((await cluster.until('its pod is there', pod)) as KubeObject).metadata;
    // On a real Kubernetes, other tests share the workers.
    if (stage.bench.kubernetes === 'sandbox') await killWorkers();
    await cluster.until('it has ended', async () => {
      const present = await pod();
      assert.equal(present?.metadata.uid ?? uid, uid);
      return !present || ['Succeeded', 'Failed'].includes(phaseOf(present) ?? '');
    });
  }
  /** The restore pod is lost at the last moment, so its replacement finds everything already created. */
  async function isLoadedTwice(): Promise<void> {
    const loader = async () => (await stage.list('pods', `${labels.engine}=load`))[0];
    await again.until('a pod brings the backup in', loader);
    await again.patch({ paused: true });
    const phase = async () => phaseOf(await loader());
    await again.until('it has ended', async () => ['Succeeded', 'Failed'].includes((await phase()) ?? ''));
    const name = (await loader())?.metadata.name ?? '';
    assert.equal(await phase(), 'Succeeded', await stage.kubectl('logs', name));
    await stage.kubectl('delete', 'pod', name);
    await again.patch({ paused: false });
    const describe = () => conditionOf(again.resource(), 'Available')?.message ?? '';
    await again.until('it tells how far it is', () => /: [1-9]\d?% of [\d.]+ .iB sent$/.test(describe()));
    await goesOnWithoutWorkers(loader);
  }
  const tell = sequentialPhases();

  tell(
    'a restore into a larger ring keeps values and their age, with TLS, killed workers and a retry',
    async () => {
      await cluster.apply({
        members: 1,
        storage: { size: '1Gi' },
        tls: {},
        config: { materialized_views_enabled: true },
      });
      await createSharedPvc(stage, 'backups');
      await cluster.settles(1);
      await ask(...written);
      await nodetool('flush');
      await ask(...dropped);
      await backUp('kept');
      await goesOnWithoutWorkers(async () => (await stage.list('pods', `${labels.engine}=backup`))[0]);
      await isComplete('backups');
      assert.doesNotMatch(await nodetool('listsnapshots'), /quorate-/);
      await own('Restore', 'kept', { backup: 'kept', cluster: { name: 'again', spec: { members: 2 } } });
      await isLoadedTwice();
      await isComplete('restores');
      await again.settles(2);
      const content = await contentOf(again, again.pods().at(-1)?.metadata.name ?? '');
      assert.deepEqual(content, await contentOf(cluster, 'kept-1'));
      await stage.kubectl('delete', 'cassandra', 'again', '--wait=false');
    },
  );

  tell('a table that could not be restored is refused', async () => {
    await ask(
      'CREATE TABLE IF NOT EXISTS shop.old (a int, b int, c int, PRIMARY KEY (a, b)) WITH COMPACT STORAGE',
    );
    await backUp('refused');
    await cluster.until('it says why', async () =>
      JSON.stringify(await stage.get('backups.quorate.io', 'refused')).includes(
        'shop.old has compact storage',
      ),
    );
  });
});
