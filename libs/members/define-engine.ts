import { resourceTypes } from '../kube/object.ts';
import type { Answer, Engine, ObserveContext, Observed, Poll, StepAction } from '../reconciler/contract.ts';
import type { Passwords } from './auth/password.ts';
import { RecentlyUsed } from './client/expiring.ts';
import type { MemberClient } from './client/member-client.ts';
import { driftWatch } from './drift/watch.ts';
import type { Facts } from './facts/facts.ts';
import { withRechecks } from './gate/recheck.ts';
import { observe } from './observe/cluster.ts';
import { type Credentials, observeWithCredentials } from './observe/credentials.ts';
import { afterEngine, beforeEngine, withFeatureFacts } from './observe/features.ts';
import { type PollOptions, pollMembers } from './observe/poll.ts';
import { inquire, type SettingsFormat } from './observe/settings.ts';
import type { MembersPlanner } from './planner.ts';
import type { Rules } from './rules.ts';
import { anyProgram } from './simulator/any-program.ts';
import { type SeededSimulator, simulationOf } from './simulator/forecast.ts';
import { refusalsBy } from './simulator/settings.ts';
import { endBackupHold } from './steps/actions/backup-hold.ts';
import { awaitService } from './steps/actions/sessions.ts';
import { sharedSteps } from './steps/actions/table.ts';

/** The arguments of an engine's own `observe`. */
export interface Observing<Open, MemberStatus> {
  /** Reads the Kubernetes objects and asks every member: the default `observe`. */
  observeMembers(): Promise<Facts<MemberStatus>>;
  connect: Open;
  ask(address: string, signal: AbortSignal): Promise<MemberStatus>;
  /** By address. `observeMembers` fills it, and `connect` reads it. */
  credentials: Map<string, Credentials>;
  /** No pod IP is real: use nothing but `connect` and the Kubernetes API. */
  isSimulated: boolean;
  /** The time, as the plan will see it. */
  nowMs(): number;
}

export interface EngineDefinition<Spec, MemberStatus, Open, All extends Facts<MemberStatus>>
  extends Pick<Engine, 'copying' | 'example' | 'shell' | 'commandFields' | 'related' | 'sampling'> {
  planner: MembersPlanner<Spec, MemberStatus>;
  rules: Rules<Spec, MemberStatus>;
  /** Without it, members are not queried, and pod readiness is all that is known of them. */
  client?: MemberClient<Open, MemberStatus> | undefined;
  /** The Secrets that are read for `client`. With `password`, TLS certificates are read too. */
  credentials?: 'password' | 'tls' | undefined;
  /** The connections of `client` have `drift`. */
  checksDrift?: true;
  /** The connections of `client` have `settings`, so that `quorate plan` can ask about an edit. */
  settingsFormat?: SettingsFormat<Spec, All>;
  /** For additional facts. */
  observe?(context: ObserveContext, observing: Observing<Open, MemberStatus>): Promise<All>;
  /** How an idle cluster is polled; `pollMembers` by default. */
  look?(defaults: PollOptions<MemberStatus>): Poll<All>;
  /** Added to the shared steps. One with the name of a shared step replaces it. */
  steps?(
    connect: Open,
    passwordsOf: (ip: string) => Passwords | undefined,
    now: () => number,
  ): Record<string, StepAction>;
  /** A model of the database, for `quorate plan`. By default members start, become ready and answer nothing. */
  simulator?(observed: Observed<Spec, All>): SeededSimulator<MemberStatus> & { connect?: NoInfer<Open> };
}

export interface DefinedEngine<Spec, All, Open> extends Engine<Spec, All> {
  /** The same engine with another transport and clock, for simulators and tests. */
  connectedTo(connect: Open, now?: () => number): Engine<Spec, All>;
}

/** The engine of a database whose members are numbered pods. */
export function defineEngine<Spec, MemberStatus, Open, All extends Facts<MemberStatus> = Facts<MemberStatus>>(
  definition: EngineDefinition<Spec, MemberStatus, Open, All>,
): DefinedEngine<Spec, All, Open> {
  return {
    ...assemble(definition, definition.client?.connect, false),
    connectedTo: (connect, now) => assemble(definition, connect, true, now),
  };
}

function assemble<Spec, MemberStatus, Open, All extends Facts<MemberStatus>>(
  definition: EngineDefinition<Spec, MemberStatus, Open, All>,
  transport: Open | undefined,
  isSimulated: boolean,
  clock?: () => number,
): Engine<Spec, All> {
  const [now, nowMs] = [clock ?? (() => performance.now()), clock ?? Date.now];
  const { planner, rules, client, copying, example, shell, commandFields, related, settingsFormat } =
    definition;
  const credentials = new RecentlyUsed<Credentials>();
  const connect = (transport && client?.authenticated(transport, credentials)) as Open;
  // An engine whose members report anything but an `Answer` defines `observe` and `look` itself.
  const isAnswer = (report: MemberStatus): boolean => (report as Answer<unknown>).ok;
  const drifts = driftWatch((ip, signal) => client?.open?.(connect, ip, signal) ?? {}, credentials);
  async function ask(address: string, signal: AbortSignal): Promise<MemberStatus> {
    const report = client
      ? await client.ask(connect, address, signal)
      : ({ ok: true, value: null } as MemberStatus);
    const drift =
      definition.checksDrift && !isSimulated && isAnswer(report) && (await drifts.find(address, signal));
    return drift ? { ...report, drift } : report;
  }
  const defaults: PollOptions<MemberStatus> = { ask, isHealthy: isAnswer };
  async function observeAll(context: ObserveContext): Promise<All> {
    const observeOwn = (): Promise<Facts<MemberStatus>> =>
      definition.credentials
        ? observeWithCredentials(
            rules,
            credentials,
            {
              ask,
              isAnswer,
              ...(definition.checksDrift && !isSimulated && { refusedUsers: drifts.refusedUsers }),
            },
            context,
            definition.credentials === 'password',
          )
        : observe(rules, { ask: ({ ip }, { signal }) => ask(ip, signal), isAnswer }, context);
    const given = { rules, context, isSimulated, nowMs, ...(copying && { copying }) };
    const observeMembers = async (): Promise<Facts<MemberStatus>> =>
      withFeatureFacts(await observeOwn(), beforeEngine, given);
    const own = definition.observe?.(context, {
      observeMembers,
      connect,
      ask,
      credentials,
      isSimulated,
      nowMs,
    });
    const facts = await (own ?? (observeMembers() as Promise<All>));
    return withFeatureFacts(facts, afterEngine, given);
  }

  const inquiryBy =
    (format: SettingsFormat<Spec, All>): NonNullable<Engine<Spec, All>['inquire']> =>
    async (spec, facts, signal) => {
      const wantedText = format.wantedText
        ? format.wantedText(spec, facts)
        : rules.template(spec).config?.text;
      if (wantedText === undefined) return undefined;
      return inquire({
        spec,
        facts: facts as Facts,
        wantedText,
        settingsIn: format.settingsIn,
        isOnline: (text, before) => rules.takes?.(text, before) === true,
        open: (ip) => client?.open?.(connect, ip, signal),
      });
    };

  const ownSteps = definition.steps?.(connect, (ip) => credentials.get(ip)?.passwords, now);
  const changeAccess = definition.checksDrift && !isSimulated && ownSteps?.['changeAccess'];
  const actions = {
    ...sharedSteps(rules),
    ...(definition.checksDrift && { correctDrift: drifts.correct }),
    ...(rules.switchesOver && { awaitService: awaitService(isSimulated) }),
    ...(copying && { endBackupHold: endBackupHold((ip, signal) => client?.open?.(connect, ip, signal)) }),
    ...ownSteps,
    ...(changeAccess && { changeAccess: drifts.thenEndingSessions(changeAccess) }),
  };

  return {
    ...planner,
    ...(rules.switchesOver && { switchesOver: true }),
    ...(copying && { copying }),
    ...(example && { example }),
    ...(shell && { shell }),
    ...(commandFields && { commandFields }),
    ...(related && { related }),
    ...(definition.sampling && { sampling: definition.sampling }),
    owned: [resourceTypes.pod, resourceTypes.claim, resourceTypes.service, resourceTypes.budget],
    observe: observeAll,
    look: {
      // Every cluster has a binding Secret, whose deletion is no event.
      isUnwatched: () => true,
      ...(definition.look?.(defaults) ??
        (client ? pollMembers(defaults) : { answers: () => ({}), ask: async () => null })),
    },
    steps: withRechecks(rules, actions, observeAll),
    ...(settingsFormat && { inquire: inquiryBy(settingsFormat) }),
    simulate: (observed) =>
      simulationOf(
        observed,
        (simulatedNow) => {
          const simulator =
            definition.simulator?.(observed) ??
            (anyProgram() as SeededSimulator<MemberStatus> & { connect?: Open });
          return { engine: assemble(definition, simulator.connect, true, simulatedNow), simulator };
        },
        settingsFormat && refusalsBy(observed.settings ?? [], settingsFormat.settingsIn),
      ),
  };
}
