import { isFinished } from '../../../members/facts/facts.ts';
import type { World as AnyWorld, Decided, PodFact, Situation } from '../../../members/index.ts';
import type { Cause } from '../../../members/status/degraded.ts';
import type { Blocked } from '../../../reconciler/contract.ts';
import type { AppSaid } from '../facts.ts';
import type { AppSpec } from '../resource.ts';

/** A member that is to stop, or to be started again, is asked first whether it may leave. */

export type World = AnyWorld<AppSpec, AppSaid>;

/** How soon a member that may not leave is asked again, in milliseconds. */
const askAgainMs = 5000;

/** The member that a decision takes away, if it runs: there is nobody to ask in one that does not. */
export function takenAway({ pods }: Pick<World, 'pods'>, steps: Decided['steps'] = []): string | undefined {
  const subject = steps.find(({ disruptive }) => disruptive)?.subject;
  return pods.find((pod) => pod.name === subject && runs(pod))?.name;
}

const runs = (pod: PodFact): boolean =>
  pod.ip !== null && !isFinished(pod) && (pod.hindrance === null || pod.hindrance.runsSinceMs !== null);

export const askedFirst = (situations: Situation<World>[]): Situation<World>[] =>
  situations.map(({ reason, decide }) => ({
    reason,
    decide(world) {
      const decided = decide(world);
      const name = world.spec.leave && takenAway(world, decided?.steps);
      if (!decided || !name) return decided;
      const reply = world.facts.members[name]?.leave;
      if (reply?.ok && reply.value.exitCode === 0) return decided;
      const said = reply?.ok
        ? `it may not leave yet (${reply.value.words || `exit code ${reply.value.exitCode}`})`
        : `it could not be asked whether it may leave (${reply?.error})`;
      return {
        message: `${decided.message}: ${said}`,
        about: [name],
        requeueAfterMs: askAgainMs,
        ...(reply?.ok === false && reply.code === 'KUBE_FORBIDDEN' && { blocked: notAllowed(name) }),
      };
    },
  }));

const action = 'install the chart with worker.exec=true, or take the commands out of the spec';

const notAllowed = (name: string): Blocked => ({
  rule: 'a member that has spec.leave is asked before it is taken away',
  evidence: `Quorate has no right to run a command in pod ${name} (pods/exec)`,
  action,
});

/** Members that are to stop or to be started again, and say that they may not leave yet. */
export const staying = ({ facts }: World): Cause[] =>
  Object.entries(facts.members).flatMap(([object, { leave }]) =>
    leave?.ok && leave.value.exitCode !== 0
      ? [
          {
            reason: 'MayNotLeave',
            object,
            problem: `it says that it may not leave yet: ${leave.value.words || `exit code ${leave.value.exitCode}`}`,
            action: 'wait until it may, or find out what keeps it; it is asked again all the time',
            sinceMs: 0,
          },
        ]
      : [],
  );

/** Members whose roles nobody knows, because Quorate may not ask. */
export const notAsked = ({ facts }: World): Cause[] =>
  Object.entries(facts.members).flatMap(([object, { role }]) =>
    role?.ok === false && role.code === 'KUBE_FORBIDDEN'
      ? [
          {
            reason: 'MayNotAsk',
            object,
            problem: 'Quorate has no right to ask for its role (pods/exec)',
            action,
            sinceMs: 0,
          },
        ]
      : [],
  );
