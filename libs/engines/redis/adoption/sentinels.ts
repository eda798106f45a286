import type { SourceServer } from '../../../sdk/internal/plan.ts';
import { ownClientName } from '../client/client-sessions.ts';
import { redisError } from '../errors.ts';
import { managedField } from '../sentinel/answers.ts';
import { atSource, type Session } from '../source/sessions.ts';

/**
 * The Sentinels of an adopted source. Until the pause they fail over as before, which only holds up the adoption. From then on they
 * are disarmed: a fenced primary looks down to them, a replica that they promoted would take writes that are never copied, and the
 * DNS names that they know soon lead to the new primary.
 *
 * Each Sentinel keeps that state in its own configuration, so any process can rearm it.
 */

export type Instance = Record<string, string | undefined>;

/** It is added to `down-after-milliseconds`, which so is kept. */
const neverDownMs = 1_000_000_000;

/** Under these names no server knows them. So a Sentinel reconfigures no server, even for SENTINEL FAILOVER, and learns of no other. */
const disabled = ['SLAVEOF', 'REPLICAOF', 'FAILOVER', 'INFO', 'PUBLISH'];

const maxPeers = 20;

/** Sentinels' own links, and connections that have had no time to give their name. */
const spared = RegExp(` (name=(${ownClientName}|sentinel-\\w+-cmd)|age=0)( |$)`);

async function instances({ call }: Session, ...args: string[]): Promise<Instance[]> {
  const lists = await call<string[][]>('SENTINEL', ...args);
  return lists.map((fields) =>
    Object.fromEntries(fields.flatMap((name, index) => (index % 2 === 0 ? [[name, fields[index + 1]]] : []))),
  );
}

/** The primaries that it monitors. Quorate's own endpoint, to which an old DNS name may lead by now, has none. */
export const mastersAt = async (sentinel: Session): Promise<Instance[]> =>
  (await instances(sentinel, 'masters')).filter((master) => master[managedField] === undefined);

const downAfterOf = (master: Instance): number => Number(master['down-after-milliseconds']);

const isDisarmed = (master: Instance): boolean => downAfterOf(master) >= neverDownMs;

/** One command, so that a Sentinel has all of it or none. */
async function setArmed({ call }: Session, master: Instance, isArmed: boolean): Promise<void> {
  const names = disabled.flatMap((name) => [
    'rename-command',
    name,
    isArmed ? name : `QUORATE-FENCED-${name}`,
  ]);
  const downAfterMs = (downAfterOf(master) % neverDownMs) + (isArmed ? 0 : neverDownMs);
  await call('SENTINEL', 'SET', master['name'] ?? '', ...names, 'down-after-milliseconds', downAfterMs);
}

/** A Sentinel never forgets a peer, so those that are down are left out. */
async function peersOf(sentinel: Session, server: SourceServer): Promise<SourceServer[]> {
  const [master] = await mastersAt(sentinel);
  const peers = master ? await instances(sentinel, 'sentinels', master['name'] ?? '') : [];
  // No certificate names a pod's IP.
  const tls =
    server.tls && ({ ...server.tls, mode: server.tls.mode === 'require' ? 'require' : 'verify-ca' } as const);
  return peers
    .filter(({ flags = '' }) => !flags.includes('s_down'))
    .slice(0, maxPeers)
    .map(({ ip = '', port }) => ({ ...server, host: ip, port: Number(port), tls }));
}

/** The Sentinel in the source's pod, and the others that it knows. */
export const allSentinels = async (server: SourceServer): Promise<SourceServer[]> => [
  server,
  ...(await atSource({ server }, (sentinel) => peersOf(sentinel, server))),
];

/**
 * Rejects if a failover has begun before: another server may then have writes. `runId` is the source's. Its clients are disconnected,
 * because some learn of a new address only when they reconnect. Resolves with the IP, which outlasts the move of its DNS name.
 */
export const disarm = (server: SourceServer, runId: string | undefined): Promise<string | undefined> =>
  atSource({ server }, async (sentinel) => {
    const { call, socket } = sentinel;
    const [before] = await mastersAt(sentinel);
    if (!before) return undefined;
    if (!isDisarmed(before)) await setArmed(sentinel, before, false);
    const [master] = await mastersAt(sentinel);
    if (master?.['flags']?.includes('failover_in_progress') || master?.['runid'] !== runId)
      throw redisError(
        'REDIS_TOO_BUSY',
        `the Sentinel at ${server.host} fails over, or names another primary`,
      );
    const clients = (await call<string>('CLIENT', 'LIST')).split('\n').filter((line) => !spared.test(line));
    const ids = clients.flatMap((line) => /^id=(\d+)/.exec(line)?.[1] ?? []);
    await Promise.all(ids.map((id) => call('CLIENT', 'KILL', 'ID', id)));
    return socket.remoteAddress;
  });

/** It does nothing to a Sentinel that is not disarmed. */
export const rearm = (server: SourceServer): Promise<void> =>
  atSource({ server }, async (sentinel) => {
    for (const master of (await mastersAt(sentinel)).filter(isDisarmed))
      await setArmed(sentinel, master, true);
  });
