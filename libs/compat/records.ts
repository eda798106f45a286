import { firstOwnVariables, partsByPath } from './objects.ts';

/**
 * Converts the decision records of f25e926. It wrote format 2, and read a format 1 of its own. 69c6756e wrote a new format 1. The
 * envelopes of all three fit today's schema, so the facts tell the two formats 1 apart. Pure.
 */

// Records of the past have no types in today's code, and the schema checks the result.
// biome-ignore lint/suspicious/noExplicitAny: see above
type Json = any;

/** The highest number that any release has given to the format of a decision record. The next format is 3. */
export const highestDecisionFormat = 2;

/** The record in today's format; anything else is returned as it is. */
export function currentDecision(record: Json): unknown {
  const isOld = record?.format === 2 || (record?.format === 1 && hasOldFacts(record.facts));
  if (!isOld) return record;
  try {
    return converted(record);
  } catch {
    // Not what f25e926 wrote. The schema names the field.
    return record;
  }
}

const hasOldFacts = (facts: Json): boolean =>
  facts?.resource?.identity !== undefined ||
  (facts?.resource === null && facts.members !== undefined && !('binding' in facts));

function converted(record: Json): unknown {
  const { plan, facts, steps } = record;
  const planned = plan?.steps.map((step: Json) => ({ ...step, ...subjectOf(step.args) }));
  return {
    ...record,
    format: 1,
    facts: facts && currentFacts(facts, record.spec),
    ...(plan && { plan: { ...plan, steps: planned } }),
    steps: steps.map((step: Json, index: number) => ({ ...step, ...subjectOf(planned?.[index]?.args) })),
  };
}

function subjectOf(args: Json): { subject?: string } {
  const subject = args?.object?.metadata?.name ?? args?.name ?? args?.targetName;
  return typeof subject === 'string' ? { subject } : {};
}

const unknownOfPod = {
  resourceVersion: '',
  nodeName: null,
  hasRun: true,
  containerId: null,
  changedFrom: null,
  madeFor: null,
  hindrance: null,
  endsByMs: null,
};

const unknownOfPvc = { resourceVersion: '', createdAtMs: 0, storageClass: null, size: null };

function currentFacts(facts: Json, spec: Json): unknown {
  const { resource, pods, claims, services, budgets = { ok: true, value: [] }, members, nodes = {} } = facts;
  return {
    ...facts,
    resource: resource && currentResource(resource),
    pods: each(pods, (pod) => ({
      ...unknownOfPod,
      image: `${spec?.repository}:v${pod.version}`,
      ...pod,
      madeWith: currentMadeWith(pod.madeWith),
    })),
    claims: each(claims, (claim) => ({ ...unknownOfPvc, ...claim, madeFor: null })),
    services: each(services, (service) => service),
    budgets: each(budgets, (budget) => ({ ...budget, shape: currentPdb(budget.shape) })),
    members: Object.fromEntries(
      Object.entries(members).map(([name, report]) => [name, currentMember(report)]),
    ),
    nodes,
  };
}

const each = (answer: Json, convert: (fact: Json) => object): unknown =>
  answer.ok
    ? { ...answer, value: answer.value.map((fact: Json) => ({ labelled: true, ...convert(fact) })) }
    : answer;

function currentResource({ identity: { identity: notes, ...state }, ...resource }: Json): unknown {
  return { orphaning: false, ...resource, notes: { ...state, ...(notes && { notes }) } };
}

const currentMadeWith = (old: Json): unknown =>
  old ? { parts: partsByPath(old.parts), env: old.env, ownVariables: firstOwnVariables } : null;

/** It was a text: `at least 2 label=value,label=value 0`. */
function currentPdb(shape: string): unknown {
  const [, least, selected = ''] = /^at least (\d+) (\S*)/.exec(shape) ?? [];
  const matchLabels = Object.fromEntries(selected.split(',').map((pair) => pair.split('=')));
  return { ...(least !== undefined && { minAvailable: Number(least) }), selector: { matchLabels } };
}

/** Alarms were not asked for. */
const currentMember = (report: Json): unknown =>
  report.status.ok
    ? { ...report, status: { ok: true, value: { alarms: [], ...report.status.value } } }
    : report;

/** What a `repeat` line of `quorate-recording/1` says: that a record was found again, unchanged, by later reconciles. */
export interface RepeatLine {
  decision: string;
  count: number;
  firstTime: string;
  lastTime: string;
}

/** The records, each with what its `repeat` lines say. The count of a later line includes that of an earlier one. */
export function withRepeats<Decision extends { id: string }>(
  decisions: Decision[],
  lines: RepeatLine[],
): Decision[] {
  const last = new Map(lines.toSorted((a, b) => a.count - b.count).map((line) => [line.decision, line]));
  return decisions.map((decision) => {
    const line = last.get(decision.id);
    return line
      ? { ...decision, repeats: { count: line.count, since: line.firstTime, until: line.lastTime } }
      : decision;
  });
}
