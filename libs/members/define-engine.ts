import { resourceTypes } from '../kube/object.ts';
import type { Answer, Engine, ObserveContext, StepAction } from '../reconciler/contract.ts';
import { type Credentials, observeWithCredentials } from './auth/credentials.ts';
import type { Passwords } from './auth/password.ts';
import type { Facts } from './facts/facts.ts';
import { answer, observe } from './facts/observe.ts';
import { lookAt } from './facts/poll.ts';
import type { MembersPlanner } from './planner.ts';
import type { Rules } from './rules.ts';
import { anyProgram } from './simulator/any-program.ts';
import { aheadOf } from './simulator/forecast.ts';
import type { Process } from './simulator/node.ts';
import { sharedSteps } from './steps/table.ts';

/** A connection to one member. Its calls reject where there is no answer. */
export interface Connection<Value> {
  /** What the member says of itself. Leave out what changes while nothing happens, or the cluster never rests. */
  look(): Promise<Value>;
  close?(): void;
}

/** How members are reached. The signal is aborted when nobody waits for the answer any more. */
export type Connect<Client> = (ip: string, signal: AbortSignal, credentials?: Credentials) => Client;

/** The part of an engine that touches the world. */
export interface Reach<Value, Client extends Connection<Value> = Connection<Value>> {
  connect: Connect<Client>;
  /** Members have a password, and may speak TLS. `connect` is given what that takes. */
  hasPassword?: true;
  /** The same for members that have no password. */
  hasTls?: true;
  /**
   * The same for one of the members that run in a simulated world, where `quorate plan` and random histories happen. Absent where
   * an engine has a `simulate` of its own.
   */
  likeness?(process: Process, running: Process[]): Client;
  /** What is asked besides, once all members have been: facts of its own. */
  observeMore?(
    facts: Facts<Answer<Value>>,
    context: ObserveContext,
    connect: Connect<Client>,
  ): Promise<object>;
  /** Steps of its own, beside the shared ones. */
  steps?(
    connect: Connect<Client>,
    passwordsOf: (ip: string) => Passwords | undefined,
  ): Record<string, StepAction>;
}

/** How long one member may take to answer, in milliseconds; a frozen one costs a pass this much. */
const answerTimeoutMs = 1500;

/** The engine of a database whose members are numbered pods. Without `reach`, members are asked nothing. */
export function engineFor<Spec, Value, Client extends Connection<Value>>(
  planner: MembersPlanner<Spec, Answer<Value>>,
  rules: Rules<Spec, Answer<Value>>,
  reach?: Reach<Value, Client>,
): Engine<Spec, Facts<Answer<Value>>> {
  /** By address, as the last observation found them. */
  const known = new Map<string, Credentials>();
  const connect = (ip: string, signal: AbortSignal) => reach?.connect(ip, signal, known.get(ip)) as Client;
  const ask = (ip: string, signal: AbortSignal): Promise<Answer<Value>> =>
    answer(async () => {
      if (!reach) return null as Value;
      const member = connect(ip, AbortSignal.any([signal, AbortSignal.timeout(answerTimeoutMs)]));
      return member.look().finally(() => member.close?.());
    });
  return {
    ...planner,
    owned: [resourceTypes.pod, resourceTypes.claim, resourceTypes.service, resourceTypes.budget],
    async observe(context) {
      const facts = await (reach?.hasPassword || reach?.hasTls
        ? observeWithCredentials(rules, known, ask, context, reach.hasPassword === true)
        : observe(
            rules,
            { ask: ({ ip }, { signal }) => ask(ip, signal), isAnswer: ({ ok }) => ok },
            context,
          ));
      return { ...facts, ...(await reach?.observeMore?.(facts, context, connect)) };
    },
    look: reach ? lookAt({ ask, isWell: ({ ok }) => ok }) : { answers: () => ({}), ask: async () => null },
    steps: { ...sharedSteps(rules), ...reach?.steps?.(connect, (ip) => known.get(ip)?.passwords) },
    simulate: (observed) =>
      aheadOf(observed, () => {
        const likeness = anyProgram<Value, Client>(reach?.likeness);
        return {
          engine: engineFor(planner, rules, reach && { ...reach, connect: likeness.connect }),
          likeness,
        };
      }),
  };
}
