import { messageOf } from '../errors/catalogue.ts';
import type { Plan } from './contract.ts';
import { decide, type Planner } from './decide.ts';
import type { Decision } from './decision.ts';
import { type Difference, differencesOf, isNewInStatus, isProse } from './difference.ts';

/** The result of replaying one record. */
export type Replayed =
  | { outcome: 'equal' }
  | { outcome: 'different'; differences: Difference[] }
  /** The reconcile ended before planning, or its record was truncated. */
  | { outcome: 'undecided' };

/**
 * Plans again from the recorded facts and compares with the recorded plan. Pure. Unless `exactly` is set, it ignores
 * prose and status fields added by later engine versions.
 */
export function replay(planner: Planner, decision: Decision, how?: 'exactly'): Replayed {
  const { spec, facts, nowMs, resource, plan: recorded } = decision;
  if (decision.cut || (recorded === undefined && !hasFailedToPlan(decision))) return { outcome: 'undecided' };
  let replayed: Plan;
  try {
    const given = {
      spec: resource === undefined ? undefined : spec,
      deleting: resource?.deleting === true,
      leftAlone: resource?.leftAlone,
      handOver: resource?.handOver,
      facts,
      nowMs,
    };
    // Round-trip through JSON, like the recorded plan.
    replayed = JSON.parse(JSON.stringify(decide(planner, given).plan)) as Plan;
  } catch (thrown) {
    const failed = `no plan: ${messageOf(thrown)}`;
    return compared(recorded?.reason ?? `no plan: ${decision.error?.message}`, failed);
  }
  if (recorded === undefined) return compared(`no plan: ${decision.error?.message}`, replayed.reason);
  const isLater = planner.version > decision.engine.version;
  const matters = (found: Difference) => !isProse(found) && !(isLater && isNewInStatus(found));
  const differences = differencesOf(recorded as Plan, replayed).filter(
    (found) => how === 'exactly' || matters(found),
  );
  return differences.length === 0 ? { outcome: 'equal' } : { outcome: 'different', differences };
}

/** Facts without a plan mean that `plan` threw. */
const hasFailedToPlan = ({ facts, spec, resource, error }: Decision): boolean =>
  facts !== null && error?.code !== 'TASK_LOST' && (resource === undefined || spec !== null);

const compared = (recorded: string, replayed: string): Replayed =>
  recorded === replayed
    ? { outcome: 'equal' }
    : { outcome: 'different', differences: [{ part: 'situation', recorded, replayed }] };
