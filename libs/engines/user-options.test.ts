import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { test } from 'node:test';
import { resourceTypes } from '../kube/object.ts';
import { dataOf } from '../members/auth/password.ts';
import { entriesOf } from '../members/objects/secret.ts';
import { mysqlSpec } from './mysql/resource.ts';
import { postgresSpec } from './postgres/resource.ts';
import { reconciled } from './testing/reconciled.ts';
import { shared, tenants } from './testing/tenants.ts';

type Cluster = Awaited<ReturnType<typeof reconciled>>;

const [shop, blog] = tenants;

const putSecret = ({ node }: Cluster, namespace: string, name: string, entries: Record<string, string>) =>
  node.kube.put(resourceTypes.secret, {
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { namespace, name },
    data: dataOf(entries),
  });

const argsOf = ({ decisions }: Cluster, name: string) =>
  decisions
    .flatMap(({ plan }) => plan?.steps ?? [])
    .flatMap(({ step, args }) => (step === name ? Object(args) : []));

/** As the database was last given that user. */
const appliedUser = (cluster: Cluster, name: string) =>
  argsOf(cluster, 'changeAccess')
    .flatMap(({ users }) => users)
    .findLast((user) => user.name === name);

test('a tenant gets only the options that its namespace is allowed, and loses them with the allowance', async () => {
  const { cluster, put } = await shared('postgres');
  const asked = {
    superuser: true,
    replication: true,
    memberOf: ['pg_read_all_data', 'pg_monitor'],
    connectionLimit: 90,
  };
  const user = put('User', 'shop/shop-api', asked);
  await cluster.rest();
  assert.match(
    `${user.ready().reason} ${user.ready().message}`,
    /^NotAllowed .*superuser, replication, pg_read_all_data/,
  );
  assert.deepEqual(appliedUser(cluster, 'shop_api').options, { connectionLimit: 90 });

  const allow = { replication: true, memberOf: ['pg_monitor'] };
  await cluster.edit({ tenants: [{ ...shop, allow, limits: { connectionLimit: 20 } }, blog] });
  await cluster.rest();
  assert.deepEqual(appliedUser(cluster, 'shop_api').options, { ...allow, connectionLimit: 20 });

  await cluster.edit({ tenants });
  await cluster.rest();
  assert.deepEqual(appliedUser(cluster, 'shop_api').options, { connectionLimit: 90 });
});

test('a tenant acts only as a User that its namespace has, and not as any role with its prefix', async () => {
  const { cluster, put } = await shared('postgres');
  const green = put('User', 'shop/shop-green', { actsAs: 'shop_blue' });
  const thief = put('User', 'blog/blog-api', { memberOf: ['shop_blue'] });
  await cluster.rest();
  assert.deepEqual(
    [green.ready().reason, appliedUser(cluster, 'shop_green').options],
    ['NotAllowed', undefined],
  );
  put('User', 'shop/shop-blue');
  put('Database', 'shop/shop-orders', { owner: 'shop_blue' });
  await cluster.rest();
  assert.deepEqual(appliedUser(cluster, 'shop_green').options, { actsAs: 'shop_blue' });
  assert.deepEqual([green.ready().status, green.entries('binding')['database']], ['True', 'shop_orders']);
  assert.deepEqual(
    [thief.ready().reason, appliedUser(cluster, 'blog_api').options],
    ['NotAllowed', undefined],
  );
});

test('a User takes its password from any key of a Secret, or leaves it to another tool', async () => {
  const { cluster, put } = await shared('mysql');
  const given = put('User', 'shop/shop-api', { secret: 'shop-api-password', secretKey: 'DB_PASS' });
  const external = put('User', 'shop/shop-vault', { externalPassword: true });
  await cluster.until(() => given.ready().reason === 'PasswordMissing');
  for (const password of ['first one', 'second: ü']) {
    putSecret(cluster, 'shop', 'shop-api-password', { DB_PASS: password });
    await cluster.until(() => given.entries('binding')['password'] === password);
    assert.ok(!JSON.stringify(cluster.decisions).includes(password));
  }
  await cluster.rest();
  assert.deepEqual([given.ready().status, external.ready().status], ['True', 'True']);
  assert.deepEqual(
    [external.entries('binding')['username'], external.entries('binding')['password']],
    ['shop_vault', undefined],
  );
  assert.doesNotMatch(external.entries('binding')['uri'] ?? '', /@/);
});

test('a listed user can have a hyphen, another key and a database of its choice', async () => {
  const cluster = await reconciled('postgres');
  putSecret(cluster, 'default', 'logins', { web: 'of web' });
  const databases = ['first', 'second-one'].map((name) => ({ name, owner: 'my-web' }));
  await cluster.edit({
    users: [{ name: 'my-web', secret: 'logins', secretKey: 'web', database: 'second-one' }],
    databases,
  });
  await cluster.rest();
  const binding = cluster.node.kube
    .kept(resourceTypes.secret)
    .find(({ metadata }) => metadata.name === 'example-my-web-binding');
  assert.partialDeepStrictEqual(entriesOf(binding), {
    username: 'my-web',
    password: 'of web',
    database: 'second-one',
  });
});

test("a User's binding keeps its database when its two Databases are deleted and applied again", async () => {
  const { cluster, put } = await shared('postgres');
  const user = put('User', 'shop/shop-api');
  const apply = (...names: string[]) =>
    names.map((name) => put('Database', `shop/${name}`, { owner: 'shop_api' }));
  const first = apply('shop-orders', 'shop-archive');
  await cluster.rest();
  for (const each of first) await each.delete();
  await cluster.rest();
  apply('shop-archive', 'shop-orders');
  await cluster.rest();
  assert.equal(user.entries('binding')['database'], 'shop_orders');
});

test("a tenant's init SQL runs as its owner, and only allowed extensions are created by a superuser", async () => {
  const { cluster, put } = await shared('postgres', {
    tenants: [{ ...shop, allow: { extensions: ['postgis'] } }],
  });
  put('User', 'shop/shop-api');
  const spec = { owner: 'shop_api', extensions: ['postgis', 'file_fdw'], initSql: ['SELECT 1'] };
  const database = put('Database', 'shop/shop-maps', spec);
  await cluster.until(() => database.ready().status === 'True');
  assert.partialDeepStrictEqual(argsOf(cluster, 'setUpDatabase')[0]?.setup, {
    ownExtensions: ['file_fdw'],
    owner: { name: 'shop_api' },
  });
  assert.deepEqual(
    argsOf(cluster, 'setUpDatabase').map(({ setup }) => setup.extensions),
    [['postgis']],
  );
  await database.edit({ collation: 'utf8mb4_bin' });
  await cluster.rest();
  assert.match(database.ready().message, /spec.collation: does not apply/);
});

test('a team shares a topic for reading, and the owner imposes quotas', async () => {
  const limits = { quotas: { producer_byte_rate: 1000, consumer_byte_rate: 2000 } };
  const { cluster, put } = await shared('kafka', { tenants: [shop, { ...blog, limits }] });
  const acls = (field: string) =>
    argsOf(cluster, 'changeRights')
      .flatMap((change) => change[field])
      .filter((acl) => acl.includes('shop-orders'));
  const topic = put('Topic', 'shop/shop-orders');
  const user = put('User', 'blog/blog-api', {
    reads: ['shop-orders'],
    writes: ['shop-orders'],
    quotas: { producer_byte_rate: 5000 },
  });
  await cluster.rest();
  assert.deepEqual([user.ready().reason, acls('given')], ['NotAllowed', []]);
  assert.deepEqual(argsOf(cluster, 'setQuotas').at(-1)?.quotas, [['blog_api', limits.quotas]]);
  await topic.edit({ sharedWith: ['blog'] });
  await cluster.rest();
  const reading = ['DESCRIBE_CONFIGS', 'READ'].map(
    (operation) => `blog_api ALLOW ${operation} TOPIC LITERAL shop-orders`,
  );
  assert.deepEqual(acls('given'), reading);
  await topic.edit({ sharedWith: [] });
  await cluster.rest();
  assert.deepEqual(acls('taken'), reading);
});

test("a User's client certificate is issued once, replaced if it is damaged, and loses its ACLs with the field", async () => {
  const { cluster, put } = await shared('kafka');
  const user = put('User', 'shop/shop-api', { clientCertificate: true, reads: ['shop-*'] });
  await cluster.rest();
  const { 'tls.crt': first = '', 'ca.crt': authority = '' } = user.entries('binding');
  assert.equal(new X509Certificate(first).subject, 'CN=user:shop_api');
  assert.ok(new X509Certificate(first).verify(new X509Certificate(authority).publicKey));
  await user.edit({ rotation: 'now' });
  await cluster.rest();
  assert.equal(user.entries('binding')['tls.crt'], first);
  await cluster.node.kube.patch(resourceTypes.secret, 'shop', 'shop-api-binding', {
    data: dataOf({ 'tls.key': 'lost' }),
  });
  await cluster.until(() => user.entries('binding')['tls.crt'] !== first);
  await user.edit({ clientCertificate: false });
  await cluster.rest();
  assert.ok(
    argsOf(cluster, 'changeRights').at(-1).taken.includes('CN=user:shop_api ALLOW READ TOPIC PREFIXED shop-'),
  );
  assert.equal(user.entries('binding')['tls.crt'], undefined);
});

test('bad users are refused with their cause', () => {
  const problemOf = (schema: typeof postgresSpec | typeof mysqlSpec, ...users: object[]) =>
    schema.safeParse({ users: users.map((user) => ({ name: 'a', secret: 's', ...user })) }).error?.issues[0]
      ?.message ?? '';
  assert.match(problemOf(postgresSpec, { name: 'a_b' }, { name: 'a-b' }), /share its binding Secret/);
  assert.match(problemOf(postgresSpec, { name: 'quorate-admin' }), /reserved/);
  assert.match(problemOf(postgresSpec, { memberOf: ['quorate-admin'] }), /not one of Quorate's/);
  assert.match(problemOf(postgresSpec, { externalPassword: true }), /conflicts/);
  assert.match(problemOf(postgresSpec, { settings: { 'Quorate.kept': 'x' } }), /sets this itself/);
  for (const privilege of ['ALL ON *.* TO x; --', 'PROXY ON ROOT'])
    assert.match(problemOf(mysqlSpec, { privileges: [{ privilege }] }), /must be a privilege/);
});
