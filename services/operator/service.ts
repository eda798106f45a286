import type { Engine } from '../../libs/reconciler/contract.ts';
import { digestKeyOf } from '../../libs/service/digest-key.ts';
import type { Check } from '../../libs/service/health.ts';
import type { Service } from '../../libs/service/run.ts';
import { observerService } from '../observer/service.ts';
import { watcherService } from '../watcher/service.ts';
import type { Term } from '../worker/election.ts';
import { workerService } from '../worker/service.ts';
import type { workerSettings } from '../worker/settings.ts';

/**
 * Watcher, worker and observer in one process. They keep separate connections, and communicate over the bus. The
 * worker's settings include the others'. If one fails, all stop.
 */
export function operatorService(engines: Engine[], term?: Term): Service<typeof workerSettings> {
  const parts = {
    watcher: watcherService(engines),
    worker: workerService(engines, term),
    observer: observerService(engines),
  };
  return async ({ config: given, log, health, ...context }) => {
    const config = { ...given, QUORATE_DIGEST_KEY: digestKeyOf(given) };
    const begun = new Map<string, Record<string, Check>>();
    const running = Object.entries(parts).map(([part, run]) => {
      const ready = (checks: Record<string, Check>) => {
        begun.set(part, checks);
        // The worker's readiness checks cover all servers.
        if (begun.size === Object.keys(parts).length) health.ready(begun.get('worker') ?? {});
      };
      return run({ ...context, config, log: log.child({ part }), health: { ...health, ready } });
    });
    await Promise.all(running).catch(async (error: unknown) => {
      // The Lease may be released only when no part writes any more.
      if (context.signal.aborted) await Promise.allSettled(running);
      throw error;
    });
  };
}
