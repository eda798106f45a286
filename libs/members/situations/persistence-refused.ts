import { labels } from '../../kube/object.ts';
import { restoredSnapshots } from '../objects/snapshot-source.ts';
import { hasPersistence } from '../spec/persistence.ts';
import { hasBootstrapped } from '../state/stored.ts';
import { retentionOf } from '../storage/pvc-retention.ts';
import type { World } from '../world.ts';

/** What invalid-spec.ts refuses about `spec.persistence`: a change of it, and whatever needs PVCs. Pure. */

type Problem = [evidence: string, action: string];

const changed = (members: string): Problem => [
  `spec.persistence is fixed when a cluster is created, and the members have ${members}`,
  'revert spec.persistence. To change it, restore a backup into a new cluster',
];

export function persistenceProblem(world: World): Problem | undefined {
  const { template, notes, claims, spec } = world;
  if (hasPersistence(spec))
    return notes?.isThrowAway && hasBootstrapped(notes) ? changed('no PVCs') : undefined;
  if (!template.isThrowAway) return undefined;
  if (claims.length > 0) return changed('PVCs');
  const field = fieldNeedingPvcs(world);
  if (field) return [`${field} needs PVCs, but spec.persistence is false`, 'remove one of the two'];
  if (restoredSnapshots(world).length > 0)
    return [
      'a backup of the type snapshot is restored into PVCs, but spec.persistence is false',
      'restore a backup of another type, or into a cluster with PVCs',
    ];
  return retainedPvcsProblem(world);
}

function fieldNeedingPvcs({ rules, spec, shared }: World): string | undefined {
  const { claim, groups, volumes, maxSize, keepAfterDelete, backup, paths } = rules.template({
    ...spec,
    persistence: true,
  });
  const claims = [claim, ...Object.values(groups?.own ?? {}).map((own) => own.claim)];
  const backupTypes = [backup, ...(backup?.schedules ?? [])].map((each) => each?.type);
  const fields: [field: string | undefined, isSet: unknown][] = [
    [`the StorageClass in ${paths.claim}`, claims.some((each) => each?.storageClassName !== undefined)],
    [volumes?.[0]?.path, volumes?.length],
    ['spec.storage.max', maxSize],
    ['spec.storage.keepAfterDelete', keepAfterDelete],
    ['the type snapshot in spec.backup', backupTypes.includes('snapshot')],
    ['spec.stopped', shared?.stopped],
    ['spec.durability: strict', shared?.durability === 'strict'],
    // A cutover retires the source, and a cluster that starts again empty would not copy it again.
    ['spec.source', spec.source],
  ];
  return fields.find(([, isSet]) => isSet)?.[0];
}

/** `dataFound` would adopt the PVCs of a deleted cluster of this name, unless their retention is over. */
function retainedPvcsProblem({ facts, cluster, resource, rules }: World): Problem | undefined {
  const left = (facts.claims.ok ? facts.claims.value : []).filter(
    ({ ownerUid, deleting }) => ownerUid !== null && !deleting,
  );
  if (left.length === 0 || retentionOf(cluster.name, left, resource.createdAtMs).isOver) return undefined;
  const selector = `${labels.engine}=${rules.name},${labels.cluster}=${cluster.name}`;
  return [
    `spec.persistence is false, but a deleted cluster of this name has left the PVCs ${left.map(({ name }) => name).join(', ')}`,
    `choose another name; or remove spec.persistence to get their data back; or delete them: kubectl -n ${cluster.namespace} delete pvc --selector ${selector}`,
  ];
}
