import type { Condition, Reason } from '../../reconciler/contract.ts';
import { whyDriftRefuses } from '../drift/plan.ts';
import { lacksRoom } from '../facts/volume-use.ts';
import { isReady } from '../health/members.ts';
import { commits, healthOf } from '../health/model.ts';
import { memberNames } from '../health/report.ts';
import { diskTrouble } from '../storage/disk-faults/status.ts';
import type { Decided, World } from '../world.ts';
import { whyUnreachable } from './endpoints.ts';

/**
 * The condition Available, which means that a client can commit a write. This is the only place that decides it. It is false if the
 * members lack their quorum, and also if they have it but something else keeps clients from writing. Pure.
 */

export type Why = [reason: Reason, message: string];

/**
 * `serves`: enough members are up. `serving`: what to report if the cluster is available. `situation`: the plan's reason and
 * message, which explain an outage that has no cause of its own.
 */
export function availability(world: World, serves: boolean, serving: Why, situation: Why): Condition {
  // Members that refuse writes may be unready for that reason. So a quorum counts even if the members do not serve.
  const hasQuorum = serves || (world.notes?.formed && commits(world));
  const closed = hasQuorum ? whyClosed(world) : undefined;
  const outage = closed ?? (serves ? undefined : (diskTrouble(world) ?? situation));
  const [reason, message] = outage ?? serving;
  return { type: 'Available', status: outage ? 'False' : 'True', reason, message };
}

/**
 * The plan's message, to explain an outage. A plan with steps says what Quorate does next, which may only be to record state or to
 * change a setting. So the members that are not ready come first, unless the message names them.
 */
export function outageMessage({ message, steps = [] }: Decided, unready: string[]): string {
  const words = message.split(/[^\w-]+/);
  const isExplained = steps.length === 0 || unready.every((name) => words.includes(name));
  return isExplained ? message : `not ready: ${unready.join(', ')}; ${message}`;
}

/** What keeps clients from a database that has its quorum. The first that applies is reported. */
function whyClosed(world: World): Why | undefined {
  const { template, notes, pods, rules, facts } = world;
  // Wrong Services or labels last only during a pause. Otherwise each reconcile repairs them.
  const unreachable = template.paused && whyUnreachable(world);
  if (unreachable) return ['Paused', `${unreachable} while spec.paused is true`];

  // A ready member is `serving` or `expired`. A health poll without TLS does not notice an expired certificate, but clients do.
  const ready = memberNames(pods).map(healthOf(world).stateOf).filter(isReady);
  if (ready.length > 0 && !ready.includes('serving'))
    return ['CertificateExpiring', "clients cannot connect, because the members' certificate has expired"];

  // The data has yet to be compared with its source, and a client's write would show up as a difference.
  if (notes?.copyCheck) return ['ComparingCopy', 'the copy is not yet known to equal spec.source'];

  const drift = whyDriftRefuses(world);
  if (drift) return ['WritesRefused', drift];

  const refusing = memberNames(pods).filter((name) => {
    const report = facts.members[name];
    if (report === undefined) return false;
    return rules.refusesWrites?.(report) ?? (rules.role?.(report) === 'primary' && lacksRoom(world, name));
  });
  if (refusing.length === 0) return undefined;
  return [
    'WritesRefused',
    `writes are refused by ${refusing.join(', ')}; the condition Degraded has the cause`,
  ];
}
