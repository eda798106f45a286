import type { Condition, Plan } from '../../reconciler/contract.ts';
import type { Planner } from '../../reconciler/decide.ts';
import { type Risk, risksOf } from './risks.ts';

/** Refuses a spec that leaves open a choice which has no default, and adds the spec's risks to the status. Pure. */

export interface DefaultsFacts {
  namespace?: string;
  name?: string;
  /** The protections that the spec neither asks for nor waives, although it has been completed. */
  unstated?: string[];
}

/** These situations may still find data, whose cluster has made the choice. They start no member. */
const findingData = [
  'PredecessorLeft',
  'DataFound',
  'FindingInitialData',
  'InitialDataFound',
  'InitialDataFailed',
];

export const afterDefaults = <Database extends Planner>(database: Database): Database => ({
  ...database,
  plan(spec, facts, nowMs, onTrace) {
    const plan = database.plan(spec, facts, nowMs, onTrace);
    if (!plan.status || spec === undefined) return plan;
    const { unstated = [], namespace, name } = facts as DefaultsFacts;
    const mayInherit = findingData.includes(plan.reason) && !Object(spec).source;
    if (unstated.length > 0 && !mayInherit) return refusal(database, unstated);
    const risks = risksOf(database, spec);
    const conditions = [
      ...plan.status.conditions,
      conditionOf(risks, `${database.name}/${namespace}/${name}`),
    ];
    return { ...plan, status: { ...plan.status, conditions, risks: risks.map((risk) => risk.name) } };
  },
});

function refusal({ resource: { protections = [] } }: Planner, unstated: string[]): Plan {
  const open = protections.filter(({ name }) => unstated.includes(name));
  const evidence = open.map(({ field }) => `spec.${field} is not set, and has no default`).join('; ');
  const choices = open.map(
    ({ field, waiver, risk }) =>
      `set spec.${field}, or accept "${risk}" with spec.${waiver.field}: ${waiver.value}`,
  );
  return {
    reason: 'InvalidSpec',
    message: evidence,
    steps: [],
    status: undefined,
    blocked: { rule: 'what is less safe is chosen by name', evidence, action: choices.join('; ') },
  };
}

function conditionOf(risks: Risk[], key: string): Condition {
  const type = 'Protected';
  if (risks.length === 0)
    return {
      type,
      status: 'True',
      reason: 'SafeSpec',
      message: 'the spec gives up no protection, and schedules backups',
    };
  const list = risks.map(({ name, field }) => `${field}: ${name}`).join('; ');
  const advice = risks.some(({ edit }) => edit)
    ? `For the edit, run: quorate secure ${key}`
    : `To do: ${risks[0]?.advice}`;
  return { type, status: 'False', reason: 'RisksAccepted', message: `${list}. ${advice}` };
}
