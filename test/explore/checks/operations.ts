import type { Finding } from './finding.ts';
import { conditionOf, isTrue, type Seen } from './objects.ts';

/** Check 4: an operation fails only for a cause that the history has given it. */

export interface CommandResult {
  isDone: boolean;
  output: string;
  /** By a signal that the explorer did not send. */
  isKilled: boolean;
}

const failure = (evidence: string): Finding[] => [{ rule: 'operation-fails', evidence }];

/** No fault excuses a crash. */
export function judgeCommand(
  line: string,
  { isDone, isKilled, output }: CommandResult,
  mayFail: boolean,
): Finding[] {
  if (isDone) return [];
  const hasCrashed = isKilled || /^ {4}at .+:\d+:\d+\)?$/m.test(output);
  return hasCrashed || !mayFail
    ? failure(`${line} ${hasCrashed ? 'crashed' : 'failed'}: ${output.slice(-500)}`)
    : [];
}

export const hasFailed = (request: Seen): boolean =>
  isTrue(request, 'Failed') || Object(request.status).state === 'Failed';

/** `restores` counts the round's restores in place and their undoing. Each ends what runs beside it. */
export const judgeRequests = (requests: Seen[], restores: number): Finding[] =>
  requests
    .filter((request) => hasFailed(request) && restores <= (request.kind === 'Restore' ? 1 : 0))
    .flatMap((request) => {
      const { message } = conditionOf(request, 'Failed') ?? conditionOf(request, 'Complete') ?? {};
      return failure(`${request.kind} ${request.metadata.name} failed without a fault: ${message}`);
    });

/** A request that keeps retrying turns `Failed` only after a long backoff. */
export const judgeRetries = (pending: string): Finding[] =>
  /attempt [2-9] failed/.test(pending) ? failure(`without a fault, ${pending}`) : [];
