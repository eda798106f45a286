import { mergePatch, patchBetween } from '../../kube/merge-patch.ts';
import { type ClusterBackup, isArchivedByDefault } from '../../members/spec/backup.ts';
import { applies, hasWaiver } from '../../members/spec/protections.ts';
import type { Planner } from '../../reconciler/decide.ts';
import type { Protection } from '../../reconciler/protection.ts';
import { onlyAt } from '../preset/fields.ts';

/** The ways in which a spec is less safe than it could be, for the status and for `quorate secure`. Pure. */

export interface Risk {
  /** As the list of clusters shows it. */
  name: string;
  /** The field that chooses it, or that is missing. */
  field: string;
  /** The merge patch of the spec that ends it. Absent if only the user can know the value, or if the cluster cannot get it. */
  edit?: object;
  /** What to do instead. */
  advice?: string;
}

interface Spec {
  tls?: { allowPlaintext?: boolean };
  storage?: { keepAfterDelete?: unknown };
  backup?: ClusterBackup;
}

function lackOf(protection: Protection, spec: Spec): Risk {
  const { risk: name, field, waiver, isFixed } = protection;
  const isWaiver = hasWaiver(protection, spec);
  const risk = { name, field: `spec.${isWaiver ? waiver.field : field}` };
  if (isFixed) return { ...risk, advice: 'restore a backup into a new cluster that has them' };
  const value = protection.defaultValue({ ...spec, source: undefined });
  if (value === undefined) return { ...risk, advice: `set spec.${field}` };
  const edit = mergePatch(isWaiver ? { [waiver.field]: null } : {}, onlyAt(field.split('.'), value), true);
  return { ...risk, edit: edit as object };
}

export function risksOf({ resource }: Pick<Planner, 'resource'>, given: unknown): Risk[] {
  const spec = given as Spec;
  const { tls, storage, backup } = spec;
  const { protections = [] } = resource;
  const isScheduled = backup?.schedule !== undefined || Boolean(backup?.schedules?.length);
  const others: (Risk | false | undefined)[] = [
    tls?.allowPlaintext && {
      name: 'plaintext clients',
      field: 'spec.tls.allowPlaintext',
      edit: { tls: { allowPlaintext: null } },
    },
    (storage?.keepAfterDelete ?? 'forever') !== 'forever' && {
      name: 'PVCs expire',
      field: 'spec.storage.keepAfterDelete',
      edit: { storage: { keepAfterDelete: null } },
    },
    backup?.recover === false && {
      name: 'no recovery',
      field: 'spec.backup.recover',
      edit: { backup: { recover: true } },
    },
    backup?.continuous === false &&
      isArchivedByDefault(backup) && {
        name: 'no PITR',
        field: 'spec.backup.continuous',
        edit: { backup: { continuous: true } },
      },
    !isScheduled && {
      name: 'no backup',
      field: 'spec.backup.schedule',
      advice: 'set spec.backup, with a schedule',
    },
  ];
  return [
    ...protections
      .filter((each) => applies(each, spec) && !each.isOn(spec))
      .map((each) => lackOf(each, spec)),
    ...others.filter((risk) => risk !== false && risk !== undefined),
  ];
}

/** The merge patch that ends every risk which has an edit, and whose edit the rest of the spec allows. */
export function securingEdit(planner: Pick<Planner, 'resource'>, given: unknown): Record<string, unknown> {
  const isValid = (spec: unknown): boolean => planner.resource.spec.safeParse(spec).success;
  // One edit may need another, or leave a lesser risk.
  function secured(spec: unknown): unknown {
    const edited = risksOf(planner, spec).flatMap(({ edit }) => (edit ? [mergePatch(spec, edit)] : []));
    const next = edited.find(isValid);
    return next === undefined ? spec : secured(next);
  }
  return patchBetween(Object(given), Object(secured(given)));
}
