import type { BackupPodFact } from '../../members/backup/facts.ts';
import { clusterOfBackup, type Origin } from '../../members/backup/origin.ts';
import { type RestoredVolume, restoredSizes, shortageOf } from '../../members/backup/restored-sizes.ts';
import { inertByBackup, withPartsOf } from '../../members/inert/parts.ts';
import type { Plan } from '../../reconciler/contract.ts';
import type { FoundSource } from './plan.ts';
import { blocked } from './status.ts';

/** Applies what the verifying pod has found out about the backup. Pure. */

/** With the sizes of the volumes, and with what the backup turns off. */
export function fittedOrigin(
  { origin, isInertChosen }: Pick<FoundSource, 'origin' | 'isInertChosen'>,
  volumes: RestoredVolume[],
  { at, needs }: BackupPodFact,
): Origin {
  const byBackup = isInertChosen ? undefined : inertByBackup(needs);
  return {
    ...origin,
    ...(at && { at }),
    ...clusterOfBackup(needs),
    ...(needs && volumes.length > 0 && { sizes: restoredSizes(volumes, needs) }),
    ...(byBackup && { inert: withPartsOf(origin.inert, byBackup) }),
  };
}

/** The pod stays meanwhile, so the restore goes on as soon as the spec has room. */
export function tooSmall(
  volumes: RestoredVolume[],
  { needs }: BackupPodFact,
  { where, untouched }: { where: string; untouched: string },
): Plan | undefined {
  const shortage = needs && shortageOf(volumes, needs, where);
  const rule = 'a restore starts only if the backup fits on the volumes';
  return shortage && blocked('VolumeTooSmall', rule, `${untouched}: ${shortage.evidence}`, shortage.action);
}
