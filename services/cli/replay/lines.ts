import { stringify } from 'yaml';
import type { Paint } from '../../../libs/inspect/text/paint.ts';
import { blockedBy, type Decision } from '../../../libs/reconciler/decision.ts';
import type { Difference } from '../../../libs/reconciler/difference.ts';
import type { Result } from './results.ts';

/** Replay results as text. Pure. */

/** One line per reconcile, with its differences below. */
export function resultLines({ decision, replayed, presentVersion }: Result, paint: Paint): string[] {
  const { time, plan, error, id, engine } = decision;
  const situation = plan?.reason ?? `ended early: ${error?.code}`;
  const { name, version } = engine;
  const by =
    version === presentVersion
      ? ''
      : `: recorded by version ${version} of the ${name} planner, replayed by version ${presentVersion}`;
  const outcomes = {
    equal: paint('green', 'equal'),
    different: paint('red', 'different') + by,
    undecided: paint('dim', 'nothing to compare'),
  };
  const head = `${time}  ${id.slice(0, 8)}  ${situation.padEnd(20)}  ${outcomes[replayed.outcome]}`;
  return [
    head,
    ...(replayed.outcome === 'different'
      ? replayed.differences.flatMap((each) => differenceLines(each, paint))
      : []),
  ];
}

function differenceLines({ part, recorded, replayed }: Difference, paint: Paint): string[] {
  // A long text, such as a script, is shown from shortly before its first difference.
  let same = 0;
  while (same < recorded.length && recorded[same] === replayed[same]) same++;
  const from = same < longestText / 2 ? 0 : same - 40;
  return [
    `    ${part}`,
    paint('red', `      recorded  ${folded(recorded, from)}`),
    paint('green', `      replayed  ${folded(replayed, from)}`),
  ];
}

const longestText = 300;

function folded(text: string, from: number): string {
  const part = text.slice(from, from + longestText).replaceAll('\n', '\\n');
  return `${from > 0 ? '…' : ''}${part}${text.length > from + longestText ? '…' : ''}`;
}

/** One reconcile in full: triggers, plan, outcome and optionally facts. */
export function detailLines(result: Result, paint: Paint, withFacts: boolean): string[] {
  const { decision } = result;
  const { plan, error, steps, wokenBy, worker, engine, key } = decision;
  const blocked = blockedBy(decision);
  const outcomes = steps.map(
    ({ why, outcome, detail }) => `  ${outcome.padEnd(8)} ${why}${detail ? ` (${detail})` : ''}`,
  );
  return [
    ...resultLines(result, paint),
    paint('dim', `  ${key}, decision ${decision.id} by ${worker}, engine ${engine.name} ${engine.version}`),
    paint('dim', `  triggered by ${wokenBy.join(', ') || 'a requeue'}`),
    ...(plan ? [`  ${plan.message}`] : []),
    ...(blocked ? [paint('yellow', `  blocked: ${blocked.rule}: ${blocked.evidence}`)] : []),
    ...outcomes,
    ...(error ? [paint('red', `  ${error.code}: ${error.message}`)] : []),
    ...(withFacts ? factLines(decision) : []),
  ];
}

const factLines = ({ spec, facts }: Decision): string[] =>
  stringify({ spec, facts }, { lineWidth: 0 })
    .trimEnd()
    .split('\n')
    .map((line) => `  ${line}`);

/** The reconciles that differ, and a summary. */
export function reportLines(results: readonly Result[], paint: Paint): string[] {
  const of = (outcome: string) => results.filter(({ replayed }) => replayed.outcome === outcome);
  const counts = [
    paint('green', `${of('equal').length} equal`),
    ...(of('different').length > 0 ? [paint('red', `${of('different').length} different`)] : []),
    ...(of('undecided').length > 0 ? [`${of('undecided').length} with nothing to compare`] : []),
  ];
  return [
    ...of('different').flatMap((result) => resultLines(result, paint)),
    `${results.length} reconciles replayed: ${counts.join(', ')}`,
  ];
}
