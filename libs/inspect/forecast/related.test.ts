import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import { withTenantResources } from '../../engines/tenant-resources.ts';
import type { Simulated } from '../../engines/testing/simulated.ts';
import { shared, specs } from '../../engines/testing/tenants.ts';
import { QuorateError } from '../../errors/catalogue.ts';
import type { TenantKind } from '../../members/spec/tenants.ts';
import { forecastEdit } from './forecast.ts';

type Cluster = Awaited<ReturnType<typeof shared>>['cluster'];
type Asked = [kind: TenantKind, path: string, spec: object];

describe('plan shows the steps for the resources in a file, and what each would say', () => {
  async function planOf({ engine, key, node, resource }: Cluster, ...asked: Asked[]) {
    const cluster = { kind: engine.resource.kind, namespace: key.namespace, name: key.name };
    const related = asked.map(([kind, path, spec]) => {
      const [namespace = '', name = ''] = path.split('/');
      return {
        apiVersion: 'quorate.io/v1alpha1',
        kind,
        metadata: { namespace, name },
        spec: { cluster, ...spec },
      };
    });
    const refuse = () => Promise.reject(new QuorateError('KUBE_FORBIDDEN', 'a dry run'));
    const dryKube = { ...node.kube, patch: refuse, create: refuse };
    const looking = {
      kube: node.kube,
      dryKube,
      now: node.nowMs,
      signal: new AbortController().signal,
      maxCpuSeconds: Infinity,
    };
    const writes = node.kube.writes.length;
    const found = await forecastEdit(looking, {
      engine: withTenantResources(engine),
      key,
      object: resource(),
      related,
    });
    assert.equal(node.kube.writes.length, writes);
    return {
      steps: found.forecast.steps.map(({ why }) => why).join('\n'),
      reasons: found.related?.map(({ name, reason }) => `${name} ${reason}`),
    };
  }

  for (const engine of Object.keys(specs) as Simulated[])
    test(`${engine}: beside more Users than a reconcile reads`, async () => {
      const { cluster, put } = await shared(engine);
      const users = Array.from({ length: 25 }, (_, index) => put('User', `blog/blog-${index}`));
      await cluster.until(() => users.every((each) => each.ready().status === 'True'));
      await cluster.rest();
      assert.equal((await planOf(cluster)).steps, '');
      const rights = engine.startsWith('redis') ? { access: 'read' } : {};
      const asked = ['shop/shop-api', 'shop/blog-1', 'other/other-api'];
      const { steps, reasons } = await planOf(
        cluster,
        ...asked.map((path) => ['User', path, rights] as Asked),
      );
      assert.deepEqual(reasons, ['shop-api Reconciled', 'blog-1 NotAllowed', 'other-api Pending']);
      assert.match(steps, /generating a password.*user shop_api.*writing Secret shop-api-binding/s);
      assert.doesNotMatch(steps, /blog/);
    });

  test('Topics, beside others that stay as they are', async () => {
    const { cluster, put } = await shared('kafka');
    for (const name of 'abc') put('Topic', `shop/shop.${name}`, { partitions: 2 });
    await cluster.rest();
    const { steps, reasons } = await planOf(
      cluster,
      ['Topic', 'shop/shop.a', { partitions: 2 }],
      ['Topic', 'shop/shop.b', { partitions: 4 }],
      ['Topic', 'shop/shop.new', {}],
      ['Topic', 'shop/second', { name: 'shop.c' }],
    );
    assert.deepEqual(reasons, [
      'shop.a Reconciled',
      'shop.b Reconciled',
      'shop.new Reconciled',
      'second NameConflict',
    ]);
    assert.deepEqual(steps.match(/shop\.\w+/g)?.sort(), ['shop.b', 'shop.new']);
  });
});
