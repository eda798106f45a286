import { isDeepStrictEqual } from 'node:util';
import type { Passwords } from '../../../members/auth/password.ts';
import type { AccessChange } from '../../../members/auth/users.ts';
import { takeConfig } from '../../../members/steps/config.ts';
import { changeAccess } from '../../../members/steps/users.ts';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import type { Connect, PostgresServer } from '../client/client.ts';
import { type Confirming, locationOf, nobodyEver, type Position, type ServerFact } from '../facts.ts';

/** Steps on the servers themselves. Each looks at them again before it does anything. */

/** The process that was seen, and where. */
export interface Process {
  name: string;
  ip: string;
  id: string;
}

export interface Follow extends Process {
  primary: Process & { host: string };
  /** It comes to it with TLS alone. */
  isSecured: boolean;
}

export interface BeginAnew extends Process {
  primary: Process;
  /** Now. Else it is about to be restarted anyway. */
  isRestarted: boolean;
}

export interface Lead extends Process {
  /** How far it had the writes of all when it was chosen. */
  position: Position;
  /** How many promotions there are with this one. No two are ever counted alike. */
  timeline: number;
  confirming: Confirming;
}

export interface Confirm extends Process {
  confirming: Confirming;
  /** How it was before: who is late with this must not undo what was decided since. */
  seen: Confirming;
}

export interface BringRest extends Process {
  /** The one that it succeeds. */
  primary: Process;
}

const moved = (detail: string): StepOutcome => ({ outcome: 'moved', detail });
const done: StepOutcome = { outcome: 'done' };

/** How long a server may take to answer, in milliseconds. */
const timeoutMs = 5000;

/** How long the definitions of all databases may take to be compared, in milliseconds. Nobody writes meanwhile. */
const comparingMs = 60_000;

export function postgresSteps(
  connect: Connect,
  passwordsOf: (ip: string) => Passwords | undefined,
): Record<string, StepAction> {
  /** Runs where the very process that was seen is there. */
  async function atSeen(
    { ip, id }: Process,
    { signal }: ActContext,
    run: (server: PostgresServer, said: ServerFact) => Promise<StepOutcome>,
  ): Promise<StepOutcome> {
    const server = connect(ip, { timeoutMs, signal });
    const said = await server.look();
    return said.id === id ? run(server, said) : moved('it was started again meanwhile');
  }

  const atPrimary = (
    primary: Process,
    context: ActContext,
    run: (server: PostgresServer) => Promise<StepOutcome>,
  ): Promise<StepOutcome> =>
    atSeen(primary, context, async (server, { isPrimary }) =>
      isPrimary ? run(server) : moved(`${primary.name} does not lead any more`),
    );

  return {
    takeConfig: takeConfig((ip, text, signal) =>
      connect(ip, { timeoutMs, signal }).configure(text, passwordsOf(ip)?.password),
    ),

    turnAway: (args: Process, context) =>
      atSeen(args, context, async (server, { isPrimary }) => {
        if (isPrimary) return moved('it leads by now');
        return (await server.turnAway()) ? done : moved('it has yet to replay what it has');
      }),

    lead: ({ position, timeline, confirming, ...args }: Lead, context) =>
      atSeen(args, context, async (server, { isPrimary }) => {
        if (isPrimary) return { outcome: 'nothing', detail: 'it leads already' };
        return (await server.lead(position, timeline, confirming))
          ? done
          : moved('it copies another one by now, or has other data');
      }),

    follow: ({ primary, isSecured, ...args }: Follow, context) =>
      atPrimary(primary, context, (leader) =>
        atSeen(args, context, async (server, said) => {
          if (said.isPrimary) return moved('it leads by now');
          const obstacle = await leader.lacksFor(await server.reached());
          if (obstacle) await server.beginAnew(obstacle === 'diverged' ? 'rewind' : 'copy', true);
          else if (!(await server.follow(primary.host, args.name, isSecured)))
            return { outcome: 'nothing', detail: 'it copies it already' };
          return done;
        }),
      ),

    beginAnew: ({ primary, isRestarted, ...args }: BeginAnew, context) =>
      atPrimary(primary, context, () =>
        atSeen(args, context, async (server) => {
          await server.beginAnew('rewind', isRestarted);
          return done;
        }),
      ),

    confirm: ({ confirming, seen, ...args }: Confirm, context) =>
      atSeen(args, context, async (server, said) => {
        if (!said.isPrimary || !isDeepStrictEqual(said.confirming, seen))
          return moved('its writes are confirmed in another way by now');
        return (await server.confirmBy(confirming)) ? done : moved('they have yet to get all its data');
      }),

    awaitPassedOn: (args: Process, context) =>
      atPrimary(args, context, async (server) =>
        (await server.hasPassedOn(locationOf((await server.shows()).bytes)))
          ? done
          : moved('its successor has yet to get what was written'),
      ),

    bringRest: ({ primary, ...args }: BringRest, context) =>
      atPrimary(primary, context, async (leader) => {
        const location = await leader.confirmNothing();
        if (location === undefined) return moved(`${primary.name} may still confirm writes`);
        if (!(await leader.hasPassedOn(location))) return moved('it has yet to get what was written');
        if ((await leader.look()).obstacles?.length) return moved('something is in the way by now');
        return atSeen(args, context, async () => {
          const successor = connect(args.ip, { timeoutMs: comparingMs, signal: context.signal });
          if (!(await successor.bringRest()))
            return moved('something was defined anew meanwhile, and it begins again');
          const { confirming } = await leader.look();
          return isDeepStrictEqual(confirming, nobodyEver) ? done : moved('clients were served meanwhile');
        });
      }),

    release: (args: Process, context) =>
      atSeen(args, context, async (server) => {
        await server.release();
        return done;
      }),

    forgetSuccessor: (args: Process, context) =>
      atPrimary(args, context, async (server) => {
        await server.forgetSuccessor();
        return done;
      }),

    changeAccess: (args: Process & AccessChange, context) =>
      atPrimary(args, context, (server) =>
        changeAccess(server, args, passwordsOf(args.ip)?.members ?? '', context),
      ),

    restoreAccount: (args: Process, context) =>
      atSeen(args, context, async (server) => {
        await server.restoreAccount();
        return done;
      }),

    keepMemberSlots: ({ names, ...args }: Process & { names: string[] }, context) =>
      atPrimary(args, context, async (server) => {
        await server.keepMemberSlots(names);
        return done;
      }),

    streamFrom: ({ slot, ...args }: Process & { slot: string }, context) =>
      atSeen(args, context, async (server, { isPrimary }) => {
        if (isPrimary) return moved('it is the primary by now');
        await server.streamFrom(slot);
        return done;
      }),

    dropSlots: ({ names, ...args }: Process & { names: string[] }, context) =>
      atSeen(args, context, async (server, { isPrimary }) => {
        if (isPrimary) return moved('it is the primary by now');
        await server.dropSlots(names);
        return done;
      }),

    restart: (args: Process, context) =>
      atSeen(args, context, async (server) => {
        await server.restart();
        return done;
      }),
  };
}
