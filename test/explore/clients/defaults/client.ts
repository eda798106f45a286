import { setTimeout as sleep } from 'node:timers/promises';
import type { Binding } from '../driver.ts';

/** An application as the driver's README shows it. It sets no timeout, and never closes a connection that the driver keeps. */
export interface DefaultClient {
  /** Overwrites one entry through the driver's pool. */
  write(lane: number): Promise<unknown>;
  /** Waits for writes, and sends nothing of its own. It ends when the driver says that it has given up. */
  wait?(onHeard: () => void): Promise<unknown>;
}

/**
 * `options` is the binding's `node-options`, for a client that uses the suggested timeouts. The workarounds are those of
 * docs/operations/client-failover.md, for bugs of the driver.
 */
export type StartClient = (
  binding: Binding,
  options: object | undefined,
  hasWorkarounds: boolean,
) => DefaultClient;

export const never: Promise<never> = new Promise(() => undefined);

/** For a driver without a pool: one connection, until the driver has closed it. */
export function shared<Open>(
  open: () => Promise<Open>,
  closed: (open: Open) => unknown,
): () => Promise<Open> {
  let current: Promise<Open> | undefined;
  return () => {
    if (current !== undefined) return current;
    current = open();
    void current
      .then(closed)
      .catch(() => sleep(100))
      .then(() => {
        current = undefined;
      });
    return current;
  };
}
