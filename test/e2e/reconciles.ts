import type { EtcdFacts } from '../../libs/engines/etcd/facts.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { until } from '../support/wait.ts';
import type { Stage } from './stage.ts';
import type { Watched } from './watched.ts';

/**
 * Triggers this many reconciles and waits for each, so that a test can assert "nothing happens" without sleeping.
 * Returns all reconciles since the call that produced a plan. One that lost its task has none, and is followed by
 * another.
 */
export async function moreReconciles(
  stage: Stage,
  watched: Watched,
  name: string,
  count: number,
): Promise<Decision[]> {
  const since = (fromMs: number) =>
    watched.decisions(name).filter(({ time, plan }) => plan !== undefined && Date.parse(time) >= fromMs);
  const calledMs = Date.now();
  for (let turn = 1; turn <= count; turn++) {
    const wokenMs = Date.now();
    await stage.kubectl('annotate', 'etcd', name, '--overwrite', `example.com/woken=${wokenMs}`);
    await until(`a pass of ${name}`, () => since(wokenMs).length > 0, 150_000);
  }
  return since(calledMs);
}

/** The names of the steps that changed something, in order. */
export const stepsDone = (passes: Decision[]): string[] =>
  passes.flatMap(({ steps }) => steps.filter(({ outcome }) => outcome === 'done').map(({ step }) => step));

/** Whether the member reported itself as leader in these facts. */
export function leads(facts: unknown, name: string): boolean {
  const { members = {} } = (facts ?? {}) as Partial<EtcdFacts>;
  const status = members[name]?.status;
  return status?.ok === true && status.value.leaderId === status.value.memberId;
}
