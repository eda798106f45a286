import { once, setMaxListeners } from 'node:events';
import { RecentlyUsed } from '../../libs/members/client/expiring.ts';

/**
 * A Lease lasts long enough for a holder that is short of CPU, which is too long after the loss of its node. A TCP handshake tells
 * the two apart, because the kernel answers it. So with each renewal, a holder names the addresses of its pod and of its servers:
 *
 * - The standby takes the Lease after half of its duration, if one of those addresses has stopped answering.
 * - The holder acts only within three quarters of that half after a renewal. Later it waits for the next one, and keeps the Lease.
 *
 * Safety rests on the second rule alone.
 */

export const shortDurationOf = (durationMs: number): number => durationMs / 2;

/** One handshake can fail because the standby itself was stalled. */
const failuresNeeded = 2;

export interface HolderProbe {
  /** Starts handshakes with the addresses that are new, or with all if the Lease is `isLate`. It does not wait for them. */
  probe(addresses: string[], isLate: boolean): void;
  isLost(addresses: string[]): boolean;
}

export function createHolderProbe(reaches: (addresses: string[]) => Promise<boolean>): HolderProbe {
  /** Only of addresses that have once answered, because a NetworkPolicy may keep the standby from the others. */
  const failures = new RecentlyUsed<number>();
  async function handshake(address: string): Promise<void> {
    if (await reaches([address])) failures.set(address, 0);
    else if (failures.has(address)) failures.set(address, (failures.get(address) ?? 0) + 1);
  }
  return {
    probe(addresses, isLate) {
      for (const address of addresses) if (isLate || failures.get(address) !== 0) void handshake(address);
    },
    isLost: (addresses) => addresses.some((address) => (failures.get(address) ?? 0) >= failuresNeeded),
  };
}

export interface Permits {
  /** A renewal that was sent at this time, by `performance.now()`, has succeeded. */
  renewed(sentAtMs: number): void;
  /** Resolves once the holder may act, with a signal that is aborted when it no longer may. Also resolves if `ended` is aborted. */
  next(ended: AbortSignal): Promise<AbortSignal>;
}

export function createPermits(durationMs: number): Permits {
  const trustedMs = 0.75 * shortDurationOf(durationMs);
  const renewals = new EventTarget();
  setMaxListeners(0, renewals);
  let permit = new AbortController();
  let timer: NodeJS.Timeout | undefined;
  const withdraw = (): void => permit.abort(new Error('the Lease was not renewed in time'));
  withdraw();
  return {
    renewed(sentAtMs) {
      const leftMs = sentAtMs + trustedMs - performance.now();
      if (leftMs <= 0) return;
      if (permit.signal.aborted) permit = new AbortController();
      clearTimeout(timer);
      timer = setTimeout(withdraw, leftMs).unref();
      renewals.dispatchEvent(new Event('renewed'));
    },
    async next(ended) {
      // An abort only ends the wait.
      if (permit.signal.aborted) await once(renewals, 'renewed', { signal: ended }).catch(() => undefined);
      return permit.signal;
    },
  };
}
