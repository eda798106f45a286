import type { z } from 'zod';
import type { Engine, Plan } from './contract.ts';
import { notOurs } from './scope.ts';

/** What decides of an engine. It has no way to touch anything: what observes and acts is left out. */
export type Planner = Pick<Engine, 'name' | 'version' | 'resource' | 'plan' | 'roles' | 'ties' | 'margin'>;

/** All that a decision is made from; the record of the pass holds all of it. */
export interface Given {
  /** As in the resource or parsed already; `undefined` where there is no resource. */
  spec: unknown;
  /** The resource is being deleted. */
  deleting: boolean;
  /** Why the resource is left to another operator, where it is. */
  leftAlone?: string | undefined;
  /** The annotations that hand it from one release to another, where that is due. */
  handOver?: Record<string, string | null> | undefined;
  facts: unknown;
  nowMs: number;
}

/**
 * Parses the spec and plans; pure. A spec that the schema refuses is answered on the resource, and
 * nothing is done. Returns the spec that was planned for, too. Throws what the plan throws.
 */
export function decide(planner: Planner, given: Given): { spec: unknown; plan: Plan } {
  const { facts, nowMs } = given;
  if (given.leftAlone !== undefined)
    return { spec: given.spec, plan: notOurs(given.leftAlone, given.handOver) };
  const plan = (spec: unknown) => planner.plan(spec, facts, nowMs);
  if (given.spec === undefined) return { spec: undefined, plan: plan(undefined) };
  const read = planner.resource.spec.safeParse(given.spec);
  if (read.success) return { spec: read.data, plan: plan(read.data) };
  // A resource that is being deleted is deleted whatever its spec says.
  if (given.deleting) return { spec: given.spec, plan: plan(undefined) };
  return { spec: given.spec, plan: invalidSpec(problemsOf(read.error)) };
}

export const problemsOf = ({ issues }: z.ZodError): string =>
  issues.map((issue) => `${['spec', ...issue.path].join('.')}: ${issue.message}`).join('; ');

const invalidSpec = (message: string): Plan => ({
  reason: 'InvalidSpec',
  message,
  steps: [],
  status: undefined,
  blocked: {
    rule: 'nothing is changed for a spec that cannot be understood',
    evidence: message,
    action: 'correct the named fields; the running cluster stays as it is until then',
  },
});
