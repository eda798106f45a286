import { z } from 'zod';
import { sortedJson } from '../reconciler/digest.ts';
import { certificateFiles } from './tls/certificates.ts';

/**
 * The notes of a cluster: what must be remembered even if every pod, claim and service is deleted by hand.
 * They live in an annotation of the custom resource, because deleting that is deleting the cluster. Each change
 * of them is written before what it allows is done.
 */
export const notesAnnotation = 'quorate.io/notes';

/** On the resource: to the data of this version a person wants to go back, whatever was written since. */
export const backToAnnotation = 'quorate.io/back-to';

/** Far more than are ever given, and far less than member names can hold: what is higher was not written by us. */
export const storedNumber = z.number().int().min(0).max(99_999_999);

/** The fields that the shared part reads. An engine declares its own in `Rules.state`. */
const notesSchema = z.object({
  /** How many members the cluster began with. While it has not formed, 0 means that it is to begin anew, after `lastNumber`. */
  seeds: storedNumber,
  /** The group of each of them, where members are in groups. */
  seedGroups: z.array(z.string()).optional(),
  /** The highest member number ever given. A number is never given twice. */
  lastNumber: storedNumber,
  /** True once they have formed a cluster: from then on no member is ever started as a new cluster. */
  formed: z.boolean(),
  /** It has formed, or will, before the backup is brought in that it begins with. Clients find nobody until that is done. */
  loading: z.literal(true).optional(),
  /** The version that members are started with, so that no pod made in passing is an upgrade nobody decided. */
  version: z.string(),
  /** The last `spec.config` with which the cluster was healthy, as JSON, see working-config.ts. */
  workingConfig: z.string().optional(),
  /** The digest of a later one that did not work, and why. */
  refusedConfig: z.object({ attempt: z.string(), why: z.string() }).optional(),
  /** When the latest backup was due that its schedule has asked for, in milliseconds since 1970. */
  backedUpAtMs: z.number().int().optional(),
  /** When it was last asked to prove that a backup can be restored. */
  drilledAtMs: z.number().int().optional(),
  /** While members still run another version than that: the version that they are brought from. */
  upgradingFrom: z.string().optional(),
  /** Members may list each other under addresses where TLS is spoken, with this certificate. */
  tls: certificateFiles.optional(),
  /** Who votes, where members without a majority cannot say so: their names. */
  voters: z.array(z.string()).optional(),
  /** Where a database elects nobody: whom Quorate lets lead. */
  leader: z
    .object({
      name: z.string(),
      /** The uid of the claim that has its data. In another one of that name there is nothing. */
      claim: z.string(),
      /** The processes that may have confirmed writes to it, by the names of their members: all that were told to follow it. */
      followers: z.record(z.string(), z.string()),
      /**
       * Names what those have in common who have all its data. Somebody else may take over only while this is here: the leader
       * then takes no writes without a copy.
       */
      history: z.string().optional(),
      /** The member that it is handing over to: either of them may lead by now. */
      heir: z.string().optional(),
      /**
       * So many of the followers have each write that was confirmed, where one of them need not be enough. Absent where nobody may
       * take over.
       */
      copies: z.number().int().min(1).optional(),
      /** How many were promoted up to this one, where each begins a line of its own. */
      timeline: z.number().int().min(1).optional(),
    })
    .optional(),
});

export type Notes = z.infer<typeof notesSchema>;

export type NotesFact =
  | { state: 'absent' }
  | { state: 'recorded'; notes: Notes }
  | { state: 'damaged'; text: string };

/** Notes of a cluster that began with more members than its kind can have were not written by us. */
export function parseNotes(
  text: string | undefined,
  mostMembers: number,
  state?: z.ZodType<object>,
): NotesFact {
  if (text === undefined) return { state: 'absent' };
  try {
    const stored: unknown = JSON.parse(text);
    const notes = { ...notesSchema.parse(stored), ...state?.parse(stored) };
    if (notes.seeds <= mostMembers) return { state: 'recorded', notes };
  } catch {
    // Not JSON, or not of the schema.
  }
  return { state: 'damaged', text };
}

/** The numbers of the members that a cluster begins with, which has not formed: the last that were given. */
export const seedNumbers = ({ seeds, lastNumber }: Notes): number[] =>
  Array.from({ length: seeds }, (_, index) => lastNumber - seeds + 1 + index);

/** Whether it is noted with whom the cluster begins. */
export const hasBegun = (notes: Notes | undefined): boolean =>
  notes !== undefined && (notes.formed || notes.seeds > 0);

/** Whether clients may come. Before that, nobody was promised anything. */
export const isOpen = (notes: Notes | undefined): boolean => notes?.formed === true && !notes.loading;

export const formatNotes = (notes: Notes): string => sortedJson(notes);
