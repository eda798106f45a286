import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import { portFor } from '../ports.ts';
import type { SentinelSettings } from './settings.ts';

/**
 * Finds out whether the primary is up, whether it has a replica, and when it changes. That decides only flags and events: the address
 * that clients get is always the Service's.
 *
 * It sends nothing but ROLE, as the user `health`, to the member in this pod and to the primary's Service.
 */

export interface View {
  isDown: boolean;
  hasReplica: boolean;
}

/** `upstream`: the address that a replica with a working link replicates from. `busy`: it answers with an error. */
type Role = { is: 'primary'; replicas: number } | { is: 'replica'; upstream?: string } | { is: 'busy' };

const lookEveryMs = 500;
const timeoutMs = 1000;

/** In a switchover, the primary is unknown for a look or two. */
const downAfterLooks = 5;

function connectTo(host: string, { tls }: SentinelSettings): Redis {
  return new Redis({
    ...{ host, port: portFor(tls !== undefined), username: 'health', password: 'any', protocol: 2 },
    // No secret is sent, and no certificate names a pod's IP.
    ...(tls && { tls: { rejectUnauthorized: false } }),
    ...{ connectTimeout: timeoutMs, commandTimeout: timeoutMs, disconnectTimeout: 0, retryStrategy: null },
    ...{ enableReadyCheck: false, disableClientInfo: true },
  }).on('error', () => undefined);
}

/** `undefined` if the server does not answer. The connection is then closed. */
async function roleOf(redis: Redis): Promise<Role | undefined> {
  try {
    const [role, upstream, replicas, link] = (await redis.call('ROLE')) as unknown[];
    if (role === 'master') return { is: 'primary', replicas: (replicas as unknown[]).length };
    return {
      is: 'replica',
      ...((link === 'connected' || link === 'sync') && { upstream: String(upstream) }),
    };
  } catch (error) {
    if ((error as Error).name === 'ReplyError') return { is: 'busy' };
    redis.disconnect();
    return undefined;
  }
}

/** On a new connection, because an old one stays with the former primary. */
async function roleBehindService(settings: SentinelSettings): Promise<Role | undefined> {
  const redis = connectTo(settings.primaryHost, settings);
  return roleOf(redis).finally(() => redis.disconnect());
}

export interface Watching {
  settings: SentinelSettings;
  podIp: string;
  /** Is kept up to date. */
  view: View;
  onSwitch(): void;
  signal: AbortSignal;
}

/** Resolves once the signal is aborted and the member has stopped: a terminating primary stays in its Service until its switchover. */
export async function watchPrimary({ settings, podIp, view, onSwitch, signal }: Watching): Promise<void> {
  let member = connectTo(podIp, settings);
  let [announced, failedLooks]: [string | undefined, number] = [undefined, 0];
  for (; ; await sleep(lookEveryMs)) {
    // A switchover ends the member's connections.
    if (member.status === 'end') member = connectTo(podIp, settings);
    const own = await roleOf(member);
    if (!own && signal.aborted) return;
    const primary = own?.is === 'primary' ? podIp : own?.is === 'replica' ? own.upstream : undefined;
    announced ??= primary;
    const isSettled = primary !== undefined && primary === announced;
    const behindService = isSettled ? undefined : await roleBehindService(settings);
    // Clients reconnect on this event, so it waits until the Service has followed.
    if (primary !== undefined && !isSettled && behindService?.is === 'primary') {
      announced = primary;
      onSwitch();
    }
    const isUp = primary !== undefined || (behindService !== undefined && behindService.is !== 'replica');
    failedLooks = isUp ? 0 : failedLooks + 1;
    view.isDown = failedLooks >= downAfterLooks;
    const asked = behindService?.is === 'primary' ? behindService : own;
    if (asked?.is === 'primary') view.hasReplica = asked.replicas > 0;
    else if (primary !== undefined || view.isDown) view.hasReplica = !view.isDown;
  }
}
