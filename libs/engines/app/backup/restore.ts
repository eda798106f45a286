import { script } from '../../../members/scripts/load.ts';
import type { Situation } from '../../../members/world.ts';

/** How an App begins with a backup. Pure. */

/** On the volume of a restored member. Its file is there until it is loaded; the empty folder says that it has been. */
export const restoredFolder = '.quorate-restored';

export const fileOf = (number: number): string => `member-${number}`;

const restore = script('libs/engines/app/pod/restore.sh');

export const restoreCommand = (dataFolder: string, number: number, load: string[] = []): string[] => [
  ...['sh', '-c', restore, 'restore', dataFolder, fileOf(number)],
  ...load,
];

/** A new member would find the claim of its name, with other data than the backup has. */
export const claimsInTheWay: Situation = {
  reason: 'ClaimsInTheWay',
  decide({ resource, notes, facts: { claims } }) {
    if (!resource.origin || notes || !claims.ok) return undefined;
    const about = claims.value
      .filter(({ ownerUid }) => ownerUid !== resource.uid)
      .map(({ name }) => name)
      .sort();
    if (about.length === 0) return undefined;
    const evidence = `${about.join(', ')}: left by a deleted App of this name`;
    const rule = 'a backup is never loaded over what a volume has';
    const action = `restore under another name; or give up their data: kubectl delete pvc ${about.join(' ')}`;
    return { message: evidence, about, blocked: { rule, evidence, action }, requeueAfterMs: 10_000 };
  },
};
