import { parseKey } from '../../kube/key.ts';
import { quantityOf } from '../../members/spec/quantity.ts';
import { blockedLines } from '../../reconciler/blocked.ts';
import { behindText } from '../../reconciler/lag.ts';
import type { ClusterView, MemberView, OutcomeView } from './cluster.ts';
import type { JudgedCondition } from './conditions.ts';

/** What a person reads of one cluster, in `quorate status` and in the console. Pure. */

export type Verdict = JudgedCondition['verdict'];

/** Something that is not as on a healthy, idle cluster. */
export interface Finding {
  verdict: Verdict;
  title: string;
  /** The cause and the fix, as lines. */
  details: string[];
  /** A condition that could not be checked. */
  isUnknown?: true;
}

/** Every condition that is not good, the worst first, after whatever keeps the conditions from being current. */
export function findingsOf(view: ClusterView): Finding[] {
  const { conditions = [], notes } = view;
  const { blocked } = notes.find(({ type }) => type === 'Blocked') ?? {};
  const found = conditions
    .filter(({ verdict }) => verdict !== 'good')
    .map(({ type, status, verdict, title, reason, message }): Finding => {
      const text = message || reason;
      const details = type === 'Blocked' && blocked ? blockedLines(blocked) : text ? [text] : [];
      // The list of clusters shows only the title of a notice.
      const risks = type === 'Protected' && view.risks ? ` (${view.risks.join(', ')})` : '';
      return {
        verdict,
        title: `${title}${risks}`,
        details,
        ...(status === 'Unknown' && { isUnknown: true }),
      };
    });
  const isExplained = found.some(({ verdict }) => verdict === 'critical' || verdict === 'progress');
  const unexplained = isExplained || notes.length > 0 ? [] : unsettledFindings(view);
  return [...staleFindings(view), ...unexplained, ...found];
}

function staleFindings({ key, phase, isOutdated, conditions = [] }: ClusterView): Finding[] {
  if (phase === 'Paused') {
    const details = [`Quorate repairs nothing, and applies no edit. To end that: quorate resume ${key}`];
    return [{ verdict: 'warning', title: 'Paused', details }];
  }
  if (!isOutdated) return [];
  const what = conditions.length > 0 ? 'the latest edit' : 'it';
  const details = [`Quorate has not reported on ${what} yet. If that lasts, check that Quorate runs`];
  return [{ verdict: 'progress', title: 'The status is not current', details }];
}

/** The pods can know of trouble before the conditions do. */
function unsettledFindings({ settled, members, lastPass, phase }: ClusterView): Finding[] {
  const unready = members.filter(({ ready }) => !ready).map(({ name }) => name);
  if (settled || phase === 'Complete') return [];
  if (unready.length > 0) return [{ verdict: 'warning', title: 'Not ready', details: [unready.join(', ')] }];
  return lastPass?.message
    ? [{ verdict: 'progress', title: lastPass.reason, details: [lastPass.message] }]
    : [];
}

/** The verdict for the whole cluster. A notice does not lower it. */
export function verdictOf(view: ClusterView): Verdict {
  const verdicts = findingsOf(view).map(({ verdict }) => verdict);
  if (view.phase === 'Failed' || verdicts.includes('critical')) return 'critical';
  if (verdicts.includes('warning')) return 'warning';
  if (verdicts.includes('progress')) return 'progress';
  if (view.phase === 'Stopped') return 'notice';
  return view.settled || view.phase === 'Complete' ? 'good' : 'progress';
}

/** E.g. `in sync` or `over 10 MB`. Empty for a primary, or if it is unknown. */
export function lagText({ replication, behind }: MemberView): string {
  if (replication === 'Disconnected') return 'disconnected';
  if (behind) return behindText(behind);
  if (replication === undefined) return '';
  return replication === 'InSync' ? 'in sync' : 'behind';
}

/** E.g. `85 % of 10Gi`. Empty if it is unknown. */
export function diskText({ volume }: MemberView): string {
  if (!volume || volume.capacityBytes <= 0) return '';
  const percent = Math.min(100, Math.round((100 * volume.usedBytes) / volume.capacityBytes));
  return `${percent} % of ${quantityOf(volume.capacityBytes)}`;
}

export interface Row {
  label: string;
  text: string;
  /** That of the condition behind it, if there is one. */
  verdict?: Verdict | undefined;
}

/** How to connect. It names the Secret, and nothing that is in it. */
export function connectionRows({ key, connection }: ClusterView): Row[] {
  if (!connection) return [];
  const { service, secret } = connection;
  return [
    { label: 'Service', text: `${service}.${parseKey(key)?.namespace}.svc` },
    ...(secret ? [{ label: 'Binding Secret', text: secret }] : []),
    { label: 'Shell', text: `quorate shell ${key}` },
  ];
}

/** The last failover, and what can be restored. With `nowMs`, each time is followed by its age. */
export function historyRows(view: ClusterView, nowMs?: number): Row[] {
  const conditionOf = (wanted: string): JudgedCondition | undefined =>
    view.conditions?.find(({ type }) => type === wanted);
  const offsite = conditionOf('SurvivesKubernetesLoss');
  // A stopped cluster has no BackedUp, whether or not it has a schedule.
  const isUnscheduled = !conditionOf('BackedUp') && view.phase !== 'Stopped';
  const noBackup = isUnscheduled ? 'none, and none is scheduled' : 'none yet';
  const noDrill = conditionOf('RestoreProven') ? 'none yet' : 'none, and none is scheduled';
  return [
    ...(view.failovers ? [{ label: 'Last failover', text: failoverText(view.failovers, nowMs) }] : []),
    outcomeRow('Last backup', view.lastBackup ?? noBackup, conditionOf('BackedUp'), nowMs),
    pitrRow(view, conditionOf('BackedUpContinuously')),
    outcomeRow('Last drill', view.lastDrill ?? noDrill, conditionOf('RestoreProven'), nowMs),
    ...(view.restores ?? []).map(({ name, isRunning, message }) => ({
      label: isRunning ? 'Restoring' : 'Restored',
      text: `${name}: ${message}`,
    })),
    // Otherwise it is a finding.
    ...(offsite?.verdict === 'good' ? [{ label: 'Offsite', text: offsite.message ?? offsite.title }] : []),
  ];
}

function failoverText({ count, last }: NonNullable<ClusterView['failovers']>, nowMs?: number): string {
  if (!last) return 'none';
  const { at, from, to, seconds } = last;
  const total = count > 1 ? `; ${count} failovers in all` : '';
  return `${timeText(at, nowMs)}: from ${from} to ${to}, ${seconds.toFixed(1)} s after the loss was noticed${total}`;
}

/** `last` is a text if there is no outcome. */
function outcomeRow(
  label: string,
  last: OutcomeView | string,
  condition: JudgedCondition | undefined,
  nowMs: number | undefined,
): Row {
  const verdict = condition?.verdict;
  if (typeof last === 'string') return { label, text: last, verdict };
  const { name, at, isComplete, message } = last;
  // It may be overdue, or its data may be gone.
  const isDoubtful = isComplete && condition !== undefined && verdict !== 'good';
  const result = isDoubtful ? `. ${condition.title}` : `: ${message}`;
  return { label, text: `${timeText(at, nowMs)}: ${name}${isComplete ? '' : ' failed'}${result}`, verdict };
}

function pitrRow({ pitr, phase }: ClusterView, condition: JudgedCondition | undefined): Row {
  const row = { label: 'PITR window', verdict: condition?.verdict };
  if (condition?.verdict === 'good' && condition.message) return { ...row, text: condition.message };
  // The archiver reports the window, and it stops with the members.
  if (!pitr) return { ...row, text: phase === 'Stopped' ? 'unknown while the cluster is stopped' : 'none' };
  return { ...row, text: `from ${pitr.since} until ${pitr.until ?? 'the end of the archive'}` };
}

const ageUnits = [
  ['d', 86_400_000],
  ['h', 3_600_000],
  ['min', 60_000],
] as const;

function timeText(time: string, nowMs: number | undefined): string {
  const shown = time.replace(/\.\d+Z$/, 'Z');
  if (nowMs === undefined) return shown;
  const ageMs = Math.max(0, nowMs - Date.parse(time));
  const [unit, unitMs] = ageUnits.find(([, each]) => ageMs >= 2 * each) ?? ['s', 1000];
  return `${shown} (${Math.floor(ageMs / unitMs)} ${unit} ago)`;
}
