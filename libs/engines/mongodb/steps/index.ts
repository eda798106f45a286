import type { Passwords } from '../../../members/auth/password.ts';
import type { AccessChange } from '../../../members/auth/users.ts';
import { takeConfig } from '../../../members/steps/config.ts';
import { changeAccess } from '../../../members/steps/users.ts';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import type { Connect, MongodbMember, SetMember } from '../client/client.ts';
import { isMongoError } from '../errors.ts';
import { mostVoters, nameOf } from '../facts.ts';
import { modeIn } from '../tls.ts';

/** Steps on the members themselves. Each looks at them again before it changes anything. */

/** Where a member is spoken to. */
export interface Place {
  ip: string;
}

export interface Named extends Place {
  /** Under which the others find a member, with its port. */
  host: string;
}

export interface StepUp {
  /** Whose process has ended. */
  before: string | null;
  /** Who may lead now. */
  ips: string[];
}

export interface Join extends Named {
  /** No other member ever had it. */
  id: number;
}

export interface GiveVote extends Named {
  /** Where the member is spoken to that gets the vote. */
  memberIp: string;
}

export interface SetFeatures extends Place {
  version: string;
}

export interface SetPassword extends Place {
  /** Of the Secret that has it. */
  version: string;
}

const moved = (detail: string): StepOutcome => ({ outcome: 'moved', detail });
const done: StepOutcome = { outcome: 'done' };

/** How long a member may take for a step, in milliseconds. */
const timeoutMs = 8000;

const isAt =
  (host: string) =>
  (member: SetMember): boolean =>
    nameOf(member.host) === nameOf(host);

const votesLeft = (members: SetMember[]): boolean => members.filter(({ votes }) => votes).length < mostVoters;

export function mongodbSteps(
  connect: Connect,
  passwordsOf: (ip: string) => Passwords | undefined,
): Record<string, StepAction> {
  /** What a member cannot do yet, the next pass finds out. */
  async function at(
    { ip }: Place,
    { signal }: ActContext,
    run: (member: MongodbMember) => Promise<StepOutcome>,
  ): Promise<StepOutcome> {
    const member = connect(ip, { timeoutMs, signal });
    try {
      return await run(member);
    } catch (error) {
      if (isMongoError(error, 'MONGODB_BUSY')) return moved(error.message);
      throw error;
    } finally {
      member.close();
    }
  }

  return {
    /** Other passwords are for `setPassword`; only the next mode of TLS is taken here. */
    takeConfig: takeConfig(async (ip, text, signal) => {
      const mode = modeIn(text);
      if (mode === 'disabled') return;
      const member = connect(ip, { timeoutMs, signal });
      await member.setTls(mode).finally(() => member.close());
    }),

    initiate: ({ host, ...place }: Named, context) =>
      at(place, context, async (member) => {
        const { state } = await member.look();
        if (state !== 'new') return moved(`it is ${state} by now`);
        await member.initiate(host);
        return done;
      }),

    join: ({ host, id, ...place }: Join, context) =>
      at(place, context, async (primary) => {
        const hasJoined = await primary.reconfigure((members) =>
          members.some(isAt(host)) ? undefined : [...members, { id, host, votes: false }],
        );
        return hasJoined ? done : { outcome: 'nothing', detail: 'it is a member already' };
      }),

    leave: ({ host, ...place }: Named, context) =>
      at(place, context, async (primary) => {
        const hasLeft = await primary.reconfigure((members) =>
          members.some(isAt(host)) ? members.filter((each) => !isAt(host)(each)) : undefined,
        );
        // Its data may go next.
        await primary.confirm();
        return hasLeft ? done : { outcome: 'nothing', detail: 'it is no member any more' };
      }),

    giveVote: ({ host, memberIp, ...place }: GiveVote, context) =>
      at({ ip: memberIp }, context, async (member) => {
        const { state, isCurrent } = await member.look();
        if (!isCurrent) return moved(`it is ${state} by now, and lacks data`);
        return at(place, context, async (primary) => {
          const hasVote = await primary.reconfigure((members) => {
            const next = members.filter(isAt(host)).find(({ votes }) => !votes && votesLeft(members));
            return next && members.map((each) => (each === next ? { ...each, votes: true } : each));
          });
          return hasVote ? done : { outcome: 'nothing', detail: 'it votes already, or no vote is left' };
        });
      }),

    goOnAlone: ({ host, ...place }: Named, context) =>
      at(place, context, async (member) => {
        const { primary } = await member.look();
        if (primary !== null) return moved(`${primary} leads by now`);
        // It may have had no vote yet.
        const alone = (members: SetMember[]) =>
          members.filter(isAt(host)).map((each) => ({ ...each, votes: true }));
        await member.reconfigure(alone, true);
        return done;
      }),

    handOver: (place: Place, context) =>
      at(place, context, async (primary) => {
        await primary.handOver();
        return done;
      }),

    /** The first that has all that the others have. One that knows better by now says so. */
    async stepUp({ before, ips }: StepUp, context) {
      const refused: string[] = [];
      for (const ip of ips) {
        const asked = at({ ip }, context, async (member) => {
          const { primary } = await member.look();
          if (primary !== null && primary !== before) return moved(`${primary} leads by now`);
          await member.stepUp();
          return done;
        });
        const { outcome, detail = '' } = await asked.catch((error: unknown) => {
          if (isMongoError(error, 'MONGODB_UNREACHABLE')) return moved(error.message);
          throw error;
        });
        if (outcome === 'done') return done;
        refused.push(detail);
      }
      return moved(refused.join('; '));
    },

    setFeatures: ({ version, ...place }: SetFeatures, context) =>
      at(place, context, async (primary) => {
        await primary.setFeatures(version);
        return done;
      }),

    setPassword: ({ version, ...place }: SetPassword, context) =>
      at(place, context, async (primary) => {
        const password = passwordsOf(place.ip)?.password;
        if (password === undefined) return moved('the password is not known yet');
        await primary.keepUser('app', password, version);
        return done;
      }),

    changeAccess: (args: Place & AccessChange, context) =>
      at(args, context, (primary) =>
        changeAccess(primary, args, passwordsOf(args.ip)?.members ?? '', context),
      ),
  };
}
