import { counted } from '../../reconciler/counted.ts';
import type { Facts, PvcFact } from '../facts/facts.ts';
import { kindName } from '../names.ts';
import { deletions } from '../steps/deletions.ts';
import type { Decided } from '../world.ts';
import { firstTier } from './deletion.ts';

/**
 * After a namespace restore, e.g. by Velero, all objects have new uids and no owner references. This file deletes the restored pods,
 * Services and PDBs, so that the runbook recreates them. `dataFound` in bootstrap.ts then adopts the PVCs. Pure.
 */

export function afterRestore(facts: Facts): Decided | undefined {
  const claims = facts.claims.ok ? facts.claims.value : [];
  const isRestored = claims.some((claim) => claim.isRestored);
  // A PDB may be restored after the resource. So this also applies once the PVCs are adopted (`found`), but then not to pods.
  if (!isRestored && !claims.some(({ found }) => found)) return undefined;
  const none = { ok: true as const, value: [] };
  // PVCs are hidden from `firstTier`, so that none is deleted.
  const copies = firstTier(
    { ...facts, claims: none, ...(!isRestored && { pods: none }) },
    ({ ownerUid }) => ownerUid === null,
  );
  if (!copies) return undefined;
  const pods = facts.pods.ok ? facts.pods.value : [];
  // Velero fills a volume while an init container of the restored pod waits.
  const filling = pods
    .filter(({ ownerUid, hasRun, deleting }) => ownerUid === null && !hasRun && !deleting)
    .map(({ name }) => name);
  if (filling.length > 0) {
    const message = `waiting until the restored pods have started, so that their volumes are complete: ${filling.join(', ')}`;
    return { message, about: filling, requeueAfterMs: 2000 };
  }
  const why = 'it was restored without its owner reference, and is recreated';
  return {
    message: `the namespace was restored: recreating ${counted(copies.objects.length, kindName(copies.type))}`,
    steps: deletions(copies, why),
    requeueAfterMs: 1000,
  };
}

/**
 * Updates the PVC uids in the stored state. That refers to a PVC as `{ name, claim: uid }`, at any depth, and a restored PVC has a
 * new uid.
 */
export function withRestoredUids<Value>(value: Value, claims: PvcFact[]): Value {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return value.map((item) => withRestoredUids(item, claims)) as Value;
  const fields = Object.fromEntries(
    Object.entries(value).map(([key, field]) => [key, withRestoredUids(field, claims)]),
  );
  const restored = claims.find(({ name, isRestored }) => isRestored && name === fields['name']);
  return (
    restored && typeof fields['claim'] === 'string' ? { ...fields, claim: restored.uid } : fields
  ) as Value;
}
