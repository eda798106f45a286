import { shiftClock } from './clock.ts';
import { connectThroughTunnel } from './tunnel.ts';
import { followWrites } from './writes.ts';

/**
 * Preloaded into a worker (`node --import`), so that the worker has no fault injection code. Journals its writes, kills
 * or stops it at one, tunnels its connections to members, and skews its clock.
 */
export interface HookOptions {
  /** Where the journal is. */
  folder: string;
  worker: string;
  /** The port of the tunnel to the members. */
  tunnelPort: number;
  clockSkewMs: number;
}

/** The environment variable with the options. */
export const hookVariable = 'QUORATE_TEST_HOOK';

const given = process.env[hookVariable];
if (given !== undefined) {
  const options = JSON.parse(given) as HookOptions;
  followWrites(options);
  connectThroughTunnel(options.tunnelPort);
  if (options.clockSkewMs !== 0) shiftClock(options.clockSkewMs);
}
