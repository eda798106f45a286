import { setTimeout as sleep } from 'node:timers/promises';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import { counted } from '../../../reconciler/counted.ts';
import { done } from '../../../reconciler/step.ts';
import { type Departure, withDeparture } from '../../state/departure.ts';
import { annotatePod } from './objects.ts';

export interface EndSessions {
  name: string;
  uid: string;
  ip: string;
  departure: Departure;
  isLast: boolean;
}

/**
 * The step of an engine with `Rules.sessions`. `end` closes the sessions of clients, but not those of replication or of
 * Quorate, and returns their number. It returns `undefined` if the member takes writes by now.
 */
export const endSessions =
  (end: (ip: string, context: ActContext) => Promise<number | undefined>): StepAction<EndSessions> =>
  async ({ name, uid, ip, departure, isLast }, context) => {
    const record = (value: Departure | null): Promise<StepOutcome> =>
      annotatePod({ name, uid, annotations: withDeparture(value) }, context);
    // First, because a round that cannot be recorded would repeat without limit.
    const recorded = await record(departure);
    if (recorded.outcome === 'moved') return recorded;
    const count = await end(ip, context);
    if (count === undefined) return { outcome: 'nothing', detail: 'it takes writes again' };
    if (isLast) await record(departure.isCutover ? { ...departure, isOver: true } : null);
    return { outcome: 'done', detail: counted(count, 'session') };
  };

export interface AwaitService {
  /** By default a second, which is kube-proxy's default `minSyncPeriod`. */
  waitMs?: number;
}

export const awaitService =
  (isSimulated: boolean): StepAction<AwaitService> =>
  async ({ waitMs = 1000 }, { signal }) =>
    isSimulated ? done : sleep(waitMs, done, { signal });
