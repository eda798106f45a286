import type { Passwords } from '../../../members/auth/password.ts';
import type { AccessChange } from '../../../members/auth/users.ts';
import { takeConfig } from '../../../members/steps/config.ts';
import { changeAccess } from '../../../members/steps/users.ts';
import type { ActContext, StepAction, StepOutcome } from '../../../reconciler/contract.ts';
import type { Connect, MysqlServer } from '../client/client.ts';
import { changeBetween, takenBut } from '../config.ts';
import { mysqlError } from '../errors.ts';
import { isAlive, isServing, type ServerFact } from '../facts.ts';

/** Steps on the servers themselves. Each looks at them again before it does anything. */

/** The server that was seen, and where. */
export interface Process {
  name: string;
  ip: string;
  id: string;
}

export interface BeginGroup extends Process {
  /** The transactions that it had when it was chosen. */
  has: string;
  /** None of them may be in a group. */
  others: Process[];
  isMultiPrimary: boolean;
}

export interface JoinGroup extends Process {
  primary: Process;
  /** Where it finds the group: `host:port` of its members. */
  seeds: string[];
}

export interface LeaveGroup extends Process {
  /** Only where it has lost its majority. */
  isLost: boolean;
}

export interface HandOver extends Process {
  heir: Process;
}

export interface ChangeMode extends Process {
  isMultiPrimary: boolean;
}

const moved = (detail: string): StepOutcome => ({ outcome: 'moved', detail });
const done: StepOutcome = { outcome: 'done' };

/** How long a server may take to answer, in milliseconds. */
const timeoutMs = 5000;

export function mysqlSteps(
  connect: Connect,
  passwordsOf: (ip: string) => Passwords | undefined,
): Record<string, StepAction> {
  /** Runs where the very server that was seen is there. */
  async function at(
    { ip, id }: Process,
    { signal }: Pick<ActContext, 'signal'>,
    run: (server: MysqlServer, said: ServerFact) => Promise<StepOutcome>,
  ): Promise<StepOutcome> {
    const server = connect(ip, { timeoutMs, signal });
    try {
      const said = await server.look();
      return said.id === id ? await run(server, said) : moved('another server is there by now');
    } finally {
      server.close();
    }
  }

  return {
    takeConfig: takeConfig(async (ip, text, signal, before) => {
      const passwords = passwordsOf(ip);
      const { values, restartFor } = changeBetween(before, text);
      const server = connect(ip, { timeoutMs, signal });
      try {
        const readOnly = await server.setVariables(values);
        if (passwords) await server.takePassword(passwords);
        return takenBut([...restartFor, ...readOnly], text, before);
      } finally {
        server.close();
      }
    }),

    async beginGroup({ has, others, isMultiPrimary, ...args }: BeginGroup, context) {
      for (const other of others) {
        const { outcome } = await at(other, context, async (_server, { state, isBusy }) =>
          state === 'offline' && !isBusy ? done : moved('it is in a group'),
        );
        if (outcome === 'moved') return moved(`${other.name} is in a group by now, or is another server`);
      }
      return at(args, context, async (server, said) => {
        if (said.isBusy) return moved('it joins a group already');
        // A worker may have been cut off in the middle.
        if (said.state !== 'offline' && !said.isBeginning) return moved('it is in a group by now');
        if (said.state === 'offline' && said.has !== has) return moved('it has other data by now');
        await server.begin(isMultiPrimary);
        return done;
      });
    },

    joinGroup: ({ primary, seeds, ...args }: JoinGroup, context) =>
      at(primary, context, async (leader, { isPrimary, ...leading }) => {
        if (!isPrimary || !isServing({ isPrimary, ...leading }))
          return moved(`${primary.name} does not lead any more`);
        return at(args, context, async (server, { state, isBusy, has }) => {
          if (state !== 'offline' || isBusy) return moved('it joins already');
          const extra = await leader.lacks(has ?? '');
          if (extra !== '') throw mysqlError('MYSQL_DIVERGED', `${args.name}: ${extra}`);
          await server.join(seeds, has === '', leading.isMultiPrimary);
          return done;
        });
      }),

    leaveGroup: ({ isLost, ...args }: LeaveGroup, context) =>
      at(args, context, async (server, said) => {
        if (said.state === 'offline') return { outcome: 'nothing', detail: 'it is in none' };
        if (isLost === isAlive(said))
          return moved(isLost ? 'it hears the majority again' : 'it has lost its majority');
        return (await server.leave()) ? done : moved('it is about to leave');
      }),

    handOver: ({ heir, ...args }: HandOver, context) =>
      at(args, context, async (server, { isPrimary }) => {
        if (!isPrimary) return moved('it does not lead any more');
        await server.handOver(heir.id);
        return done;
      }),

    changeMode: ({ isMultiPrimary, ...args }: ChangeMode, context) =>
      at(args, context, async (server, said) => {
        if (!said.isPrimary) return moved('it does not lead any more');
        if (said.isMultiPrimary === isMultiPrimary) return { outcome: 'nothing', detail: 'it is so already' };
        await server.changeMode(isMultiPrimary);
        return done;
      }),

    takeEvents: (args: Process, context) =>
      at(args, context, async (server, { isPrimary, areEventsLate }) => {
        if (!isPrimary) return moved('it does not lead any more');
        if (!areEventsLate) return { outcome: 'nothing', detail: 'it runs them already' };
        await server.takeEvents();
        return done;
      }),

    changeAccess: (args: Process & AccessChange, context) =>
      at(args, context, async (server, { isPrimary }) =>
        isPrimary
          ? changeAccess(server, args, passwordsOf(args.ip)?.members ?? '', context)
          : moved('it does not lead any more'),
      ),
  };
}
