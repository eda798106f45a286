import type { Paint } from '../../../libs/inspect/text/paint.ts';
import { counted } from '../../../libs/reconciler/counted.ts';
import type { Planner } from '../../../libs/reconciler/decide.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import { resultLines } from './lines.ts';
import { type Result, replayAll } from './results.ts';

/** A replay of many clusters. It keeps one example per kind of difference, so a month of records fits in memory. */
export interface Survey {
  keys: Set<string>;
  counts: Record<Result['replayed']['outcome'] | 'unreadable', number>;
  /** By the engine, the situation, and the parts that differ. */
  differences: Map<string, { first: Result; count: number; keys: Set<string> }>;
}

/** `undefined` stands for a record that could not be read. */
export async function survey(
  decisions: AsyncIterable<Decision | undefined>,
  planners: (name: string) => Planner | undefined,
): Promise<Survey> {
  const counts = { equal: 0, different: 0, undecided: 0, unreadable: 0 };
  const found: Survey = { keys: new Set(), counts, differences: new Map() };
  for await (const decision of decisions) {
    const [result] = decision && planners(decision.engine.name) ? replayAll([decision], planners) : [];
    counts[result?.replayed.outcome ?? 'unreadable'] += 1;
    if (!result) continue;
    const { key, engine, plan } = result.decision;
    found.keys.add(key);
    if (result.replayed.outcome !== 'different') continue;
    const way = [engine.name, plan?.reason, ...result.replayed.differences.map(({ part }) => part)].join(
      '\n',
    );
    const { first = result, count = 0, keys = new Set<string>() } = found.differences.get(way) ?? {};
    found.differences.set(way, { first, count: count + 1, keys: keys.add(key) });
  }
  return found;
}

export function surveyLines({ keys, counts, differences }: Survey, paint: Paint): string[] {
  const { equal, different, undecided, unreadable } = counts;
  const of = (passes: number, { size }: Set<string>) =>
    `${counted(passes, 'reconcile', 'reconciles')} of ${counted(size, 'resource', 'resources')}`;
  const outcomes = [
    paint('green', `${equal} equal`),
    ...(different > 0 ? [paint('red', `${different} different`)] : []),
    ...(undecided > 0 ? [`${undecided} with nothing to compare`] : []),
  ];
  return [
    ...[...differences.values()].flatMap(({ first, count, keys: whose }) => [
      paint('bold', `${of(count, whose)}, first of ${first.decision.key}:`),
      ...resultLines(first, paint),
    ]),
    `${of(equal + different + undecided, keys)} replayed: ${outcomes.join(', ')}`,
    ...(unreadable > 0
      ? [`${unreadable} more are of an engine or a format that this version does not know`]
      : []),
  ];
}
