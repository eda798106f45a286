import type { ClusterView } from '../../../libs/inspect/fleet/cluster.ts';
import type { JudgedCondition } from '../../../libs/inspect/fleet/conditions.ts';
import type { Paint } from '../../../libs/inspect/text/paint.ts';
import { markedSteps, stepSentence, stepWords } from '../../../libs/inspect/text/steps.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';

/** What changed between two views of all clusters, one line each: phases, members, conditions. Pure. */
export function changeLines(before: readonly ClusterView[], after: readonly ClusterView[]): string[] {
  const earlier = new Map(before.map((cluster) => [cluster.key, cluster]));
  const later = new Set(after.map((cluster) => cluster.key));
  return [
    ...after.flatMap((cluster) => clusterChanges(earlier.get(cluster.key), cluster)),
    ...before.filter(({ key }) => !later.has(key)).map(({ key }) => `${key}: gone`),
  ];
}

/** As `changeLines`, with only ready members, Blocked and Available. Pure. */
export function milestoneLines(before: readonly ClusterView[], after: readonly ClusterView[]): string[] {
  const reported = (cluster: ClusterView | undefined): string | undefined => {
    if (!cluster) return undefined;
    const ready = cluster.members.filter((member) => member.ready).length;
    const blocked = cluster.notes.find(({ type }) => type === 'Blocked');
    if (blocked) return `Blocked: ${blocked.message}`;
    if (cluster.settled) return settledText(cluster);
    return ready > 0 ? `${ready} ready` : 'starting';
  };
  return after
    .filter((cluster) => reported(cluster) !== reported(before.find(({ key }) => key === cluster.key)))
    .map((cluster) => `${cluster.key}: ${reported(cluster)}`);
}

/** A stopped cluster is settled too. */
function settledText({ members, wanted }: ClusterView): string {
  const ready = members.filter((member) => member.ready).length;
  return ready === 0 ? 'no member runs' : `Available, ${ready} of ${wanted ?? ready} members ready`;
}

function clusterChanges(before: ClusterView | undefined, after: ClusterView): string[] {
  const lines: string[] = [];
  const say = (text: string) => lines.push(`${after.key}: ${text}`);
  for (const member of after.members) {
    const was = before?.members.find(({ name }) => name === member.name);
    if (was?.state === member.state && was.role === member.role) continue;
    const role = member.role === '' ? '' : `, ${member.role}`;
    say(`member ${member.number ?? '?'} ${member.name} ${member.state}${role}`);
  }
  for (const member of before?.members ?? []) {
    if (!after.members.some(({ name }) => name === member.name)) say(`member ${member.name} gone`);
  }
  for (const { type, verdict, title, message } of troubleIn(after)) {
    const was = troubleIn(before).find((each) => each.type === type);
    // The reason and the message of a standing warning change with each member that restarts.
    const isStanding = verdict === 'warning' && !after.notes.some((note) => note.type === type);
    const isNews = !was || (isStanding ? was.title !== title : was.message !== message);
    if (isNews) say(message ? `${title}: ${message}` : title);
  }
  if (before?.phase !== after.phase) say(`phase ${after.phase}`);
  if (isAtRest(after) && !isAtRest(before)) say(settledText(after));
  return lines;
}

const troubleIn = (view: ClusterView | undefined): JudgedCondition[] =>
  view?.conditions?.filter(({ verdict }) => verdict !== 'good' && verdict !== 'notice') ?? [];

const isAtRest = (view: ClusterView | undefined): boolean =>
  view?.settled === true && !troubleIn(view).some(({ verdict }) => verdict === 'progress');

/** One line for each attempted step of a reconcile, and for its error. Pure. */
export function stepLines(decision: Decision, paint: Paint): string[] {
  const lines = markedSteps(decision).flatMap((step) => {
    const { outcome, isBookkeeping } = step;
    const isShown = outcome === 'failed' || (!isBookkeeping && (outcome === 'done' || outcome === 'moved'));
    return isShown ? [stepWords(step, `${decision.key}: ${stepSentence(step)}`, paint)] : [];
  });
  const { error } = decision;
  if (error && !decision.steps.some(({ outcome }) => outcome === 'failed')) {
    lines.push(`${paint('red', '✘')} ${decision.key}: ${error.message}`);
  }
  // A step and the record of its intent have the same sentence.
  return [...new Set(lines)];
}
