import type { CompanionContext } from '../../../sdk/internal/plan.ts';
import { openSentinelServer } from './server.ts';
import type { SentinelSettings } from './settings.ts';
import { type View, watchPrimary } from './watch.ts';

/**
 * The container `sentinel` of each member. It answers as Sentinel does, and decides nothing.
 *
 * Redis' own Sentinel cannot do this: it reconfigures the replicas that it finds, and publishes `+switch-master` only for another
 * address, while the primary's Service keeps its own.
 */
export async function runSentinel({
  settings: given,
  podIp,
  listen,
  signal,
}: CompanionContext): Promise<void> {
  const settings = given as SentinelSettings;
  const view: View = { isDown: false, hasReplica: false };
  const server = await openSentinelServer(settings, view, listen);
  try {
    await watchPrimary({ settings, podIp, view, onSwitch: server.announceSwitch, signal });
  } finally {
    server.close();
  }
}
