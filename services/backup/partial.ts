import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { isError, QuorateError } from '../../libs/errors/catalogue.ts';
import type { PartialJob, PartOutcome } from '../../libs/members/backup/partial/job.ts';
import { refusal, withSuffix } from '../../libs/members/backup/partial/names.ts';
import { roundedDown, sizeText } from '../../libs/members/backup/size.ts';
import { compare, extentOf } from '../../libs/members/contents/compare.ts';
import { listed } from '../../libs/members/contents/differences.ts';
import type {
  ClusterAccess,
  Destination,
  Moved,
  PartSource,
  PartTarget,
} from '../../libs/reconciler/partial.ts';
import { lackOfRoom } from './partial-room.ts';

/**
 * The tasks of a partial restore. A pod can end at any moment, so each task begins by reading the journal in the cluster, and goes on
 * from the stage that it finds:
 *
 * 1. `loading`: the staging area may be incomplete. The copy starts over.
 * 2. `compared`: the staging area equals the scratch cluster.
 * 3. `publishing`: applications may see the part. From here on it is never discarded.
 * 4. `published`, and on request `undoing` and `undone`.
 *
 * The entry also names the one pod that may act. A pod that was thought lost stops once it finds another's name there.
 */

interface Entry {
  holder: string;
  stage: 'loading' | 'compared' | 'publishing' | 'published' | 'undoing' | 'undone';
  destination: Destination;
  plan?: unknown;
  outcome?: PartOutcome;
}

export interface Restoring {
  job: Omit<PartialJob, 'engine' | 'hosts' | 'tls' | 'scratch'>;
  target: PartTarget;
  scratch?: ClusterAccess | undefined;
  show(activity: string): void;
  signal: AbortSignal;
}

/** A connection to a primary that has lost power would hang for many minutes. */
const watchdog = { everyMs: 2000, failures: 3 };

const overtaken = (): Error => new Error('a later attempt has taken over');

class Journal {
  readonly #target: PartTarget;
  readonly #holder = randomUUID();
  entry: Entry | undefined;

  constructor(target: PartTarget) {
    this.#target = target;
  }

  async read(): Promise<Entry | undefined> {
    const text = await this.#target.journal.read();
    return text === undefined ? undefined : JSON.parse(text);
  }

  /** Takes over from any earlier attempt. */
  async begin(entry: Omit<Entry, 'holder'>): Promise<void> {
    const own = { ...entry, holder: this.#holder };
    await this.#target.journal.write(JSON.stringify(own));
    this.entry = own;
  }

  async note(change: Partial<Entry>): Promise<void> {
    await this.assertHeld();
    if (this.entry) await this.begin({ ...this.entry, ...change });
  }

  async assertHeld(): Promise<void> {
    if (this.entry && (await this.read())?.holder !== this.#holder) throw overtaken();
  }
}

/** Resolves with what the cluster has of the restore afterwards. */
export async function runPartialTask(restoring: Restoring): Promise<PartOutcome | undefined> {
  const { job, target, signal } = restoring;
  const journal = new Journal(target);
  const ended = new AbortController();
  async function watch(): Promise<never> {
    for (let failures = 0; ; failures++) {
      await sleep(watchdog.everyMs, undefined, { signal: AbortSignal.any([signal, ended.signal]) });
      try {
        await target.assertPrimary();
        await journal.assertHeld();
        failures = -1;
      } catch (error) {
        if (failures + 1 >= watchdog.failures) throw error;
      }
    }
  }
  const tasks = { check, copy, discard, undo, expire };
  try {
    await target.assertPrimary();
    return await Promise.race([tasks[job.task](restoring, journal, await journal.read()), watch()]);
  } finally {
    ended.abort();
  }
}

type Task = (
  restoring: Restoring,
  journal: Journal,
  found: Entry | undefined,
) => Promise<PartOutcome | undefined>;

const isPublished = (
  entry: Entry | undefined,
): entry is Entry & { stage: 'published' | 'undoing' | 'undone' } =>
  entry !== undefined && ['published', 'undoing', 'undone'].includes(entry.stage);

const check: Task = async (restoring, _journal, found) => {
  if (isPublished(found)) return found.outcome;
  if (!found) await destinationOf(restoring);
  return undefined;
};

/** Without `as` and `replace`, the part gets its own name if that is free. */
async function destinationOf({ job: { part, as, replace }, target }: Restoring): Promise<Destination> {
  const own = part.table ?? part.database;
  const isTaken = await target.exists(as ?? own);
  if (replace || !isTaken) return { name: as ?? own, replaces: replace };
  const name = as ?? withSuffix(own, `restored_${part.id.slice(0, 8)}`);
  if (as !== undefined || (await target.exists(name)))
    throw refusal(`${name} exists already: choose another name with "as"`);
  return { name, replaces: false };
}

const copy: Task = async (restoring, journal, found) => {
  if (isPublished(found)) return found.outcome;
  if (found && found.stage !== 'loading') await journal.begin(found);
  else await stage(restoring, journal, found);
  return publish(restoring, journal);
};

async function stage(restoring: Restoring, journal: Journal, earlier: Entry | undefined): Promise<void> {
  const { target, scratch, show, signal } = restoring;
  if (!scratch) throw new QuorateError('CONFIG_INVALID', 'the job names no scratch cluster');
  if (earlier) {
    await journal.begin(earlier);
    await target.discard(earlier.destination);
  }
  const destination = await destinationOf(restoring);
  const source = await target.openSource(scratch, destination);
  if (source.gainedRights.length > 0)
    throw refusal(
      `the backup has code that runs with more rights than this namespace has, so only the cluster's owner can restore it: ${listed(source.gainedRights)}`,
    );
  await assertRoom(restoring, source);
  await journal.begin({ stage: 'loading', destination });
  const { plan, notes, ...pair } = await source.load((activity, doneBytes) =>
    show(`${activity}, ${sizeText(roundedDown(doneBytes))} copied`),
  );
  const { differences, skipped, ...extent } = await compare({
    ...pair,
    compared: new Map(),
    isAtRest: true,
    catchUp: async () => true,
    async pace(activity) {
      signal.throwIfAborted();
      show(activity);
    },
  });
  // A lost primary also looks like a difference.
  await target.assertPrimary();
  if (differences.length > 0) throw new QuorateError('COPY_DIFFERS', listed(differences));
  const checked = `${extentOf(extent)}${skipped.length > 0 ? `; not compared: ${listed(skipped, 400)}` : ''}`;
  await journal.note({ stage: 'compared', plan, outcome: { name: destination.name, checked, notes } });
}

async function assertRoom({ job, target }: Restoring, source: PartSource<unknown>): Promise<void> {
  const { usedBytes = 0, capacityBytes = job.volume?.bytes } = (await target.volume()) ?? {};
  const problem =
    capacityBytes && lackOfRoom({ usedBytes, capacityBytes, maxBytes: job.volume?.maxBytes }, source);
  if (problem) throw refusal(problem);
}

/** `during` is the stage in which applications may see a change, and `before` the one to return to if they have seen none. */
async function move(
  journal: Journal,
  [before, during]: [Entry['stage'], Entry['stage']],
  act: PartTarget['publish'],
): Promise<Moved> {
  const { stage: found, destination, plan } = journal.entry as Entry;
  await journal.note({ stage: during });
  try {
    return await act({ destination, plan, save: (next) => journal.note({ plan: next }) });
  } catch (error) {
    const isUnchanged = isError(error, 'PARTIAL_RESTORE_REFUSED') || isError(error, 'PARTIAL_RESTORE_BUSY');
    // An earlier attempt may have changed something.
    if (isUnchanged && found === before) await journal.note({ stage: before });
    throw error;
  }
}

/** They must fit into the pod's termination message. */
function shortened(notes: string[]): string[] {
  let bytes = 0;
  const shown = notes.filter((note) => {
    bytes += Buffer.byteLength(JSON.stringify(note));
    return bytes <= 2500;
  });
  if (shown.length === notes.length) return notes;
  console.log(notes.join('\n'));
  return [...shown, `and ${notes.length - shown.length} more notes`];
}

async function publish({ target, show }: Restoring, journal: Journal): Promise<PartOutcome> {
  const compared = journal.entry?.outcome as PartOutcome;
  show(`giving the copy the name ${compared.name}`);
  const { kept, notes } = await move(journal, ['compared', 'publishing'], target.publish);
  const outcome = { ...compared, kept, notes: shortened([...notes, ...compared.notes]) };
  await journal.note({ stage: 'published', outcome });
  return outcome;
}

const discard: Task = async (restoring, journal, found) => {
  if (!found || isPublished(found)) return found?.outcome;
  await journal.begin(found);
  if (found.stage === 'publishing') {
    const outcome = await publish(restoring, journal).catch((error: unknown) =>
      isError(error, 'PARTIAL_RESTORE_REFUSED') ? undefined : Promise.reject(error),
    );
    if (outcome) return outcome;
  }
  await journal.note({ stage: 'loading' });
  await restoring.target.discard(found.destination);
  return undefined;
};

const forgotten = (): Error =>
  refusal('the cluster has no record of this restore. It may have been restored or upgraded since');

const undo: Task = async ({ target, show }, journal, found) => {
  if (!isPublished(found)) throw forgotten();
  if (found.stage === 'undone') return found.outcome;
  await journal.begin(found);
  show('bringing back what was replaced');
  const { kept, notes } = await move(journal, ['published', 'undoing'], target.undo);
  const outcome: PartOutcome = {
    ...(found.outcome as PartOutcome),
    kept,
    notes: shortened(notes),
    isUndone: true,
  };
  await journal.note({ stage: 'undone', outcome });
  return outcome;
};

const expire: Task = async ({ target }, journal, found) => {
  if (!isPublished(found)) throw forgotten();
  if (found.stage === 'undoing') throw refusal('an undo was interrupted');
  await journal.begin(found);
  await target.drop(found.stage === 'undone' ? 'undone' : 'replaced');
  const outcome = { ...(found.outcome as PartOutcome), kept: undefined };
  await journal.note({ outcome, plan: undefined });
  return outcome;
};
