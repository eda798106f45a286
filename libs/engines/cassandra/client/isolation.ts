import { setTimeout as sleep } from 'node:timers/promises';
import {
  answer,
  currentTimers,
  type Facts,
  lastedMs,
  messageOf,
  RecentlyUsed,
} from '../../../sdk/internal/engine.ts';
import type { CassandraMemberStatus } from '../facts.ts';
import type { Connect } from './client.ts';
import type { PagedSession } from './session.ts';
import { textOf } from './session.ts';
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

/** The failure detector needs about 20 s. So before a restart, each member of a ring that looks whole reads from a peer. */
export async function withPeersTried(
  facts: Facts<CassandraMemberStatus>,
  connect: Connect,
  signal: AbortSignal,
): Promise<Facts<CassandraMemberStatus>> {
  const members = { ...facts.members };
  const pods = facts.pods.ok ? facts.pods.value : [];
  if (pods.length < 2 || pods.some(({ name }) => !members[name]?.ok)) return facts;
  const tries = pods.map(async ({ name, ip }) => {
    const read = await answer(
      connect(ip ?? '', AbortSignal.any([signal, AbortSignal.timeout(10_000)])).readFromPeer,
    );
    if (!read.ok) members[name] = read;
  });
  await Promise.all(tries);
  return { ...facts, members };
}

/** Gossip spreads a heartbeat within seconds, unless the ring is split. */
const unheardMs = 20_000;

const heartbeats = new RecentlyUsed<{ beat: string; sinceMs: number }>();

/** How many of these peers the member `id` still hears of. Cassandra 4.0 lacks the table. */
export async function peersHeard(
  { query }: Pick<PagedSession, 'query'>,
  id: string,
  peers: string[],
  nowMs: number,
): Promise<number> {
  const rows = await query('SELECT host_id, heartbeat FROM system_views.gossip_info').catch(() => []);
  return peers.filter((peer) => {
    const beat = rows
      .flatMap(([host, count]) => (textOf(host) === peer ? count?.toString('hex') : []))
      .join();
    const before = heartbeats.get(`${id} ${peer}`);
    if (before?.beat !== beat) heartbeats.set(`${id} ${peer}`, { beat, sinceMs: nowMs });
    const silence = `heartbeat ${id} ${peer} ${beat}`;
    const knownMs = before?.beat === beat ? nowMs - before.sinceMs : 0;
    // Most heartbeats change, so only one that has stood still gets a timer for the next worker.
    const isTimed = beat !== '' && (knownMs > 0 || currentTimers()?.wasRunning(silence));
    return !isTimed || lastedMs(silence, knownMs) < unheardMs;
  }).length;
}
