import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { restrictedContainer, restrictedPod } from '../../../libs/members/objects/security.ts';
import { realBenchOf } from '../bench/bench.ts';
import { kafkaLifecycle, small } from '../lifecycles/kafka.ts';
import { postgresLifecycle } from '../lifecycles/postgres.ts';
import { watchedCluster } from '../lifecycles/running-cluster.ts';
import { conditionOf, enforceRestricted, openStage } from '../stage.ts';
import { type Team, teamOf } from '../team.ts';

/**
 * Teams with rights only in their own `restricted` namespaces share a PostgreSQL and a Kafka behind NetworkPolicies. Their
 * clients run in pods. `TOPICS=5000` sets the number of Topics.
 */

const seen = await openStage();
const { stage } = seen;
await enforceRestricted(stage);
const [shop, blog, stranger] = [
  await teamOf(stage, 'shop'),
  await teamOf(stage, 'blog'),
  await teamOf(stage, 'stranger'),
];
const topics = Number(process.env['TOPICS'] ?? 300);

const sharing = (limits: object) => ({
  tenants: [shop, blog].map(({ namespace, prefix }) => ({ namespace, prefix, maxUsers: 5, ...limits })),
  networkPolicy: {
    clients: [shop, blog].map(({ namespace }) => ({
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
    })),
  },
});

/** Starts a pod with the binding of this User. Returns what runs a script in it, with the binding's entries as `b`. */
async function clientOf(team: Team, user: string) {
  const container = {
    ...{ name: 'client', image: realBenchOf(stage).image, securityContext: restrictedContainer },
    command: ['node', '-e', 'setInterval(() => {}, 1e9)'],
    volumeMounts: [{ name: 'binding', mountPath: '/binding' }],
  };
  await team.feed({
    ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: user } },
    spec: {
      ...{
        terminationGracePeriodSeconds: 0,
        securityContext: restrictedPod(65_532),
        containers: [container],
      },
      volumes: [{ name: 'binding', secret: { secretName: `${user}-binding` } }],
    },
  });
  await team.kubectl('wait', '--for=condition=Ready', `pod/${user}`, '--timeout=110s');
  const start = `const b = new Proxy({}, { get: (_, key) => require('fs').readFileSync('/binding/' + key, 'utf8') });
    const words = (error) => [error.message, ...(error.errors ?? []).map(words)].join(' ');`;
  return async (script: string): Promise<string> => {
    const whole = `${start} (async () => { ${script} })().catch(words).then((it) => { console.log(it); process.exit(); })`;
    return (await team.kubectl('exec', user, '--', 'node', '-e', whole)).trim();
  };
}

describe('teams', { concurrency: 2 }, () => {
  test("each gets a database, and cannot read or claim another's", { timeout: 1_800_000 }, async (t) => {
    const cluster = watchedCluster(seen, 'pg', postgresLifecycle);
    t.after(cluster.remove);
    for (const needed of postgresLifecycle.needs ?? []) await stage.apply(needed);
    await cluster.apply({ ...postgresLifecycle.spec, members: 2, ...sharing({ maxDatabases: 5 }) });
    await cluster.settles(2);
    for (const team of [shop, blog]) {
      const { prefix } = team;
      await team.feed(team.manifest(cluster, 'Database', `${prefix}-data`, { owner: `${prefix}_api` }));
      await team.asks(cluster, 'User', `${prefix}-api`, {});
    }
    const [ofShop, ofBlog] = await Promise.all([clientOf(shop, 'shop-api'), clientOf(blog, 'blog-api')]);
    const sql = (text: string, database = 'b.database') =>
      `const client = new (require('pg').Client)({ host: b.host, user: b.username, password: b.password, database: ${database} });
      await client.connect(); return JSON.stringify([await client.query(${JSON.stringify(text)})].flat().at(-1).rows);`;
    assert.equal(await ofShop(sql('CREATE TABLE orders AS SELECT 1 AS id; TABLE orders')), '[{"id":1}]');
    assert.equal(await ofBlog(sql('SELECT current_database() AS name')), '[{"name":"blog_data"}]');
    assert.match(await ofBlog(sql('TABLE orders', '"shop_data"')), /permission denied for database/);

    await shop.kubectl('delete', 'database', 'shop-data');
    await blog.asks(
      cluster,
      'Database',
      'shop-data',
      { owner: 'blog_api', deletionPolicy: 'Delete' },
      'NotAllowed',
    );
    await blog.asks(cluster, 'User', 'shop-api', {}, 'NotAllowed');
    await blog.asks(
      cluster,
      'User',
      'blog-api',
      { grants: [{ database: 'shop_data', access: 'read' }] },
      'NotAllowed',
    );
    await blog.kubectl('delete', 'database', 'shop-data');
    assert.match(await ofBlog(sql('TABLE orders', '"shop_data"')), /permission denied for database/);
    await assert.rejects(
      blog.kubectl('get', 'secret', 'shop-api-binding', '-n', shop.namespace),
      /Forbidden/,
    );
    await assert.rejects(blog.kubectl('get', 'secret', 'pg-app', '-n', stage.namespace), /Forbidden/);

    await stranger.feed(stranger.manifest(cluster, 'User', 'stranger-api', {}));
    await cluster.loses(`pod/${cluster.leader()}`);
    await cluster.settles(2);
    await cluster.until(
      'the row is read',
      async () => (await ofShop(sql('TABLE orders', '"shop_data"'))) === '[{"id":1}]',
    );
    assert.match(
      conditionOf(await stranger.get('user', 'stranger-api'), 'Ready')?.message ?? '',
      /spec.tenants must list/,
    );
    assert.equal(await stranger.kubectl('get', 'secrets', '-o', 'name'), '');
  });

  test("each gets topics and a quota, and cannot read or claim another's", {
    timeout: 1_800_000,
  }, async (t) => {
    const cluster = watchedCluster(seen, 'kafka', kafkaLifecycle);
    t.after(cluster.remove);
    const heap = { name: 'JAVA_TOOL_OPTIONS', value: '-Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1' };
    const own = { members: 3, tls: {}, users: [], pod: { env: [heap] } };
    await cluster.apply({ ...small, ...own, ...sharing({ maxTopics: 10_000 }) });
    await cluster.settles(3);
    const orders = { partitions: 2, replicationFactor: 1, config: { 'retention.ms': 3_600_000 } };
    await shop.asks(cluster, 'Topic', 'shop.orders', orders);
    const quotas = { producer_byte_rate: 100_000 };
    await shop.asks(cluster, 'User', 'shop-app', { reads: ['shop.*'], writes: ['shop.*'], quotas });
    await blog.asks(cluster, 'User', 'blog-app', { reads: ['blog.*', 'shop.*'] }, 'NotAllowed');
    await blog.asks(cluster, 'Topic', 'shop.orders', { deletionPolicy: 'Delete' }, 'NotAllowed');
    const bad = await blog.asks(
      cluster,
      'Topic',
      'blog.bad',
      { config: { 'retention.ms': 'long' } },
      'ChangeFailed',
    );
    assert.match(bad, /retention.ms/);
    const [ofShop, ofBlog] = await Promise.all([clientOf(shop, 'shop-app'), clientOf(blog, 'blog-app')]);
    const client = (
      kind: string,
    ) => `const kafka = await import('@platformatic/kafka'); const topics = ['shop.orders'];
      const client = new kafka.${kind}({ clientId: 'test', groupId: b.username + Date.now(), bootstrapBrokers: [b['bootstrap-servers']],
        tls: { ca: b['ca.crt'] }, sasl: { mechanism: 'SCRAM-SHA-512', username: b.username, password: b.password } });`;
    const write = (
      bytes: number,
    ) => `${client('Producer')} const [key, value] = [Buffer.from('k'), Buffer.alloc(${bytes})];
      await client.send({ messages: [{ topic: topics[0], key, value }] }); return 'written';`;
    const read = `${client('Consumer')}
      for await (const { key } of await client.consume({ topics, mode: 'earliest' })) return String(key);`;
    const factors = `${client('Consumer')}
      return (await client.metadata({ topics })).topics.get(topics[0]).partitions.map(({ isr }) => isr.length).join();`;
    assert.equal(await ofShop(write(10)), 'written');
    // Kafka creates the topic of the consumer groups for the first one.
    await cluster.until('the message is read', async () => (await ofShop(read)) === 'k');
    assert.match(await ofBlog(read), /authorization failed/i);
    assert.partialDeepStrictEqual(
      seen.watched.decisions('kafka').findLast(({ facts }) => Object(facts).access?.ok)?.facts,
      {
        access: { value: { quotas: { shop_app: quotas } } },
      },
    );

    for (const replicationFactor of [3, 2]) {
      await shop.asks(cluster, 'Topic', 'shop.orders', { partitions: 2, replicationFactor });
      const wanted = [replicationFactor, replicationFactor].join();
      await cluster.until(`the ISR has ${wanted}`, async () => (await ofShop(factors)) === wanted);
    }
    await cluster.until('the message is still there', async () => (await ofShop(read)) === 'k');
    assert.equal(
      (await shop.get('topic', 'shop.orders')).metadata.annotations?.['quorate.io/config-keys'],
      undefined,
    );
    await shop.asks(cluster, 'Topic', 'shop.orders', { partitions: 2, deletionPolicy: 'Delete' });
    await shop.kubectl('delete', 'topic', 'shop.orders');
    assert.match(await ofShop(factors), /unknown topic|does not host/i);

    const startMs = Date.now();
    const many = { replicationFactor: 1, config: { 'segment.index.bytes': 1024 } };
    for (let first = 0; first < topics; first += 250) {
      const numbers = Array.from({ length: Math.min(250, topics - first) }, (_, index) => first + index);
      const items = numbers.map((number) => blog.manifest(cluster, 'Topic', `blog.${number}`, many));
      await stage.feed(
        'create',
        { apiVersion: 'v1', kind: 'List', items },
        '-n',
        blog.namespace,
        '--validate=false',
      );
    }
    const lastReconcile = () => seen.watched.decisions('kafka').at(-1);
    await cluster.until(`${topics} Topics are Ready`, async () => {
      if (lastReconcile()?.steps.length !== 0) return false;
      const reasons = await blog.kubectl(
        'get',
        'topics',
        '-o',
        'jsonpath={.items[*].status.conditions[0].reason}',
      );
      return reasons.match(/Reconciled/g)?.length === topics;
    });
    await cluster.settles(3);
    t.diagnostic(
      `${topics} Topics: ${Date.now() - startMs} ms; an idle reconcile: ${JSON.stringify(lastReconcile()?.durationMs)}`,
    );
  });
});
