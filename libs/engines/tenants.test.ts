import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { QuorateError } from '../errors/catalogue.ts';
import { resourceTypes } from '../kube/object.ts';
import { dataOf } from '../members/auth/password.ts';
import { typeOf } from '../members/tenants/resources.ts';
import { forecast } from '../reconciler/forecast.ts';
import { observeForForecast } from '../reconciler/observe-for-forecast.ts';
import { postgresSpec } from './postgres/resource.ts';
import type { Simulated } from './testing/simulated.ts';
import { shared, specs, tenants } from './testing/tenants.ts';

describe('a User gets a login and a binding, rotates its password, and loses its login', () => {
  for (const engine of Object.keys(specs) as Simulated[])
    test(engine, async () => {
      const { cluster, put, done } = await shared(engine);
      const pods = cluster.uids();
      const user = put('User', 'shop/shop-api', { keepPreviousPassword: '20s' });
      await cluster.rest();
      assert.partialDeepStrictEqual(user.ready(), { status: 'True', observedGeneration: 1 });
      const first = user.entries('binding');
      assert.partialDeepStrictEqual(first, { username: 'shop_api', ...user.entries('password') });
      assert.match(first['host'] ?? '', /^example-.*\.default\.svc$/);
      assert.ok(!JSON.stringify(cluster.decisions).includes(first['password'] ?? ''));

      done();
      await user.edit({ rotation: 'now' });
      await cluster.rest();
      assert.match(done(), /generating a password.*setting the password.*writing Secret/s);
      const { password } = user.entries('binding');
      assert.notEqual(password, first['password']);
      assert.deepEqual(user.entries('password'), { password, previous: first['password'] });
      await cluster.until(() => !('previous' in user.entries('password')));
      await cluster.rest();
      assert.match(done(), /has expired.*setting the password/s);
      assert.equal(user.ready().status, 'True');

      await user.delete();
      await cluster.rest();
      assert.match(done(), /revoking the login of user shop_api/);
      assert.deepEqual([cluster.uids(), cluster.annotation('tenants')], [pods, undefined]);
    });
});

describe('a Database is dropped only if it says so', () => {
  for (const engine of ['postgres', 'mysql', 'mongodb'] as const)
    test(engine, async () => {
      const { cluster, put, done } = await shared(engine);
      const kept = put('Database', 'shop/shop-kept', { owner: 'shop_api' });
      const dropped = put('Database', 'shop/shop-cache', { owner: 'shop_api', deletionPolicy: 'Delete' });
      await cluster.rest();
      assert.equal(kept.ready().reason, 'OwnerMissing');
      const user = put('User', 'shop/shop-api');
      await cluster.rest();
      assert.deepEqual([kept.ready().status, dropped.ready().status], ['True', 'True']);
      assert.match(user.entries('binding')['database'] ?? '', /^shop_/);
      done();
      for (const each of [user, kept, dropped]) await each.delete();
      await cluster.rest();
      assert.deepEqual(done().match(/dropping database \w+/g), ['dropping database shop_cache']);
      assert.deepEqual(dropped.find().metadata.finalizers, []);
    });
});

test('no resource takes over, is granted or deletes what another owns', async () => {
  const { cluster, put, done } = await shared('postgres', { databases: [{ name: 'sales' }] });
  put('User', 'shop/shop-api');
  const orders = put('Database', 'shop/shop-orders', { owner: 'shop_api' });
  await cluster.rest();
  await orders.delete();
  const grants = ['shop_orders', 'sales', 'app'].map((database) => ({ database, access: 'read' }));
  const deleting = { owner: 'blog_api', deletionPolicy: 'Delete' };
  const refused = [
    [put('User', 'blog/shop-api'), 'NotAllowed'],
    [put('User', 'blog/postgres'), 'NotAllowed'],
    [put('User', 'blog/blog-api', { grants }), 'NotAllowed'],
    [put('User', 'shop/second', { name: 'shop_api' }), 'NameConflict'],
    [put('User', 'default/shop-admin'), 'NameConflict'],
    [put('User', 'default/postgres'), 'InvalidSpec'],
    [put('User', 'default/quorate-metrics'), 'InvalidSpec'],
    [put('User', 'shop/quoted', { name: 'shop_a"; DROP' }), 'InvalidSpec'],
    [put('User', 'shop/shop-kafka', { reads: ['shop.*'] }), 'InvalidSpec'],
    [put('Database', 'blog/shop-orders', deleting), 'NotAllowed'],
    [put('Database', 'blog/blog-posts', { owner: 'shop_api' }), 'OwnerMissing'],
    [put('Database', 'blog/blog-drafts', { owner: 'app' }), 'OwnerMissing'],
    [put('Database', 'blog/blog-third', { owner: 'blog_api' }), 'NotAllowed'],
    [put('Database', 'default/sales', deleting), 'NameConflict'],
    [put('Database', 'default/app', deleting), 'InvalidSpec'],
    [put('User', 'other/other-api'), undefined],
  ] as const;
  done();
  await cluster.rest();
  assert.deepEqual(
    refused.map(([each]) => each.ready().reason),
    refused.map(([, reason]) => reason),
  );
  for (const [each] of refused) assert.equal(each.find().metadata.finalizers, undefined);
  assert.deepEqual(done().match(/setting the .*|database .* is owned.*/g), [
    'setting the password of user blog_api',
  ]);
  assert.equal(cluster.condition('Ready'), 'True Reconciled');
});

test('prefixes do not overlap each other, or a name in the spec', () => {
  const problems = (spec: object) => postgresSpec.safeParse(spec).error?.issues.map(({ message }) => message);
  const of = (...names: string[]) => ({ tenants: names.map((namespace) => ({ namespace })) });
  assert.equal(problems(of('shop', 'shopping')), undefined);
  for (const order of [of('shop', 'shop-eu'), of('shop-eu', 'shop')])
    assert.match(String(problems(order)), /overlaps/);
  assert.match(String(problems(of('quorate'))), /reserved/);
  assert.match(String(problems(of('1st'))), /must start with/);
  assert.match(
    String(problems({ ...of('shop'), databases: [{ name: 'shop_a' }] })),
    /belongs to namespace shop/,
  );
});

test('an invalid edit, a foreign Secret and an unreadable list revoke nothing', async () => {
  const { cluster, kube, put, done } = await shared('postgres');
  const secret = { namespace: 'shop', name: 'shop-web-binding' };
  kube.put(resourceTypes.secret, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: secret,
    data: dataOf({ own: '1' }),
  });
  const [user, web] = [put('User', 'shop/shop-api'), put('User', 'shop/shop-web')];
  await cluster.rest();
  assert.deepEqual([web.ready().reason, web.entries('binding')], ['BindingNameTaken', { own: '1' }]);
  await user.edit({ grants: [{ database: 'shop_a', access: 'all' }] });
  await cluster.rest();
  assert.match(user.ready().message, /^spec.grants.0.access: /);

  const { list } = kube;
  kube.list = (type, options) =>
    type.kind === 'User' ? Promise.reject(new QuorateError('KUBE_FORBIDDEN', 'users')) : list(type, options);
  await cluster.until(() => cluster.condition('Degraded') === 'True TenantsUnreadable');
  assert.doesNotMatch(done(), /revoking/);
});

test('plan shows that a tenant loses its logins, and its resources say so and can be deleted', async () => {
  const { cluster, kube, put, done } = await shared('postgres');
  const user = put('User', 'shop/shop-api');
  const database = put('Database', 'shop/shop-cache', { owner: 'shop_api', deletionPolicy: 'Delete' });
  await cluster.rest();
  const { password } = user.entries('binding');
  await cluster.edit({ tenants: null });
  const { engine, key, node } = cluster;
  const resource = cluster.resource();
  const seen = await observeForForecast(
    engine,
    { key, kube, resource, signal: new AbortController().signal },
    true,
  );
  const spec = engine.resource.spec.parse(resource['spec']);
  const foreseen = await forecast(engine, { ...seen, spec, resource, nowMs: node.nowMs() });
  assert.deepEqual(
    foreseen?.steps.map(({ why }) => why),
    ['revoking the login of user shop_api'],
  );

  await cluster.rest();
  assert.deepEqual([user.ready().reason, database.find().metadata.finalizers], ['NotAllowed', []]);
  await cluster.edit({ tenants });
  await cluster.rest();
  assert.deepEqual([user.ready().status, user.entries('binding')['password']], ['True', password]);

  kube.remove({ ...engine.resource, namespaced: true }, resource);
  await cluster.rest('Deleted');
  assert.deepEqual([database.ready().reason, database.find().metadata.finalizers], ['NoCluster', []]);
  assert.doesNotMatch(done(), /dropping/);
});

test("a namespace whose Secrets cannot be read holds up no other's Users", async () => {
  const { cluster, kube, put, done } = await shared('postgres');
  const blog = put('User', 'blog/blog-api');
  await cluster.rest();
  const { get } = kube;
  kube.get = (type, namespace, ...rest) =>
    namespace === 'blog'
      ? Promise.reject(new QuorateError('KUBE_FORBIDDEN', 'secrets'))
      : get(type, namespace, ...rest);
  const shop = put('User', 'shop/shop-api');
  await cluster.rest();
  assert.deepEqual([shop.ready().reason, blog.ready().reason], ['Reconciled', 'ChangeFailed']);
  assert.doesNotMatch(done(), /revoking/);
  kube.get = get;
  await cluster.until(() => blog.ready().status === 'True');
});

test("a change that the database refuses is reported on the resource, and holds up none of the cluster's", async () => {
  const { cluster, put } = await shared('mysql');
  const { simulator } = cluster as unknown as { simulator: { connect(...given: unknown[]): object } };
  const { connect } = simulator;
  const refusing = (...given: unknown[]) => ({
    ...connect(...given),
    keepDatabase: () => Promise.reject(new Error('no such luck')),
  });
  const { engine: mysql } = await import('./mysql/index.ts');
  const { observe, steps } = mysql.connectedTo(refusing as never);
  Object.assign(cluster.engine, { observe, steps });
  const user = put('User', 'shop/shop-api');
  const database = put('Database', 'shop/shop-orders', { owner: 'shop_api' });
  await cluster.edit({ members: 5 });
  await cluster.until(() => cluster.pods().length === 5 && user.ready().status === 'True');
  assert.partialDeepStrictEqual(database.ready(), { reason: 'ChangeFailed', message: 'no such luck' });
});

test("a quota in a team's namespace blocks its User, and not the cluster", async () => {
  const { cluster, kube, put } = await shared('postgres');
  const { create } = kube;
  kube.create = () => Promise.reject(new QuorateError('KUBE_QUOTA_EXCEEDED', 'secrets'));
  const user = put('User', 'shop/shop-api');
  await cluster.rest();
  assert.deepEqual(
    [user.ready().reason, cluster.decisions.filter(({ error }) => error)],
    ['ChangeFailed', []],
  );
  kube.create = create;
  await cluster.until(() => user.ready().status === 'True');
});

test('more Users than a reconcile reads become ready, also through a failover', async () => {
  const { cluster, put } = await shared('postgres');
  const users = Array.from({ length: 60 }, (_, index) =>
    put('User', index < 30 ? `shop/shop-${index}` : `blog/blog-${index}`),
  );
  for (let count = 0; count < 3; count++) await cluster.pass();
  await cluster.lose(cluster.primary());
  await cluster.until(() => users.every((each) => each.ready().status === 'True'));
});

describe('Kafka', () => {
  test('5,000 Topics are created in batches, and then stay out of the record', async () => {
    const { cluster, kube, put } = await shared('kafka');
    for (let index = 0; index < 5000; index++) put('Topic', `shop/shop.${index}`);
    const [before, rested] = [kube.writes.length, await cluster.rest()];
    const statuses = kube.kept(typeOf('Topic')).map((each) => Object(each['status']).conditions[0].status);
    assert.deepEqual(new Set(statuses), new Set(['True']));
    assert.ok(kube.writes.length - before < 5010, `${kube.writes.length - before} writes`);
    assert.ok(cluster.decisions.length < 30, `${cluster.decisions.length} reconciles`);
    assert.ok(cluster.decisions.every((each) => JSON.stringify(each).length < 256 * 1024));
    assert.doesNotMatch(JSON.stringify(rested), /shop\./);
  });

  test('a Topic is changed and deleted, and a User gets ACLs and quotas for its own names only', async () => {
    const { cluster, put, done } = await shared('kafka');
    const config = { 'retention.ms': 1000 };
    const topic = put('Topic', 'shop/shop.orders', { partitions: 3, config, deletionPolicy: 'Delete' });
    const wide = put('Topic', 'shop/shop.wide', { partitions: 101 });
    const quotas = { producer_byte_rate: 1000 };
    const user = put('User', 'shop/shop-api', { reads: ['shop.*', 'shop*', 'blog.posts'], quotas });
    const { facts } = await cluster.rest();
    assert.deepEqual([topic.ready().status, wide.ready().reason], ['True', 'InvalidSpec']);
    assert.match(user.ready().message, /no rights to shop\*, blog.posts/);
    const { access } = facts as { access: { value: { rights: string[]; quotas: object } } };
    assert.deepEqual(access.value.quotas, { shop_api: quotas });
    assert.deepEqual(
      access.value.rights.filter((right) => right.includes('TOPIC')),
      ['DESCRIBE_CONFIGS', 'READ'].map((operation) => `shop_api ALLOW ${operation} TOPIC PREFIXED shop.`),
    );
    done();
    await topic.edit({ config: null, partitions: 2 });
    await cluster.rest();
    assert.match(done(), /updating the config of topic shop.orders/);
    assert.equal(topic.ready().reason, 'TopicTooLarge');
    await topic.delete();
    await cluster.rest();
    assert.match(done(), /deleting topic shop.orders/);
  });

  test('the replication factor of a topic goes down and up', async () => {
    const { cluster, put } = await shared('kafka');
    const topic = put('Topic', 'default/a');
    for (const replicationFactor of [2, 3]) {
      await topic.edit({ replicationFactor });
      await cluster.until(({ plan }) => plan?.reason === 'ReplicationFactorChanged');
      assert.equal(topic.ready().reason, 'Pending');
      await cluster.rest();
      assert.equal(topic.ready().status, 'True');
    }
  });
});
