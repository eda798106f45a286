import { isDeepStrictEqual } from 'node:util';
import type { Plan, Step } from './contract.ts';
import { isSameText } from './secrets.ts';

/** One difference between two plans, for display. */
export interface Difference {
  /** E.g. `situation`, `steps`, `steps.1.args.uid`, `status.phase`, `status.conditions.Available.reason`. */
  part: string;
  recorded: string;
  replayed: string;
}

/** The most significant differences come first. Pure. */
export function differencesOf(recorded: Plan, replayed: Plan): Difference[] {
  return [
    ...leaves('situation', recorded.reason, replayed.reason),
    ...leaves('message', recorded.message, replayed.message),
    ...leaves('about', recorded.about, replayed.about),
    ...stepDifferences(recorded.steps, replayed.steps),
    ...leaves('status', statusOf(recorded), statusOf(replayed)),
    ...leaves('blocked', recorded.blocked, replayed.blocked),
    ...leaves('requeueAfterMs', recorded.requeueAfterMs, replayed.requeueAfterMs),
  ];
}

/** Human-readable fields, whose wording may change in any release. */
const prose =
  /^(message|steps\.\d+\.(why|args\.(notes|last)\.(.+\.)?message)|blocked\.(rule|evidence|action)|status\.reason|status\.(.+\.)?message)$/;

export const isProse = ({ part }: Difference): boolean => prose.test(part);

/** A condition or status field that the recording version did not report yet. */
export const isNewInStatus = ({ part, recorded }: Difference): boolean =>
  part.startsWith('status.') && recorded === shown(undefined);

/** Reports both lists if the steps differ, and otherwise the arguments that differ. */
function stepDifferences(recorded: Step[], replayed: Step[]): Difference[] {
  const [before, after] = [recorded, replayed].map((steps) => steps.map(nameOf).join(', ') || 'none');
  if (before === undefined || after === undefined || before === after)
    return leaves('steps', recorded, replayed);
  return [{ part: 'steps', recorded: before, replayed: after }];
}

const nameOf = ({ step, subject }: Step): string => (subject === undefined ? step : `${step} ${subject}`);

/** Conditions are matched by type, regardless of order. */
function statusOf({ status }: Plan): object | undefined {
  if (status === undefined) return undefined;
  const conditions = status.conditions.map(({ type, ...rest }) => [type, rest] as const);
  return { ...status, conditions: Object.fromEntries(conditions) };
}

/** The deepest paths at which two values differ. */
function leaves(part: string, recorded: unknown, replayed: unknown): Difference[] {
  if (isDeepStrictEqual(recorded, replayed)) return [];
  // A variable that the plan itself sets is also redacted in the record.
  if (typeof recorded === 'string' && typeof replayed === 'string' && isSameText(recorded, replayed))
    return [];
  if (!isBranch(recorded) || !isBranch(replayed) || Array.isArray(recorded) !== Array.isArray(replayed)) {
    return [{ part, recorded: shown(recorded), replayed: shown(replayed) }];
  }
  const fields = [...new Set([...Object.keys(recorded), ...Object.keys(replayed)])];
  return fields.flatMap((field) => leaves(`${part}.${field}`, recorded[field], replayed[field]));
}

const isBranch = (value: unknown): value is Record<string, unknown> =>
  typeof value === 'object' && value !== null;

const shown = (value: unknown): string =>
  value === undefined ? 'nothing' : typeof value === 'string' ? value : JSON.stringify(value);
