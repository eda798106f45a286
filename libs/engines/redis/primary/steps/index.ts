import type { ActContext, StepAction, StepOutcome } from '../../../../reconciler/contract.ts';
import type { RedisNode } from '../../client/client.ts';
import { isRedisError } from '../../errors.ts';
import type { NodeFact } from '../../facts.ts';
import { nobody } from '../facts.ts';

/** Steps on a primary and its replicas. Each looks at them again before it does anything. */

/** The process that was seen, and where. */
export interface Process {
  ip: string;
  id: string;
}

export interface Lead extends Process {
  /** How far it had the writes of all when it was chosen. */
  offset: number | null;
}

export interface CopyPrimary extends Process {
  from: Process;
}

export interface NeedCopies extends Process {
  /** One of these must have all that the primary has; without any, it goes on alone. */
  copies: Process[];
}

export interface LetLead extends Process {
  to: Process;
}

/** Runs with a connection to the server at that address. */
type At = <Result>(
  ip: string,
  context: ActContext,
  run: (node: RedisNode) => Promise<Result>,
) => Promise<Result>;

const moved = (detail: string): StepOutcome => ({ outcome: 'moved', detail });
const done: StepOutcome = { outcome: 'done' };

export function primarySteps(at: At): Record<string, StepAction> {
  /** Runs where the very process that was seen is there. */
  const atSeen = (
    { ip, id }: Process,
    context: ActContext,
    run: (node: RedisNode, said: NodeFact) => Promise<StepOutcome>,
  ): Promise<StepOutcome> =>
    at(ip, context, async (node) => {
      const said = await node.look();
      return said.id === id ? run(node, said) : moved('it was started again meanwhile');
    });

  return {
    lead: (args: Lead, context) =>
      atSeen(args, context, async (node, { of, follows, copy }) => {
        if (of === null) return { outcome: 'nothing', detail: 'it leads already' };
        if (follows !== nobody[0] || copy?.offset !== args.offset)
          return moved('it copies another one by now');
        await node.lead();
        return done;
      }),

    turnAway: (args: Process, context) =>
      atSeen(args, context, async (node, { of }) => {
        if (of === null) return moved('it leads by now');
        await node.copy(null);
        return done;
      }),

    copyPrimary: ({ from, ...args }: CopyPrimary, context) =>
      atSeen(from, context, async (_primary, { of }) => {
        if (of !== null) return moved('its primary does not lead any more');
        return atSeen(args, context, async (node) => {
          await node.copy(from.ip);
          return done;
        });
      }),

    needCopies: ({ copies, ...args }: NeedCopies, context) =>
      atSeen(args, context, async (node, { of }) => {
        if (of !== null) return moved('it does not lead any more');
        await node.needCopies(copies.length > 0);
        if (copies.length === 0) return done;
        const all = await node.position();
        for (const { ip } of copies) {
          const { history, offset } = await at(ip, context, (copy) => copy.position());
          if (history === all.history && offset >= all.offset) return done;
        }
        return moved('no replica has all data yet');
      }),

    letLead: ({ to, ...args }: LetLead, context) =>
      atSeen(args, context, async (node, { of }) => {
        if (of !== null) return moved('it does not lead any more');
        try {
          await node.handOver(to.ip);
        } catch (error) {
          if (isRedisError(error, 'REDIS_REFUSED')) return moved((error as Error).message);
          throw error;
        }
        const { of: after } = await node.look();
        return after === null ? moved('its replica did not get all data in time') : done;
      }),
  };
}
