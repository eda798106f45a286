import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../../errors/catalogue.ts';
import type { PagedSession } from './session.ts';
import { ownUser } from './users.ts';

/** A member that reaches no peer still answers at ONE, but refuses every request at QUORUM. */

/** The refusal needs no network. A read that takes longer waits for a peer, which must not make this member look down. */
const refusalMs = 200;

/** Reads at TWO from `system_auth`, which every member must replicate. */
export async function readFromPeer({ rows }: PagedSession): Promise<void> {
  await Array.fromAsync(rows(`SELECT role FROM system_auth.roles WHERE role = '${ownUser}'`, 'two'));
}

/** Whether the member takes all its peers for down. CQL does not show the failure detector. */
export async function reachesNoPeer(session: PagedSession): Promise<boolean> {
  const done = new AbortController();
  const isRefused = readFromPeer(session).then(
    () => false,
    (error: unknown) => messageOf(error).includes('Cannot achieve consistency'),
  );
  return Promise.race([isRefused, sleep(refusalMs, false, { signal: done.signal })]).finally(() =>
    done.abort(),
  );
}
