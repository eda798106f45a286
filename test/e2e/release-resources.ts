import assert from 'node:assert/strict';
import type { KubeObject } from '../../libs/kube/object.ts';
import type { RunningCluster } from './lifecycles/running-cluster.ts';
import { conditionOf } from './stage.ts';
import type { Team } from './team.ts';

/** What the upgrade test has a release create beside its clusters: a tenant's resources and a StagingCopy. */

const ownedDatabase = {
  User: { name: 'shop_api' },
  Database: { name: 'shop_orders', owner: 'shop_api', deletionPolicy: 'Delete' },
};

/** The spec of each kind, by cluster. */
export const tenantResources: Record<string, Record<string, object>> = {
  postgres: ownedDatabase,
  mysql: ownedDatabase,
  mongodb: ownedDatabase,
  kafka: { Topic: { name: 'shop-orders', partitions: 1, deletionPolicy: 'Delete' } },
};

/** Applies the tenant's resources, and returns them once they are Ready. */
export async function ensureTenant(team: Team, cluster: RunningCluster): Promise<KubeObject[]> {
  const kinds = Object.entries(tenantResources[cluster.name] ?? {});
  const limits = Object.fromEntries(kinds.map(([kind]) => [`max${kind}s`, 1]));
  await cluster.patch({ tenants: [{ namespace: team.namespace, prefix: team.prefix, ...limits }] });
  for (const [kind, spec] of kinds) await team.asks(cluster, kind, cluster.name, spec);
  return Promise.all(kinds.map(([kind]) => team.get(kind, cluster.name)));
}

/** Each new `value` starts a refresh. Returns the StagingCopy once that is complete. */
export async function refreshStaging(
  source: RunningCluster,
  { name }: RunningCluster,
  value: string,
): Promise<KubeObject> {
  const { stage } = source.seen;
  const spec = {
    of: { kind: source.resource()?.kind, name: source.name },
    mask: `CREATE TABLE masked AS SELECT '${value}' AS value`,
  };
  await stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind: 'StagingCopy', metadata: { name }, spec });
  const read = async () => (await stage.get('stagingcopy', name)) ?? assert.fail('it is gone');
  const { generation } = (await read()).metadata;
  for (const what of [`jsonpath={.status.observedGeneration}=${generation}`, 'condition=Complete'])
    await source
      .until(`${name} has ${what}`, () =>
        stage.kubectl('wait', `stagingcopy/${name}`, `--for=${what}`, '--timeout=60s').catch(() => ''),
      )
      .catch(async (cause: unknown) => {
        throw new Error(conditionOf(await read(), 'Complete')?.message, { cause });
      });
  return read();
}
