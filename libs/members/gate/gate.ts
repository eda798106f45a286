import type { Step } from '../../reconciler/contract.ts';
import { isDown } from '../facts/facts.ts';
import { isReady, type MemberState } from '../health/members.ts';
import { type Assessed, commits, healthOf } from '../health/model.ts';
import type { Choice, Decided, World } from '../world.ts';
import { budgets, type Charge, disruptionsAnnotation, nextAttemptMs } from './budget.ts';
import { type Effect, effectOf } from './effects.ts';
import { whyNotSpared } from './spare.ts';

/**
 * The gate: the safety check of every step that stops a member, drops its data, or moves its leadership. Pure.
 *
 * 1. Find the members that the decision disrupts. Each step declares its effect, see effects.ts.
 * 2. Refuse the decision if the cluster cannot spare such a member (spare.ts).
 * 3. Refuse it if the same disruption has been repeated too often (budget.ts).
 * 4. Otherwise attach a `Clearance` to the step: the health that the plan has relied on.
 * 5. When the step runs, recheck.ts observes the cluster again, and calls `whyRefused` with that clearance.
 *
 * A refused decision loses all its own steps, and waits. The gate cannot judge an engine without `Rules.health`, and lets it pass.
 */

/** What the plan has relied on. It is the argument `gate` of the step. */
export interface Clearance {
  member: string;
  effect: Effect;
  /** It drops the data by deleting the pod, so what holds up a restart holds it up too. */
  isEphemeral?: true;
  state: MemberState;
  isLeader: boolean;
  /** The other members that were not ready. */
  unready: string[];
  /**
   * The counter of repetitions that the step increases. A failover has none, because a cluster without its primary cannot wait. Nor
   * has the removal of a member that is down.
   */
  budget?: Charge;
}

const setsWith = (world: Assessed, member: string) =>
  healthOf(world).sets.filter(({ members }) => members.includes(member));

function clearanceOf(world: Assessed, member: string, effect: Effect): Clearance {
  const { stateOf, sets } = healthOf(world);
  const all = new Set([...sets.flatMap(({ members }) => members), ...world.pods.map(({ name }) => name)]);
  return {
    member,
    effect,
    state: stateOf(member),
    isLeader: sets.some(({ leader }) => leader === member),
    unready: [...all].filter((other) => other !== member && !isReady(stateOf(other))).sort(),
  };
}

/**
 * Why the step must not run. At planning time `world` is the one that `planned` was made from, so only `whyNotSpared` can refuse. In
 * step 5 it is a new observation, and the other checks find what has changed since the plan.
 */
export function whyRefused(world: Assessed, planned: Clearance): string | undefined {
  const { member, effect } = planned;
  if (effect === 'switchesOver') return undefined;
  const now = clearanceOf(world, member, effect);
  if (isReady(now.state) && !isReady(planned.state)) return 'it has recovered';
  if (effect === 'failsOver')
    return planned.state === 'silent' && now.state === 'unready' ? 'it answers again' : undefined;
  if (now.isLeader && !planned.isLeader) return 'it is now the leader';
  const { sets } = healthOf(world);
  // A member of a replica set that has become unready since the plan.
  const failed = now.unready.find(
    (other) => !planned.unready.includes(other) && sets.some(({ members }) => members.includes(other)),
  );
  if (failed && isReady(now.state)) return `${failed} is no longer ready`;
  const asRestart = planned.isEphemeral && whyNotSpared(world, member, 'stops');
  return asRestart ?? whyNotSpared(world, member, effect);
}

/**
 * The member that has something to lose by this step: it runs, or the step drops the data on its PVC. For a failover that is the old
 * leader, and not the step's subject. `undefined` if no member has.
 */
function targetOf(world: World, { subject = '' }: Step, effect: Effect): string | undefined {
  const runs = (member: string): boolean =>
    world.pods.some((pod) => pod.name === member && pod.hasRun && !pod.deleting && !isDown(pod));
  if (effect === 'failsOver') {
    const leader = setsWith(world, subject)[0]?.leader ?? '';
    // A silent or stalled leader may yet recover. Any other state is direct evidence, which needs no second look.
    return runs(leader) && ['silent', 'stalled'].includes(healthOf(world).stateOf(leader))
      ? leader
      : undefined;
  }
  const hasData = world.claims.some(({ name, phase }) => name === subject && phase === 'Bound');
  return runs(subject) || (effect === 'dropsData' && hasData) ? subject : undefined;
}

/**
 * Identifies the current password and certificates, as a part of a budget's key. So a restart for a new password or certificate
 * never counts as a repetition, however often they are rotated.
 */
const rotationsOf = ({ facts: { password, certificates }, notes }: World): string[] =>
  [
    password?.ok && password.value?.version,
    notes?.rotation?.sinceMs,
    ...Object.values(certificates?.ok ? certificates.value.found : {}).map((each) => each?.own.fromMs),
  ]
    .flatMap((each) => (each ? String(each) : []))
    .sort();

/** In a throw-away cluster, these steps drop the member's data. A new image restarts only the container. */
const endsEmptyDir = ({ template }: World, { step }: Step): boolean =>
  template.isThrowAway === true && ['deletePod', 'fencePod'].includes(step);

/** For each member, the first step that disrupts it, with the worst that the plan does to it. */
function disruptionsIn(world: World, [reason, decided]: Choice): Map<Step, Clearance> {
  const found = (decided.steps ?? []).flatMap((step) => {
    const effect = effectOf(world.rules, step.step);
    const member = effect && targetOf(world, step, effect);
    return effect && member ? [{ step, effect, member }] : [];
  });
  const firsts = found.filter((each) => each === found.find(({ member }) => member === each.member));
  return new Map(
    firsts.map(({ step, member, effect }) => {
      const dropsData = found.some((each) => each.member === member && each.effect === 'dropsData');
      const isRepair = decided.class === 'repair' && effect !== 'switchesOver';
      const isEphemeral = found.some((each) => each.member === member && endsEmptyDir(world, each.step));
      const budget = budgetFor(world, reason, member, { isRepair, dropsData: dropsData || isEphemeral });
      const clearance: Clearance = {
        ...clearanceOf(world, member, dropsData || isEphemeral ? 'dropsData' : effect),
        ...(isEphemeral && { isEphemeral }),
      };
      const isUnlimited = effect === 'failsOver' || clearance.state === 'down';
      return [step, isUnlimited ? clearance : { ...clearance, budget: { ...budget, nowMs: world.nowMs } }];
    }),
  );
}

/** The key under which a disruption is counted, and how often it may be repeated. */
function budgetFor(
  world: World,
  reason: string,
  member: string,
  { isRepair, dropsData }: { isRepair: boolean; dropsData: boolean },
): Pick<Charge, 'key' | 'limit'> {
  // Replacements share one counter, because each new member has a new name. A lost zone may need many of them.
  if (dropsData && isRepair) return { key: reason, limit: Math.max(budgets.repair, world.template.members) };
  // So do the rolling updates of a throw-away cluster.
  if (dropsData && world.template.isThrowAway)
    return { key: [reason, ...rotationsOf(world)].join(' '), limit: budgets.other + world.template.members };
  return {
    key: [reason, member, ...rotationsOf(world)].join(' '),
    limit: isRepair ? budgets.repair : budgets.other,
  };
}

/** Step 3: a blocked decision if the budget is spent, and the next attempt is not due yet. */
function overBudget(world: World, { why }: Step, { budget }: Clearance): Decided | undefined {
  const { resource, rules, cluster, nowMs } = world;
  const dueAtMs = budget && nextAttemptMs(resource.disruptions, budget, commits(world));
  if (!budget || dueAtMs === undefined || dueAtMs <= nowMs) return undefined;
  const evidence = `this has been done ${resource.disruptions?.[budget.key]?.count} times, and is due again: ${why}`;
  const renew = `kubectl annotate ${rules.resource.kind.toLowerCase()} ${cluster.name} ${disruptionsAnnotation}-`;
  return {
    message: evidence,
    blocked: {
      rule: 'a disruption that does not help is not repeated without limit',
      evidence,
      action: `find the cause in the member's log. The next attempt is at ${new Date(dueAtMs).toISOString()}. For one now: ${renew}`,
    },
    requeueAfterMs: 10_000,
    dueAtMs,
  };
}

/**
 * Steps 1 to 4: the choice with its clearances, or one that waits instead. Exempt are a cluster that has not formed, decisions of
 * the class `guard`, which stop or restore it on request, and a decision that `acceptsDowntime`.
 */
export function gated(world: World, choice: Choice): Choice {
  const [reason, decided] = choice;
  if (world.notes?.formed === false || decided.class === 'guard' || decided.acceptsDowntime) return choice;
  const disruptions = disruptionsIn(world, choice);
  if (disruptions.size === 0) return choice;
  for (const [step, clearance] of disruptions) {
    const { member, effect } = clearance;
    const why = whyRefused(world, clearance);
    const message = `${member} cannot ${effect === 'stops' ? 'restart' : 'be removed'} yet: ${why}`;
    const refusal = why ? { message, requeueAfterMs: 1000 } : overBudget(world, step, clearance);
    if (!refusal) continue;
    const waiting = {
      ...refusal,
      about: [member],
      isRefused: true,
      ...(decided.class && { class: decided.class }),
    };
    return [reason, decided.withUpkeep?.(waiting) ?? waiting];
  }
  const cleared = (step: Step): Step =>
    disruptions.has(step)
      ? { ...step, args: { ...(step.args as object), gate: disruptions.get(step) } }
      : step;
  return [reason, { ...decided, steps: (decided.steps ?? []).map(cleared) }];
}
