import { databases } from '../../../libs/engines/index.ts';
import { isError, QuorateError } from '../../../libs/errors/catalogue.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { type ClusterKey, formatKey } from '../../../libs/kube/key.ts';
import type { Kube } from '../../../libs/kube/kube.ts';
import type { RestoreSpec } from '../../../libs/members/backup/restore-resource.ts';
import { clusterNamedIn, typeOf } from '../../../libs/members/tenants/resources.ts';
import { namespaceFrom } from '../records/arguments.ts';
import { keysFrom } from '../records/keys.ts';
import type { ClusterOptions } from '../remote/cluster.ts';
import { findEndpoints } from '../remote/endpoints.ts';
import { didYouMean, listNames } from '../remote/inputs.ts';

/** Finds the cluster of a partial restore. A tenant cannot read it, and knows it only from its own Databases. */

export interface Place {
  kube: Kube;
  /** Where the Restore is created. */
  namespace: string;
  key: ClusterKey;
  /** The fields of the Restore that name the cluster. */
  names: Pick<RestoreSpec, 'of'> & { cluster: { name: string; namespace?: string } };
}

const kindOf = ({ engine }: ClusterKey): string =>
  databases.find(({ name }) => name === engine)?.resource.kind ?? '';

export async function withPlace(
  text: string,
  options: ClusterOptions,
  work: (place: Place) => Promise<void>,
): Promise<void> {
  const { kube: id, kubeconfigPath } = await findEndpoints(options.dir, options.kube);
  if (kubeconfigPath !== undefined) process.env['KUBECONFIG'] = kubeconfigPath;
  const own = namespaceFrom(options.namespace);
  const keys = keysFrom(text, options.namespace).filter((key) => kindOf(key) !== '');
  const kube = connectKube({
    id,
    kubeconfigPath,
    namespaces: [...new Set([own, ...keys.map((key) => key.namespace)])],
  });
  try {
    const { key, isTenant } = await find(kube, text, keys, own);
    if (!databases.find(({ name }) => name === key.engine)?.copying?.partial)
      throw new QuorateError('COMMAND_REFUSED', `a ${kindOf(key)} can be restored only as a whole`);
    // With -n, an administrator acts for a tenant.
    const namespace = isTenant || options.namespace !== undefined ? own : key.namespace;
    const cluster = { name: key.name, ...(namespace !== key.namespace && { namespace: key.namespace }) };
    await work({ kube, namespace, key, names: { of: { kind: kindOf(key), name: key.name }, cluster } });
  } finally {
    await kube.close();
  }
}

async function find(
  kube: Kube,
  text: string,
  keys: ClusterKey[],
  own: string,
): Promise<{ key: ClusterKey; isTenant: boolean }> {
  const types = keys.flatMap(({ engine }) =>
    databases.filter(({ name }) => name === engine).map(({ resource }) => resourceTypeOf(resource)),
  );
  const unlessForbidden = (error: unknown): null =>
    (isError(error, 'KUBE_FORBIDDEN') ? null : Promise.reject(error)) as null;
  const read = await Promise.all(
    types.map((type, index) =>
      kube.get(type, keys[index]?.namespace, keys[index]?.name ?? '').catch(unlessForbidden),
    ),
  );
  const found = keys.filter((_key, index) => read[index]);
  const [first] = keys;
  if (first && first.namespace !== own && read[0] === null) return { key: first, isTenant: true };
  const resources =
    found.length > 0
      ? []
      : ((await kube.list(typeOf('Database'), { namespace: own }).catch(unlessForbidden))?.items ?? []);
  const shared = keys.flatMap((key) =>
    resources.flatMap((each) => {
      const named = clusterNamedIn(each, kindOf(key));
      return named?.name === key.name && named.namespace !== own && key.namespace === own
        ? [{ ...key, ...named }]
        : [];
    }),
  );
  const [key, ...others] = new Map([...found, ...shared].map((each) => [formatKey(each), each])).values();
  if (key && others.length > 0)
    throw new QuorateError('KEY_UNCLEAR', `there are ${[key, ...others].map(formatKey).join(', ')}`);
  if (key) return { key, isTenant: found.length === 0 };
  const names = await Promise.all(types.map((type) => listNames(kube, type, first?.namespace ?? own)));
  throw new QuorateError(
    'CLUSTER_NOT_FOUND',
    `${text} in namespace ${first?.namespace ?? own}${didYouMean(first?.name ?? '', names.flat())}`,
  );
}
