import { isDeepStrictEqual } from 'node:util';
import type { Notes } from '../../../members/state.ts';
import { recordNotes } from '../../../members/steps/plan.ts';
import { notesOn } from '../../../members/storage/pvc-retention.ts';
import { podOf, type Situation, wantedNumbers } from '../../../members/world.ts';

/** How an App begins with a backup. Pure. */

/** On the volume of a restored member. Its file is there until it is loaded; the empty folder says that it has been. */
export const restoredFolder = '.quorate-restored';

export const fileOf = (number: number): string => `member-${number}`;

/** The program may want a folder `backup` for itself. What it has written is on the disk before the file goes. */
const restore = `set -e
cd "$1"
file=${restoredFolder}/$2
shift 2
[ -d ${restoredFolder} ] || mv backup ${restoredFolder}
[ -e "$file" ] || exit 0
[ $# -gt 0 ] || { echo 'spec.load is missing: set it to the command that reads a backup, and delete this pod'; exit 1; }
"$@" <"$file"
sync -f . || sync`;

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

/**
 * Only an App with backups has notes: when these were due, and whether new members still begin with one. They do until all that are
 * wanted are ready.
 */
export const noting: Situation = {
  reason: 'Noting',
  decide(world) {
    const { resource, notes, template, cluster, claims, pods } = world;
    if (notes ? notes.formed : !resource.origin && !template.backup) return undefined;
    const { members: seeds, version } = template;
    // Notes that were lost never let a member begin with the backup again.
    const hasFormed = !notes && (notesOn(cluster.name, claims)?.formed ?? claims.length + pods.length > 0);
    const formed =
      !resource.origin || hasFormed || wantedNumbers(world).every((number) => podOf(world, number)?.ready);
    const wanted: Notes = { seeds, lastNumber: Math.max(0, seeds - 1), formed, version };
    if (isDeepStrictEqual(notes, wanted)) return undefined;
    const why = formed
      ? 'its members have their data, and backups can be made'
      : `${seeds} members begin with the backup`;
    return { message: why, steps: [recordNotes(world, wanted, why)], requeueAfterMs: 100 };
  },
};
