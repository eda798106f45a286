import type { Engine, Plan } from '../reconciler/contract.ts';
import type { Facts } from './facts/facts.ts';
import { marginOf } from './facts/serving.ts';
import type { Rules } from './rules.ts';

/** The pure part of an engine: planning, reporting and forecasting. */
export type MembersPlanner<Spec, Said> = Omit<Engine<Spec, Facts<Said>>, 'owned' | 'observe' | 'steps'>;

/** The planner of a database whose rules define availability. For `version`, see `Engine`. */
export const plannerFor = <Spec, Said>(
  rules: Rules<Spec, Said>,
  version: number,
  plan: (spec: Spec | undefined, facts: Facts<Said>, nowMs: number) => Plan,
): MembersPlanner<Spec, Said> => ({
  name: rules.name,
  version,
  resource: rules.resource,
  plan,
  margin: (facts) => marginOf(rules, facts),
  roles: ({ members }) =>
    Object.fromEntries(
      Object.entries(members).flatMap(([name, said]) => {
        const role = rules.role?.(said);
        return role === undefined ? [] : [[name, role]];
      }),
    ),
  ties: ({ members, pods }) =>
    Object.fromEntries(
      Object.entries(members).map(([name, said]) => {
        const group = pods.ok ? pods.value.find((pod) => pod.name === name)?.group : undefined;
        return [name, { ...rules.tie?.(said, name, members), ...(group !== undefined && { group }) }];
      }),
    ),
});
