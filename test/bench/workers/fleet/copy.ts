import { engine } from '../../../../libs/engines/postgres/index.ts';
import { resourceTypeOf } from '../../../../libs/kube/definition.ts';
import { type KubeObject, labels, type ResourceType, resourceTypes } from '../../../../libs/kube/object.ts';
import { dataOf } from '../../../../libs/members/auth/password.ts';
import { entriesOf } from '../../../../libs/members/objects/secret.ts';
import type { Disk } from '../../../../libs/members/simulator/node.ts';
import type { Store } from '../../../../libs/sandbox/store.ts';
import { type Place, Servers } from './servers.ts';

/** Quorate creates one cluster, and the fleet consists of its copies. Creating each would take half an hour. */

export const clusterType: ResourceType = resourceTypeOf(engine.resource);

const { claim, secret, service, pod, budget } = resourceTypes;

/** Owners first. */
const types = [clusterType, claim, secret, service, pod, budget];

export interface Original {
  place: Place;
  objects: [ResourceType, KubeObject][];
  disks: [string, Disk][];
}

function objectsOf(store: Store, { namespace, name }: Place): Original['objects'] {
  const isOwn = ({ metadata }: KubeObject): boolean =>
    (metadata.labels?.[labels.cluster] ?? metadata.name) === name;
  return types.flatMap((type) =>
    store
      .list(type, namespace)
      .filter(isOwn)
      .map((object): [ResourceType, KubeObject] => [type, object]),
  );
}

export const originalOf = (store: Store, { place, disks }: Servers): Original => ({
  place,
  objects: objectsOf(store, place),
  disks: structuredClone([...disks]),
});

/** Makes the cluster at `place` equal to the original, whether it exists or not. */
export function copyTo(store: Store, original: Original, place: Place): Servers {
  const replacements = new Map([
    [original.place.name, place.name],
    [original.place.namespace, place.namespace],
  ]);
  const replace = (text: string): string =>
    [...replacements].reduce((all, [from, to]) => all.replaceAll(from, to), text);
  const { namespace } = place;

  // Objects name each other's uids, and their own. So all must exist before any gets its content.
  for (const [type, { apiVersion, kind, metadata }] of original.objects) {
    const name = replace(metadata.name);
    const present =
      store.get(type, namespace, name) ??
      store.create(type, { apiVersion, kind, metadata: { namespace, name } });
    replacements.set(metadata.uid ?? '', present.metadata.uid ?? '');
  }
  for (const [type, object] of original.objects) {
    const copy = mapTexts(object, replace) as KubeObject;
    const entries = Object.entries(entriesOf(type === secret ? object : undefined));
    if (entries.length > 0)
      copy['data'] = dataOf(Object.fromEntries(entries.map(([key, text]) => [key, replace(text)])));
    store.update(type, namespace, copy.metadata.name, () => copy);
  }
  const disks = original.disks.map(
    ([name, disk]) => [replace(name), mapTexts(disk, replace) as Disk] as const,
  );
  const servers = new Servers(store, place, new Map(disks));
  servers.react();
  return servers;
}

/** An unchanged text stays the same string, so all pods share one start script. */
function mapTexts(json: unknown, map: (text: string) => string): unknown {
  if (typeof json === 'string') return map(json);
  if (Array.isArray(json)) return json.map((each) => mapTexts(each, map));
  if (typeof json !== 'object' || json === null) return json;
  return Object.fromEntries(Object.entries(json).map(([key, value]) => [map(key), mapTexts(value, map)]));
}
