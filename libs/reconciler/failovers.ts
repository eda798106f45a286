import { z } from 'zod';
import type { Decision } from './decision.ts';

/**
 * Counts failovers in the status, from one decision to the next. Most databases elect by themselves, so a failover is
 * what Quorate sees: a primary stops or no longer responds, and another member becomes one. It is no failover if
 * Quorate or a drain took the primary down, or if the primary stepped down while it was running. Pure.
 */

const primary = z.object({
  name: z.string().describe('Member name.'),
  process: z.string().describe('Changes when the member restarts.'),
  lostAt: z.string().optional().describe('When Quorate found it lost.'),
  plannedAt: z.string().optional().describe('When a planned switchover or restart of it was last seen.'),
});

const failovers = z.object({
  count: z.number().int().describe('Number of failovers. Planned switchovers are not counted.'),
  totalSeconds: z.number().describe('Sum of their durations.'),
  last: z
    .object({
      from: z.string().describe('The lost primary.'),
      to: z.string().describe('The new primary.'),
      at: z.string().describe('When Quorate found the new primary.'),
      seconds: z.number().describe('Seconds from detecting the loss to finding the new primary.'),
    })
    .optional()
    .describe('The latest failover.'),
  primaries: z.array(primary).describe('The primaries or leaders, and lost ones that have no successor yet.'),
  changedAt: z.string().describe('Time of the reconcile that last changed this field.'),
});

export const failoversField = failovers
  .optional()
  .describe('Failovers since the cluster was created. Absent if the database has no primary or leader.');

export type Failovers = z.infer<typeof failovers>;

type Primary = z.infer<typeof primary>;

/** A loss this soon after a planned step is its consequence. */
const plannedForMs = 60_000;

/** In these situations Quorate moves the primary itself. */
const plannedReasons = ['Switchover', 'Upgrading', 'GoingBack'];

const isPlannedNow = ({ plan, health, steps: done }: Decision, name: string): boolean =>
  health?.processes[name]?.isDrained === true ||
  (plannedReasons.includes(plan?.reason ?? '') && done.length > 0) ||
  done.some(({ step, subject }) => subject === name && ['deletePod', 'setImage'].includes(step));

/** `undefined` as long as the cluster has never had a primary. */
export function nextFailovers(before: Failovers | undefined, decision: Decision): Failovers | undefined {
  const { health, plan, nowMs } = decision;
  // Records can arrive twice, or out of order.
  if (!health || !plan?.status || (before && nowMs <= Date.parse(before.changedAt))) return before;
  const now = new Date(nowMs).toISOString();
  const roles = new Map(health.topology?.map(({ name, role }) => [name, role]));
  const leads = (name: string): boolean => /^(primary|leader)$/i.test(roles.get(name) ?? '');
  for (const [name, { isFenced }] of Object.entries(health.processes))
    if (isFenced && leads(name)) roles.delete(name);
  const inSync = (health.topology ?? []).flatMap(({ name, replication }) =>
    replication === 'InSync' ? name : [],
  );
  const processOf = (name: string): string => health.processes[name]?.id ?? '';
  const leading = ({ name, plannedAt }: Pick<Primary, 'name' | 'plannedAt'>): Primary => {
    const ageMs = plannedAt === undefined ? plannedForMs : nowMs - Date.parse(plannedAt);
    // Not renewed at every step, because each change of the status triggers a reconcile.
    const isRenewed = ageMs >= plannedForMs / 2 && isPlannedNow(decision, name);
    const planned = isRenewed ? now : ageMs < plannedForMs ? plannedAt : undefined;
    return { name, process: processOf(name), ...(planned && { plannedAt: planned }) };
  };

  // Members that bootstrap, are restored or are stopped have no primary to lose.
  const isRunning = ['Running', 'Failed'].includes(String(plan.status['phase']));
  const known = isRunning ? (before?.primaries ?? []) : [];
  const successors = [...roles.keys()].filter(
    (name) => leads(name) && !known.some((each) => each.name === name),
  );
  const primaries = successors.map((name) => leading({ name }));
  let counted: Omit<Failovers, 'primaries' | 'changedAt'> = before ?? { count: 0, totalSeconds: 0 };
  for (const each of known) {
    const { name, process, plannedAt } = each;
    if (leads(name)) {
      primaries.push(leading(process === processOf(name) ? each : { name }));
      continue;
    }
    const hasSteppedDown = process === processOf(name) && roles.get(name) !== undefined;
    const lostAt = each.lostAt ?? (hasSteppedDown ? undefined : now);
    const to = successors.shift();
    if (to === undefined) {
      // No successor is to come if it replicates from another primary, or if its shard is gone.
      const isOver = plan.reason === 'Healthy' || inSync.includes(name);
      if (!isOver) primaries.push({ ...each, ...(lostAt && { lostAt }) });
      continue;
    }
    if (lostAt === undefined || Date.parse(lostAt) - Date.parse(plannedAt ?? '') < plannedForMs) continue;
    const seconds = (nowMs - Date.parse(lostAt)) / 1000;
    const totalSeconds = Math.round((counted.totalSeconds + seconds) * 1000) / 1000;
    counted = { count: counted.count + 1, totalSeconds, last: { from: name, to, at: now, seconds } };
  }

  primaries.sort((a, b) => (a.name < b.name ? -1 : 1));
  const isSame =
    counted.count === (before?.count ?? 0) && textOf(primaries) === textOf(before?.primaries ?? []);
  return isSame ? before : { ...counted, primaries, changedAt: now };
}

/** The API server returns fields in another order. */
const textOf = (primaries: Primary[]): string =>
  primaries
    .map(({ name, process, lostAt, plannedAt }) => [name, process, lostAt, plannedAt].join())
    .join(' ');
