import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf, QuorateError } from '../../../errors/catalogue.ts';
import type { Access } from '../../../reconciler/backup.ts';
import { openSession, type Session } from '../client/session.ts';
import { ownUser } from '../client/users.ts';
import { cassandraError } from '../errors.ts';
import { ports } from '../pod/start.ts';

const answerTimeoutMs = 60_000;

/** How long to retry. Long enough for a member to restart. */
const patienceMs = 300_000;

/** Retries while the member is unreachable, then rejects with CASSANDRA_UNREACHABLE. A QuorateError is not retried. */
export async function patiently<Result>(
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
      endMs ??= performance.now() + patienceMs;
      if (performance.now() > endMs)
        throw cassandraError('CASSANDRA_UNREACHABLE', `${host}: ${messageOf(error)}`);
    }
  }
}

/** Queries a member as Quorate's own user, with retries. */
export const askPatiently = <Result>(
  host: string,
  { tls, signal, password = '' }: Access,
  run: (session: Session) => Promise<Result>,
): Promise<Result> =>
  patiently(host, signal, async () => {
    const session = await openSession(host, ports.client, {
      signal: AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)]),
      tls: tls && { authority: tls.authority, name: host },
      user: { name: ownUser, password },
    });
    return run(session).finally(() => session.close());
  });
