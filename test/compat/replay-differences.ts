import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { z } from 'zod';
import type { Plan, Step } from '../../libs/reconciler/contract.ts';
import { decide, type Planner } from '../../libs/reconciler/decide.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { differencesOf, isProse } from '../../libs/reconciler/difference.ts';
import { replay } from '../../libs/reconciler/replay.ts';

/** Names the differences of a replay by their kind, so that a short file can list those of thousands of records. */

const entry = z.object({ why: z.string().min(1) }).catchall(z.record(z.string(), z.string()));

/** Each as `RECORDING: KIND`. `all` are the release's recordings. */
export function expectedDifferences(release: string, all: string[]): string[] {
  const text = readFileSync(join(import.meta.dirname, 'replay-differences.yaml'), 'utf8');
  return z
    .array(entry)
    .parse(parse(text))
    .flatMap((each) => Object.entries(each[release] ?? {}))
    .flatMap(([kind, names]) => (names === 'all' ? all : names.split(' ')).map((name) => `${name}: ${kind}`));
}

export function kindsOfDifferences(planner: Planner, decision: Decision): string[] {
  const result = replay(planner, decision);
  if (result.outcome !== 'different') return [];
  const { spec, facts, nowMs, resource, plan } = decision;
  const others = result.differences.filter(({ part }) => !part.startsWith('steps'));
  const kinds = others.map(({ part, recorded, replayed }) =>
    /^situation$|\.status$/.test(part) ? `${shortened(part)} ${recorded} to ${replayed}` : shortened(part),
  );
  if (others.length === result.differences.length) return kinds;
  const given = { ...resource, spec: resource && spec, deleting: resource?.deleting === true, facts, nowMs };
  return [...kinds, ...ofSteps(plan as Plan, JSON.parse(JSON.stringify(decide(planner, given).plan)))];
}

/** `replay` compares no arguments once a step is added. Here, added upkeep must not hide a change of another step. */
function ofSteps(recorded: Plan, replayed: Plan): string[] {
  const added = new Set(replayed.steps);
  const only = (step: Step): Plan => ({ ...recorded, steps: [step] });
  let last = -1;
  const kinds = recorded.steps.flatMap((old) => {
    const now = [...added].find(({ step, subject }) => step === old.step && subject === old.subject);
    if (!now) return `drops ${old.step}`;
    added.delete(now);
    const moves = replayed.steps.indexOf(now) < last ? [`moves ${old.step}`] : [];
    last = replayed.steps.indexOf(now);
    const changes = differencesOf(only(old), only(now)).filter((found) => !isProse(found));
    return [...moves, ...changes.map(({ part }) => `${old.step} ${shortened(part.replace('steps.0.', ''))}`)];
  });
  return [...kinds, ...[...added].map(({ step }) => `adds ${step}`)];
}

/** Without indexes, and to the third field of an object. */
const shortened = (part: string): string =>
  part
    .replace(/^args\.object\.|^status\.conditions\.|\.\d+/g, '')
    .replace(/^(metadata\.\w+|spec\.containers\.\w+|spec\.\w+)\b.*/, '$1');
