import {
  type AccessChange,
  type ActContext,
  type ActionTable,
  changeAccess,
  done,
  endSessions,
  loginOf,
  moved,
  type Passwords,
  type Setup,
  type StepOutcome,
  takeConfig,
  withSourcesRead,
} from '../../../sdk/internal/engine.ts';
import type { Connect, MysqlServer } from '../client/client.ts';
import { appliedExcept, changeBetween } from '../config.ts';
import { mysqlError } from '../errors.ts';
import { isAlive, isServing, type ServerFact } from '../facts.ts';

/** Steps that act on the servers. Each rechecks its preconditions first. */

/** Identifies the observed server. */
export interface Process {
  name: string;
  ip: string;
  id: string;
}

export interface BootstrapGroup extends Process {
  /** The member's GTID set when it was chosen. */
  has: string;
  /** None of them may be in a group. */
  others: Process[];
  isMultiPrimary: boolean;
  /** The cluster follows `spec.source`. */
  isReadOnly?: true;
}

export interface JoinGroup extends Process {
  primary: Process;
  /** `host:port` of the group's members. */
  seeds: string[];
}

export interface LeaveGroup extends Process {
  /** Leave only if the group has lost its majority. */
  isLost: boolean;
}

export interface SetPrimary extends Process {
  heir: Process;
}

export interface ChangeMode extends Process {
  isMultiPrimary: boolean;
}

const timeoutMs = 5000;

export function mysqlSteps(connect: Connect, passwordsOf: (ip: string) => Passwords | undefined) {
  /** Runs only if the observed server is still at this address. */
  async function at(
    { ip, id }: Process,
    { signal }: Pick<ActContext, 'signal'>,
    run: (server: MysqlServer, report: ServerFact) => Promise<StepOutcome>,
  ): Promise<StepOutcome> {
    const server = connect(ip, { timeoutMs, signal });
    try {
      const report = await server.look();
      return report.id === id ? await run(server, report) : moved('a different server now has this address');
    } finally {
      server.close();
    }
  }

  /** In a switchover MySQL stops the writes first, and then waits for the target's backlog without a limit. */
  const checkApplier = (target: Process, context: ActContext): Promise<StepOutcome> =>
    at(target, context, async (server) => {
      if (!(await server.isApplying())) throw mysqlError('MYSQL_APPLIER_STUCK', target.name);
      return done;
    });

  return {
    takeConfig: takeConfig(async (ip, text, signal, before) => {
      const passwords = passwordsOf(ip);
      const { values, restartFor } = changeBetween(before, text);
      const server = connect(ip, { timeoutMs, signal });
      try {
        const readOnly = await server.setVariables(values);
        if (passwords) await server.takePassword(passwords);
        return appliedExcept([...restartFor, ...readOnly], text, before);
      } finally {
        server.close();
      }
    }),

    async beginGroup({ has, others, isMultiPrimary, isReadOnly, ...args }: BootstrapGroup, context) {
      for (const other of others) {
        const { outcome } = await at(other, context, async (_server, { state, isBusy }) =>
          state === 'offline' && !isBusy ? done : moved('the member is in a group'),
        );
        if (outcome === 'moved') return moved(`${other.name} has joined a group or was replaced`);
      }
      return at(args, context, async (server, report) => {
        if (report.isBusy) return moved('the member is already joining a group');
        // An earlier bootstrap may have been interrupted.
        if (report.state !== 'offline' && !report.isBeginning) return moved('the member has joined a group');
        if (report.state === 'offline' && report.has !== has) return moved('the GTID set has changed');
        await server.begin(isMultiPrimary, isReadOnly);
        return done;
      });
    },

    joinGroup: ({ primary, seeds, ...args }: JoinGroup, context) =>
      at(primary, context, async (leader, { isPrimary, ...leading }) => {
        if (!isPrimary || !isServing({ isPrimary, ...leading }))
          return moved(`${primary.name} is no longer primary`);
        return at(args, context, async (server, { state, isBusy, has }) => {
          if (state !== 'offline' || isBusy) return moved('the member is already joining');
          const extra = await leader.lacks(has ?? '');
          if (extra !== '') throw mysqlError('MYSQL_DIVERGED', `${args.name}: ${extra}`);
          await server.join(seeds, has === '', leading.isMultiPrimary);
          return done;
        });
      }),

    leaveGroup: ({ isLost, ...args }: LeaveGroup, context) =>
      at(args, context, async (server, report) => {
        if (report.state === 'offline') return { outcome: 'nothing', detail: 'not in a group' };
        if (isLost === isAlive(report))
          return moved(isLost ? 'the group has regained its majority' : 'the group has lost its majority');
        return (await server.leave()) ? done : moved('the member is still leaving');
      }),

    handOver: ({ heir, ...args }: SetPrimary, context) =>
      at(args, context, async (server, { isPrimary }) => {
        if (!isPrimary) return moved('the member is no longer primary');
        const checked = await checkApplier(heir, context);
        if (checked.outcome === 'done') await server.handOver(heir.id);
        return checked;
      }),

    checkApplier,

    endSessions: endSessions(async (ip, { signal }) => {
      const server = connect(ip, { timeoutMs, signal });
      try {
        // A primary without its majority is not read-only: its commits hang.
        const report = await server.look();
        const takesWrites = report.isPrimary && isServing(report) && !report.isReadOnly;
        return takesWrites ? undefined : await server.endClientSessions();
      } finally {
        server.close();
      }
    }),

    changeMode: ({ isMultiPrimary, ...args }: ChangeMode, context) =>
      at(args, context, async (server, report) => {
        if (!report.isPrimary) return moved('the member is no longer primary');
        if (report.isMultiPrimary === isMultiPrimary)
          return { outcome: 'nothing', detail: 'already in this mode' };
        await server.changeMode(isMultiPrimary);
        return done;
      }),

    keepSessionHook: (args: Process, context) =>
      at(args, context, async (server) => {
        await server.keepSessionHook();
        return done;
      }),

    takeEvents: (args: Process, context) =>
      at(args, context, async (server, { isPrimary, areEventsLate }) => {
        if (!isPrimary) return moved('the member is no longer primary');
        if (!areEventsLate) return { outcome: 'nothing', detail: 'the events are already enabled' };
        await server.takeEvents();
        return done;
      }),

    allowWrites: (args: Process, context) =>
      at(args, context, async (server, { isPrimary }) => {
        if (!isPrimary) return moved('the member is no longer primary');
        await server.allowWrites();
        return done;
      }),

    setUpDatabase: ({ setup, ...args }: Process & { setup: Setup }, context) =>
      at(args, context, async (server, { isPrimary }) => {
        if (!isPrimary) return moved('the member is no longer primary');
        const withSql = await withSourcesRead(setup, context);
        if (!withSql) return moved('a source of its init SQL has changed');
        const login = setup.owner ? await loginOf(setup.owner, context) : passwordsOf(args.ip);
        await server.setUp(withSql, login?.password ?? '');
        return done;
      }),

    changeAccess: (args: Process & AccessChange, context) =>
      at(args, context, async (server, { isPrimary }) =>
        isPrimary
          ? changeAccess(server, args, passwordsOf(args.ip)?.members ?? '', context)
          : moved('the member is no longer primary'),
      ),
  } satisfies ActionTable;
}
