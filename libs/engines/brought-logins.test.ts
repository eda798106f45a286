import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { z } from 'zod';
import { resourceTypes } from '../kube/object.ts';
import { dataOf } from '../members/auth/password.ts';
import { entriesOf } from '../members/objects/secret.ts';
import { mongodbSpec } from './mongodb/resource.ts';
import { mysqlSpec } from './mysql/resource.ts';
import { postgresSpec } from './postgres/resource.ts';
import { reconciled } from './testing/reconciled.ts';
import { shared } from './testing/tenants.ts';

type Cluster = Awaited<ReturnType<typeof reconciled>>;

const secretIn = ({ node }: Cluster, name: string) =>
  entriesOf(node.kube.kept(resourceTypes.secret).find(({ metadata }) => metadata.name === name));

const putSecret = ({ node }: Cluster, name: string, entries: Record<string, string>) =>
  node.kube.put(resourceTypes.secret, {
    ...{ apiVersion: 'v1', kind: 'Secret', metadata: { namespace: 'default', name } },
    data: dataOf(entries),
  });

const problemsOf = (schema: z.ZodType, spec: object) =>
  schema
    .safeParse(spec)
    .error?.issues.map(({ path, message }) => `${path.join('.')}: ${message}`)
    .join('; ') ?? '';

const shown = ({ decisions }: Cluster) => JSON.stringify(decisions.at(-1));

for (const engine of ['postgres', 'mysql', 'mongodb'] as const)
  test(`${engine}: a listed user gets a generated password, and another after a rotation or a removal`, async () => {
    const cluster = await reconciled(engine);
    const passwords: (string | undefined)[] = [];
    for (const users of [
      [{ name: 'My_Web' }],
      [{ name: 'My_Web', rotation: '1' }],
      [],
      [{ name: 'My_Web', rotation: '1' }],
    ]) {
      await cluster.edit({ users });
      await cluster.rest();
      const { password, username } = secretIn(cluster, 'example-my-web-binding');
      assert.equal(username, users[0]?.name);
      assert.deepEqual(
        Object.values(secretIn(cluster, 'example.my-web-password')),
        password ? [password] : [],
      );
      passwords.push(password);
    }
    assert.equal(new Set(passwords).size, 4);
    for (const password of passwords)
      assert.ok(!password || !JSON.stringify(cluster.decisions).includes(password));
  });

test("somebody else's Secret is not overwritten by a generated password, and the status says so", async () => {
  const cluster = await reconciled('postgres');
  putSecret(cluster, 'example.web-password', { token: 'theirs' });
  await cluster.edit({ users: [{ name: 'web' }] });
  await cluster.until(() => /NAME_TAKEN/.test(shown(cluster)));
  assert.match(shown(cluster), /the password of web has not been generated yet/);
  assert.deepEqual(secretIn(cluster, 'example.web-password'), { token: 'theirs' });
});

test('init SQL from a Secret waits for that Secret, and is in no decision', async () => {
  const cluster = await reconciled('postgres');
  await cluster.edit({ initSqlFrom: [{ secret: 'first', key: 'init.sql' }], initSqlAsSuperuser: true });
  await cluster.until(() =>
    /its setup has failed: the key .{2}init.sql.{2} of Secret first does not exist/.test(shown(cluster)),
  );
  putSecret(cluster, 'first', { 'init.sql': "CREATE ROLE web PASSWORD 'planted'" });
  await cluster.until(() => shown(cluster).includes('setUpDatabase'));
  await cluster.rest();
  assert.doesNotMatch(shown(cluster), /setup has failed/);
  assert.doesNotMatch(JSON.stringify(cluster.decisions), /planted/);
});

test("a Database can neither read a Secret's SQL nor run as superuser", async () => {
  const { cluster, put } = await shared('postgres');
  put('User', 'shop/shop-api');
  const database = put('Database', 'shop/shop-maps', { owner: 'shop_api', initSqlAsSuperuser: true });
  await cluster.rest();
  assert.match(database.ready().message ?? '', /initSqlAsSuperuser: does not apply/);
});

test("capitals do not lead into a tenant's names, nor to a second database of one name", async () => {
  assert.match(
    problemsOf(postgresSpec, { tenants: [{ namespace: 'shop' }], databases: [{ name: 'Shop_orders' }] }),
    /belongs to namespace shop/,
  );
  const { cluster, put } = await shared('mongodb');
  put('User', 'shop/shop-api');
  const [first, second] = ['shop_orders', 'shop_Orders'].map((name, index) =>
    put('Database', `shop/orders-${index}`, { name, owner: 'shop_api' }),
  );
  await cluster.rest();
  assert.deepEqual([first?.ready().status, second?.ready().reason], ['True', 'NameConflict']);
});

test("a tenant's user logs in only at its own databases, and its binding says where", async () => {
  const { cluster, put } = await shared('mongodb');
  const [own, other] = ['shop_orders', 'admin'].map((authSource, index) =>
    put('User', `shop/shop-api${index}`, { authSource }),
  );
  await cluster.rest();
  assert.match(own?.entries('binding')['uri'] ?? '', /authSource=shop_orders/);
  assert.equal(other?.ready().reason, 'NotAllowed');
  assert.doesNotMatch(other?.entries('binding')['uri'] ?? '', /authSource/);
});

test('built-in names and options are refused only where they would not work', () => {
  const grants = [{ database: 'app', access: 'read' }];
  for (const [schema, user, problem] of [
    [postgresSpec, { name: 'postgres', superuser: true }, /^$/],
    [postgresSpec, { name: 'postgres' }, /superuser: must be true/],
    [postgresSpec, { name: 'postgres', superuser: true, noLogin: true }, /noLogin: does not apply/],
    [postgresSpec, { name: 'web', noInherit: true, grants }, /noInherit: would leave its grants/],
    [postgresSpec, { name: 'web', validUntil: "never'" }, /validUntil/],
    [mysqlSpec, { name: 'mysql' }, /^$/],
    [
      mysqlSpec,
      { name: 'web', superuser: true, generatedPrimaryKeys: 'Disabled' },
      /no effect on an administrator/,
    ],
    [mongodbSpec, { name: 'admin', authSource: 'admin', superuser: true }, /^$/],
    [mongodbSpec, { name: 'web', authSource: 'shop', grants }, /the owner of shop could take over this user/],
    [mongodbSpec, { name: 'web', authSource: 'local' }, /a database that can have users/],
  ] as const)
    assert.match(problemsOf(schema, { users: [user] }), problem);
});
