import { setTimeout as sleep } from 'node:timers/promises';
import { type BackupAccess, messageOf, QuorateError } from '../../../sdk/internal/plan.ts';
import { openAsOwnUser } from '../client/login.ts';
import type { Session } from '../client/session.ts';
import { cassandraError } from '../errors.ts';
import { ports } from '../pod/start.ts';

const answerTimeoutMs = 60_000;

/** How long to retry. Long enough for a member to restart. */
const timeoutMs = 300_000;

/** Retries while the member is unreachable, then rejects with CASSANDRA_UNREACHABLE. A QuorateError is not retried. */
export async function withRetries<Result>(
  host: string,
  signal: AbortSignal,
  run: () => Promise<Result>,
): Promise<Result> {
  for (let endMs: number | undefined; ; await sleep(1000, undefined, { signal })) {
    try {
      return await run();
    } catch (error) {
      signal.throwIfAborted();
      if (error instanceof QuorateError) throw error;
      endMs ??= performance.now() + timeoutMs;
      if (performance.now() > endMs)
        throw cassandraError('CASSANDRA_UNREACHABLE', `${host}: ${messageOf(error)}`);
    }
  }
}

/** Queries a member as Quorate's own user, with retries. */
export const queryWithRetries = <Result>(
  host: string,
  { tls, signal, ...login }: BackupAccess,
  run: (session: Session) => Promise<Result>,
): Promise<Result> =>
  withRetries(host, signal, async () => {
    const session = await openAsOwnUser(host, ports.client, login, {
      signal: AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)]),
      tls: tls && { authority: tls.authority, name: host },
    });
    return run(session).finally(() => session.close());
  });
