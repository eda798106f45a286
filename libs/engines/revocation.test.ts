import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { resourceTypes } from '../kube/object.ts';
import { dataOf } from '../members/auth/password.ts';
import type { Simulated } from './testing/simulated.ts';
import { shared, specs, tenants } from './testing/tenants.ts';

const [shop = assert.fail(), blog] = tenants;

describe('a namespace is revoked while a lost member cannot return', () => {
  for (const engine of Object.keys(specs) as Simulated[])
    test(engine, async () => {
      const { cluster, put, done } = await shared(engine);
      put('User', 'shop/shop-api');
      await cluster.rest();
      const lost = cluster.pods().findLast(({ metadata }) => metadata.name !== cluster.primary())
        ?.metadata.name;
      cluster.node.disturbances.unschedulableTicks = Infinity;
      await cluster.lose(lost);
      await cluster.pass();
      done();
      await cluster.edit({ tenants: [blog] });
      const { plan } = await cluster.until(() => /revoking the login of user shop_api/.test(done()));
      assert.notEqual(plan?.reason, 'Healthy');
    });
});

describe('a User cannot keep a withdrawn right by making its change impossible', () => {
  const given = { apiVersion: 'v1', kind: 'Secret', metadata: { namespace: 'shop', name: 'given' } };
  const allowing = (allow: object) => ({ tenants: [{ ...shop, allow }] });

  for (const [title, reason, edit] of [
    ['its spec is invalid', 'InvalidSpec', { reads: ['shop.*'] }],
    ['its password is missing', 'PasswordMissing', { secret: 'missing' }],
  ] as const)
    test(title, async () => {
      const { cluster, kube, put, done } = await shared(
        'postgres',
        allowing({ replication: true, monitoring: true }),
      );
      kube.put(resourceTypes.secret, { ...given, data: dataOf({ password: 'one' }) });
      const user = put('User', 'shop/shop-api', { replication: true, secret: 'given' });
      await cluster.rest();
      const allowedRights = () => Object(user.find()['status']).allowedRights;
      assert.deepEqual(allowedRights(), ['replication']);

      await user.edit(edit);
      await cluster.edit(allowing({ replication: true }));
      await cluster.rest();
      assert.equal(user.ready().reason, reason);
      assert.doesNotMatch(done(), /revoking/, 'it has never had the right that was withdrawn');

      await cluster.edit(allowing({}));
      await cluster.rest();
      assert.match(done(), /revoking the login of user shop_api/);

      await user.edit({ reads: null, secret: 'given', replication: null });
      await cluster.rest();
      assert.match(done(), /setting the password of user shop_api/);
      assert.deepEqual([user.ready().status, allowedRights()], ['True', []]);
    });

  test('it is created again, with an invalid spec', async () => {
    const { cluster, put, done } = await shared('postgres', allowing({ replication: true }));
    const user = put('User', 'shop/shop-api', { replication: true });
    await cluster.rest();
    await user.delete();
    put('User', 'shop/shop-api', { reads: ['shop.*'] });
    await cluster.rest();
    assert.match(done(), /revoking the login of user shop_api/);
  });
});
