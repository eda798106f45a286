import { isDeepStrictEqual } from 'node:util';
import {
  type AccessChange,
  type ActContext,
  type ActionTable,
  changeAccess,
  done,
  loginOf,
  messageOf,
  moved,
  type Passwords,
  type Setup,
  type StepOutcome,
  setupLimitMs,
  takeConfig,
  withSourcesRead,
} from '../../../sdk/internal/engine.ts';
import type { Connect, PostgresServer } from '../client/client.ts';
import {
  fencingStandbys,
  hasAllData,
  isAhead,
  locationOf,
  type Position,
  type ServerFact,
  type SyncStandbys,
} from '../facts.ts';
import { poolerSteps } from '../pooler/console.ts';
import { limitSteps } from './limits.ts';
import { standbySteps } from './standby.ts';

/** Steps that act on the servers. Each rechecks its preconditions first. */

/** Identifies the observed server process. */
export interface Process {
  name: string;
  ip: string;
  id: string;
}

export interface Follow extends Process {
  primary: Process & { host: string };
  /** Replication requires TLS. */
  isSecured: boolean;
}

export interface CatchUp extends Process {
  /** A detached replica, and its LSN. */
  from: Process & { host: string };
  position: Position;
  isSecured: boolean;
}

export interface Resync extends Process {
  primary: Process;
  /** Restart now. False if a restart is about to happen anyway. */
  isRestarted: boolean;
}

/** Shows that a candidate has every acknowledged write: its LSN when it was chosen, or the replicas that it must not be behind. */
export type Proof = { position: Position } | { rivals: Process[] };

export type Promote = Process &
  Proof & {
    /** The new timeline. No two promotions share one. */
    timeline: number;
    confirming: SyncStandbys;
  };

export interface SetSyncStandbys extends Process {
  confirming: SyncStandbys;
  /** The observed value, so that a delayed step cannot undo a newer decision. */
  seen: SyncStandbys;
}

export interface FinalSync extends Process {
  /** The upgrade source. */
  primary: Process;
}

const timeoutMs = 5000;
const lingerMs = 500;

export function postgresSteps(connect: Connect, passwordsOf: (ip: string) => Passwords | undefined) {
  const opened = new WeakMap<ActContext, Record<string, PostgresServer>>();

  /** The steps of one plan share a session with each server: logins would be half of a switchover's pause. */
  function serverAt(ip: string, context: ActContext): PostgresServer {
    const servers = opened.get(context) ?? {};
    opened.set(context, servers);
    servers[ip] ??= connect(ip, { timeoutMs, lingerMs, signal: context.signal });
    return servers[ip];
  }

  /** Runs only if the server has not restarted since it was observed. */
  async function atSeen(
    { ip, id }: Process,
    context: ActContext,
    run: (server: PostgresServer, report: ServerFact) => Promise<StepOutcome>,
  ): Promise<StepOutcome> {
    const server = serverAt(ip, context);
    const report = await server.look();
    return report.id === id ? run(server, report) : moved('the server has restarted');
  }

  const atPrimary = (
    primary: Process,
    context: ActContext,
    run: (server: PostgresServer) => Promise<StepOutcome>,
  ): Promise<StepOutcome> =>
    atSeen(primary, context, async (server, { isPrimary }) =>
      isPrimary ? run(server) : moved(`${primary.name} is no longer primary`),
    );

  /** The candidate's LSN, if it and its rivals are detached, and none of them has more WAL. */
  async function leadingPosition(
    candidate: Promise<Position | null>,
    rivals: Process[],
    context: ActContext,
  ): Promise<Position | null> {
    const [own, ...others] = await Promise.all([
      candidate,
      ...rivals.map(({ ip, id }) => serverAt(ip, context).detachedAt(id)),
    ]);
    return own && others.every((other) => other && !isAhead(other, own)) ? own : null;
  }

  return {
    takeConfig: takeConfig((ip, text, signal) =>
      connect(ip, { timeoutMs, signal }).configure(text, passwordsOf(ip)?.password),
    ),

    turnAway: (args: Process, context) =>
      atSeen(args, context, async (server, { isPrimary }) => {
        if (isPrimary) return moved('the server is now primary');
        return (await server.turnAway()) ? done : moved('WAL replay has not finished');
      }),

    awaitReplay: ({ primary, ...args }: Process & { primary: Process }, context) =>
      atPrimary(primary, context, (leader) =>
        atSeen(args, context, async (server) =>
          (await server.awaitReplay(await leader.shows()))
            ? done
            : { outcome: 'nothing', detail: 'it still lags' },
        ),
      ),

    detachCandidate: (
      { rivals, timeline, ...args }: Process & { rivals: Process[]; timeline: number },
      context,
    ) =>
      atSeen(args, context, async (server, { isPrimary }) => {
        if (isPrimary) return moved('the server is now primary');
        const detached = server.turnAway().then(() => server.detachedAt(args.id));
        const position = await leadingPosition(detached, rivals, context);
        return position && position.timeline < timeline
          ? done
          : moved('it is not known to have every acknowledged write');
      }),

    endSessions: (args: Process, context) =>
      atSeen(args, context, async (server) => {
        await server.endSessions();
        return done;
      }),

    catchUp: ({ from, position, isSecured, ...args }: CatchUp, context) =>
      atSeen(from, context, (_ahead, ahead) =>
        atSeen(args, context, async (server, report) => {
          if (!report.position || !isDeepStrictEqual(ahead.position, position))
            return moved('a replica has reattached');
          await server.follow(from.host, args.name, isSecured);
          await server.awaitReplay(position);
          await server.turnAway();
          return isDeepStrictEqual((await server.look()).position, position)
            ? moved(`${args.name} has caught up, and is promoted instead`)
            : { outcome: 'nothing', detail: 'it has not caught up in time' };
        }),
      ).catch((error: unknown): StepOutcome => {
        context.signal.throwIfAborted();
        return { outcome: 'nothing', detail: messageOf(error) };
      }),

    lead: ({ timeline, confirming, ...args }: Promote, context) =>
      atSeen(args, context, async (server, { isPrimary }) => {
        if (isPrimary) return { outcome: 'nothing', detail: 'already primary' };
        const position =
          'position' in args
            ? args.position
            : await leadingPosition(server.detachedAt(args.id), args.rivals, context);
        return position && (await server.lead(position, timeline, confirming))
          ? done
          : moved('the replica has reattached, or its LSN has changed');
      }),

    follow: ({ primary, isSecured, ...args }: Follow, context) =>
      atPrimary(primary, context, (leader) =>
        atSeen(args, context, async (server, report) => {
          if (report.isPrimary) return moved('the server is now primary');
          const obstacle = await leader.lacksFor(await server.reached());
          if (obstacle) await server.beginAnew(obstacle === 'diverged' ? 'rewind' : 'copy', true);
          else if (!(await server.follow(primary.host, args.name, isSecured)))
            return { outcome: 'nothing', detail: 'already replicating from the primary' };
          return done;
        }),
      ),

    beginAnew: ({ primary, isRestarted, ...args }: Resync, context) =>
      atPrimary(primary, context, () =>
        atSeen(args, context, async (server) => {
          await server.beginAnew('rewind', isRestarted);
          return done;
        }),
      ),

    confirm: ({ confirming, seen, ...args }: SetSyncStandbys, context) =>
      atSeen(args, context, async (server, report) => {
        if (!report.isPrimary || !isDeepStrictEqual(report.confirming, seen))
          return moved('the synchronous standbys have changed');
        return (await server.confirmBy(confirming)) ? done : moved('the standbys have not caught up');
      }),

    awaitPassedOn: (args: Process, context) =>
      atPrimary(args, context, async (server) =>
        (await server.hasPassedOn(locationOf((await server.shows()).bytes)))
          ? done
          : moved('the upgrade target has not caught up'),
      ),

    closeToClients: (args: Process, context) =>
      atPrimary(args, context, async (server) =>
        (await server.closeToClients()) ? done : moved(`${args.name} may still acknowledge writes`),
      ),

    // The comparison holds only for these two processes, and while the fence does.
    bringRest: ({ primary, ...args }: FinalSync, context) =>
      atSeen(primary, context, async (_leader, { confirming }) =>
        isDeepStrictEqual(confirming, fencingStandbys)
          ? atPrimary(args, context, async () => done)
          : moved('the old primary is no longer fenced'),
      ),

    release: (args: Process, context) =>
      atSeen(args, context, async (server) => {
        await server.release();
        return done;
      }),

    resumeSubscriptions: (args: Process, context) =>
      atSeen(args, context, async (server, report) => {
        if (!hasAllData(report)) return moved('the server is fenced, or is not the primary');
        await server.resumeSubscriptions();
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

    setUpDatabase: ({ setup, ...args }: Process & { setup: Setup }, context) =>
      atPrimary(args, context, async () => {
        const withSql = await withSourcesRead(setup, context);
        if (!withSql) return moved('a source of its init SQL has changed');
        const login = setup.owner && (await loginOf(setup.owner, context));
        const server = connect(args.ip, {
          timeoutMs: setupLimitMs(setup) + timeoutMs,
          signal: context.signal,
        });
        await server.setUp(withSql, login?.password);
        return done;
      }),

    ...poolerSteps,

    ...limitSteps(connect, atSeen, atPrimary),

    ...standbySteps(connect, atSeen),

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
        if (isPrimary) return moved('the server is now primary');
        await server.streamFrom(slot);
        return done;
      }),

    dropSlots: ({ names, ...args }: Process & { names: string[] }, context) =>
      atSeen(args, context, async (server, { isPrimary }) => {
        if (isPrimary) return moved('the server is now primary');
        await server.dropSlots(names);
        return done;
      }),

    keepWal: ({ sizeMib, ...args }: Process & { sizeMib: number | null }, context) =>
      atSeen(args, context, async (server) => {
        await server.keepWal(sizeMib);
        return done;
      }),

    renewLease: (args: Process, context) =>
      atSeen(args, context, async (server) => {
        await server.renewLease?.();
        return done;
      }),

    restart: (args: Process, context) =>
      atSeen(args, context, async (server) => {
        await server.restart();
        return done;
      }),
  } satisfies ActionTable;
}
