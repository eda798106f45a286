import {
  type AccessChange,
  type ActContext,
  type ActionTable,
  changeAccess,
  type Deletion,
  deleteData,
  done,
  moved,
  type Passwords,
  type StepAction,
  type StepOutcome,
  sharedSteps,
  takeConfig,
  unlessReported,
} from '../../../sdk/internal/engine.ts';
import { counted } from '../../../sdk/internal/plan.ts';
import type { Connect, KafkaMember, Voter } from '../client/client.ts';
import { isCurrent, type OverviewFact } from '../facts.ts';
import { nextMoves, resizingMoves } from '../reassignment.ts';
import { kafkaRules } from '../rules.ts';
import type { Listener } from '../tls.ts';
import type { TopicsChange } from '../topics.ts';
import type { AdminEndpoints } from '../topology.ts';
import { type AclChange, app, type QuotaChange } from '../users.ts';

/** Cluster-wide steps. Each queries the active controller again before acting. */

export interface ChangeVoter extends AdminEndpoints {
  voter: Voter;
  listeners: Listener[];
}

export interface MovePartitions extends AdminEndpoints {
  /** The IDs of the brokers that should hold all replicas. */
  members: number[];
  bytesPerSecond: number;
}

export interface SetReplicationFactor extends MovePartitions {
  factors: [topic: string, factor: number][];
  /** Partitions that would change in the other direction stay as they are. */
  only?: 'up' | 'down';
}

export type DeleteTopics = AdminEndpoints & { deletions: Deletion[]; nowMs: number };

export interface Limit extends AdminEndpoints {
  bytesPerSecond: number;
}

export type ChangeTopics = AdminEndpoints & TopicsChange;

export interface SetLeastInSync extends AdminEndpoints {
  copies: number;
}

export interface RaiseFeatures extends AdminEndpoints {
  gone: number[];
}

export interface SetPassword extends AdminEndpoints {
  version: string;
}

export type ChangeRights = AdminEndpoints & AclChange;

/** Checked right before a member is removed: it has no vote and no replica. */
export interface Spared {
  spared?: AdminEndpoints & { number: number };
}

const nothing = (detail: string): StepOutcome => ({ outcome: 'nothing', detail });

/** For a whole step. */
const timeoutMs = 15_000;

export function kafkaSteps(connect: Connect, passwordsOf: (ip: string) => Passwords | undefined) {
  async function asLeader(
    place: AdminEndpoints,
    { signal }: Pick<ActContext, 'signal'>,
    run: (
      members: { leader: KafkaMember; broker: KafkaMember },
      overview: OverviewFact,
    ) => Promise<StepOutcome>,
  ): Promise<StepOutcome> {
    const timeout = AbortSignal.any([signal, AbortSignal.timeout(timeoutMs)]);
    const leader = connect(place.ip, timeout);
    const broker = place.broker ? connect(place.broker.ip, timeout) : leader;
    const report = await leader.look();
    const { quorum } = report;
    if (!quorum) return moved('the active controller has changed');
    const { ofBrokers } = place.broker ? await broker.look() : report;
    if (!ofBrokers || (place.broker && !isCurrent(quorum, place.broker.number)))
      return moved('the broker no longer has current partition metadata');
    return run({ leader, broker }, { ...quorum, ...ofBrokers });
  }

  const ofSpared =
    <Args>(action: StepAction<Args>): StepAction<Args & Spared> =>
    async (args, context) => {
      const { spared } = args;
      const run = () => action(args, context);
      if (!spared) return run();
      return asLeader(spared, context, async ({ broker }, overview) => {
        const why = await whyKept(broker, overview, spared.number);
        return why === undefined ? run() : moved(why);
      });
    };

  const shared = sharedSteps(kafkaRules);
  return {
    /** Config changes take effect only at the next start. */
    takeConfig: takeConfig(async () => undefined),
    deletePod: ofSpared(shared.deletePod),
    deleteClaim: ofSpared(shared.deleteClaim),
    // Their own names let a plan say that clients are interrupted.
    changeListener: shared.applyService,
    closeListener: shared.deleteService,

    addVoter: ({ voter, listeners, ...place }: ChangeVoter, context) =>
      asLeader(place, context, async ({ leader }, { voters }) => {
        if (voters.some(({ number }) => number === voter.number)) return nothing('already a voter');
        await leader.addVoter(voter, listeners);
        return done;
      }),

    updateVoter: ({ voter, listeners, ...place }: ChangeVoter, context) =>
      asLeader(place, context, async ({ leader }, { epoch }) => {
        await leader.updateVoter(voter, listeners, epoch);
        return done;
      }),

    removeVoter: ({ voter, ...place }: ChangeVoter, context) =>
      asLeader(place, context, async ({ leader }, { voters }) => {
        if (!voters.some(({ directory }) => directory === voter.directory)) return nothing('not a voter');
        await leader.removeVoter(voter);
        return done;
      }),

    movePartitions: ({ members, bytesPerSecond, ...place }: MovePartitions, context) =>
      asLeader(place, context, async ({ broker }, { zones }) => {
        const moves = nextMoves(await broker.partitions(), members, zones);
        if (moves.length === 0) return nothing('no partition needs reassignment');
        await broker.move(moves, bytesPerSecond);
        return { outcome: 'done', detail: counted(moves.length, 'partition') };
      }),

    setReplicationFactor: (
      { factors, only, members, bytesPerSecond, ...place }: SetReplicationFactor,
      context,
    ) =>
      asLeader(place, context, async ({ broker }, { zones }) => {
        const moves = resizingMoves(await broker.partitions(), new Map(factors), members, zones, only);
        if (moves.length === 0) return nothing('no partition can be reassigned now');
        await broker.move(moves, bytesPerSecond);
        return { outcome: 'done', detail: counted(moves.length, 'partition') };
      }),

    deleteTopics: ({ deletions, nowMs, ...place }: DeleteTopics, context) =>
      unlessReported(
        asLeader(place, context, async ({ broker }) => {
          for (const each of deletions) await deleteData(each, { context, nowMs }, broker.deleteTopic);
          return done;
        }),
      ),

    cancelMoves: (place: AdminEndpoints, context) =>
      asLeader(place, context, async ({ broker }, { partitions }) => {
        if (partitions.moving === 0) return nothing('no reassignment is in progress');
        await broker.cancelMoves();
        return done;
      }),

    limit: ({ bytesPerSecond, ...place }: Limit, context) =>
      asLeader(place, context, async ({ broker }, { rate }) => {
        if (rate === null) return moved('no reassignment is in progress');
        await broker.limit(bytesPerSecond);
        return done;
      }),

    setLeastInSync: ({ copies, ...place }: SetLeastInSync, context) =>
      asLeader(place, context, async ({ broker }) => {
        await broker.setLeastInSync(copies);
        return done;
      }),

    changeTopics: ({ created, grown, configs, ...place }: ChangeTopics, context) =>
      asLeader(place, context, async ({ broker }) => {
        await broker.changeTopics({ created, grown, configs });
        return done;
      }),

    setPassword: ({ version, ...place }: SetPassword, context) =>
      asLeader(place, context, async ({ broker: { users } }) => {
        const password = passwordsOf(place.ip)?.password;
        if (password === undefined) return moved('the password is not known yet');
        await users.keepUser(app, password, version);
        return done;
      }),

    changeAccess: (args: AdminEndpoints & AccessChange, context) =>
      asLeader(args, context, ({ broker: { users } }) =>
        changeAccess(users, args, passwordsOf(args.ip)?.members ?? '', context),
      ),

    changeRights: ({ given, taken, ...place }: ChangeRights, context) =>
      asLeader(place, context, async ({ broker: { users } }) => {
        await users.changeRights({ given, taken });
        return done;
      }),

    setQuotas: ({ quotas, ...place }: AdminEndpoints & { quotas: QuotaChange }, context) =>
      asLeader(place, context, async ({ broker: { users } }) => {
        for (const [name, values] of quotas) await users.setQuotas(name, values);
        return done;
      }),

    endThrottle: (place: AdminEndpoints, context) =>
      asLeader(place, context, async ({ broker }) => {
        await broker.endThrottle();
        return done;
      }),

    raiseFeatures: ({ gone, ...place }: RaiseFeatures, context) =>
      asLeader(place, context, async ({ leader, broker }) => {
        await leader.forget(gone);
        await broker.raiseFeatures(gone);
        return done;
      }),
  } satisfies ActionTable;
}

async function whyKept(
  broker: KafkaMember,
  { voters }: OverviewFact,
  number: number,
): Promise<string | undefined> {
  if (voters.some((voter) => voter.number === number)) return 'the member is a voter';
  const has = (await broker.partitions()).filter(({ copies }) => copies.includes(number));
  return has.length > 0 ? `the member has replicas of ${counted(has.length, 'partition')}` : undefined;
}
