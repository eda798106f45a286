import { patchBetween } from '../../../libs/kube/merge-patch.ts';
import { restarts } from '../checks/disruptions.ts';
import { conditionOf, type Fields, isCurrent, isPrimary, isTrue, type Seen } from '../checks/objects.ts';
import {
  type Disruptions,
  judgeExitCode,
  judgePlan,
  judgeStatusText,
  type Planned,
  type PlanOutput,
  plannedIn,
} from '../checks/shown.ts';
import { merged } from '../engines.ts';
import type { Run } from '../run/run.ts';
import type { Operation } from './operation.ts';

/**
 * Check 8. An edit of a cluster at rest is planned first, and then compared with its plan:
 *
 * 1. `quorate plan` says what the edit would do.
 * 2. `quorate apply` applies it, while the members are watched.
 * 3. A minute after that command, and once nothing changes any more, the plan, the exit code and `quorate status` are judged.
 * 4. The revert is planned and judged in the same way, unless the cluster is blocked.
 */

const minuteMs = 60_000;
const steadyMs = 8000;
/** TLS waits two minutes for clients, and has three rolling updates. */
const longestMs = 600_000;

const namesOf = (pods: Seen[]): string[] => pods.map(({ metadata }) => metadata.name);

/** The members as they are now. The result names those of them that are still there, and whose server has restarted since. */
async function watchRestarts(run: Run): Promise<() => Promise<string[]>> {
  const { cluster, application } = run;
  const startOf = (pod: Seen) => run.attempt(application.startOf(pod));
  const before = await Promise.all(
    cluster.members.map(async (pod) => ({ pod, startedAt: await startOf(pod) })),
  );
  return async () => {
    const names = before.map(async ({ pod, startedAt }) => {
      const now = cluster.members.find(({ metadata }) => metadata.name === pod.metadata.name);
      if (!now) return [];
      const startedAtNow = await startOf(now);
      const hasRestartedInPlace = Boolean(startedAt && startedAtNow) && startedAtNow !== startedAt;
      return hasRestartedInPlace || restarts([pod], [now]).length > 0 ? pod.metadata.name : [];
    });
    return (await Promise.all(names)).flat();
  };
}

/** The members as they are now. The result tells what has become of them since. */
async function watchMembers(run: Run): Promise<{ since(): Promise<Omit<Disruptions, 'isRefused'>> }> {
  const { cluster, application } = run;
  const before = cluster.members;
  const rolesNow = () => Promise.all(cluster.members.map((pod) => run.attempt(application.roleOf(pod))));
  const roles = await rolesNow();
  const restartedSince = await watchRestarts(run);
  const followers = namesOf(before.filter((pod, index) => !(roles[index]?.leads ?? isPrimary(pod))));
  const everSeen = new Set(namesOf(before));
  const labelled = new Set<string>();
  const timer = setInterval(() => {
    for (const name of namesOf(cluster.members)) everSeen.add(name);
    for (const name of namesOf(cluster.members.filter(isPrimary))) labelled.add(name);
  }, 250);
  run.cleanup.defer(() => clearInterval(timer));
  return {
    async since() {
      clearInterval(timer);
      const after = cluster.members;
      const restarted = await restartedSince();
      const rolesAfter = await rolesNow();
      const leaders = [...labelled, ...namesOf(after.filter((_, index) => rolesAfter[index]?.leads))];
      const formerLeaders = before.filter((_, index) => roles[index]?.leads);
      // A leader that has stopped was replaced for that time, even if it leads again.
      const hasSwitchover =
        leaders.some((name) => followers.includes(name)) ||
        (followers.length > 0 && after.length > 0 && restarts(formerLeaders, after).length > 0);
      const knowsNoLeader = followers.length === before.length && leaders.length === 0;
      return {
        restarts: restarted.length,
        hasSwitchover: knowsNoLeader && restarted.length > 0 ? undefined : hasSwitchover,
        added: before.length === 0 ? undefined : everSeen.size - before.length,
        removed: everSeen.size - after.length,
      };
    },
  };
}

const isBlocked = ({ cluster }: Run): boolean =>
  isCurrent(cluster.resource) && isTrue(cluster.resource, 'Blocked');

function isAtRest(run: Run): boolean {
  const { resource, members } = run.cluster;
  if (!isCurrent(resource)) return false;
  const waitsForUser = ['Stopped', 'MaintenancePending', 'Degraded'].some((type) => isTrue(resource, type));
  if (isBlocked(run) || waitsForUser || resource?.spec?.['paused']) return true;
  const areReady = members.every((pod) => isTrue(pod, 'Ready') && !pod.metadata.deletionTimestamp);
  return areReady && !isTrue(resource, 'Reconciling');
}

/** `false` if the cluster is still at work after the longest time. */
async function comesToRest(run: Run, notBeforeMs: number): Promise<boolean> {
  let busyMs = Date.now();
  let uids = '';
  const isSteady = (): boolean => {
    const { members, resource } = run.cluster;
    const now = members.map(({ metadata }) => metadata.uid).join();
    if (!isAtRest(run) || now !== uids) busyMs = Date.now();
    uids = now;
    // The repair of a degraded cluster may go on, one member after the other.
    const mayGoOn = isTrue(resource, 'Degraded') && isTrue(resource, 'Reconciling');
    return Date.now() >= Math.max(notBeforeMs, busyMs + (mayGoOn ? 4 * steadyMs : steadyMs));
  };
  return (await run.until(isSteady, longestMs, 500)) === true;
}

/** As if the spec had been written by `kubectl apply`. Otherwise no manifest could remove a field. */
function markAsApplied({ cluster, spec }: Run): Promise<void> {
  const applied = JSON.stringify(cluster.manifest(spec.current()));
  return cluster.annotate('kubectl.kubernetes.io/last-applied-configuration', applied);
}

/** `undefined` if the command did not end in time, which is no refusal. */
async function plan(run: Run, spec: Fields): Promise<Planned | undefined> {
  await markAsApplied(run);
  const input = run.cluster.manifest(spec);
  const { isDone, stdout, exitCode } = await run.command('quorate plan --json --file -', {
    input,
    mayRefuse: true,
  });
  if (exitCode === undefined) return undefined;
  return plannedIn(isDone ? (JSON.parse(stdout) as PlanOutput[])[0] : undefined);
}

function judge(run: Run, edit: string, planned: Planned | undefined, seen: Disruptions): void {
  if (!planned) {
    run.report([{ rule: 'operation-fails', evidence: `${edit}: quorate plan did not end` }]);
    return;
  }
  const { verdict, findings } = judgePlan(edit, planned, seen);
  run.plans.push(verdict);
  run.applies('plan-misses', 'plan-invents');
  const evidence = findings.map((each) => each.evidence).join('; ') || `${edit}: ${JSON.stringify(seen)}`;
  run.timeline.add('result', `the plan was ${verdict}: ${evidence}`);
  run.report(findings);
}

async function judgeStatus(run: Run): Promise<void> {
  const { cluster } = run;
  const before = cluster.resource;
  const { stdout, isDone } = await run.command(`quorate status ${cluster.key}`);
  // Check 4 has reported that.
  if (!isDone) return;
  await cluster.refresh();
  run.applies('status-hides');
  run.report(judgeStatusText(stdout, before, cluster.resource));
}

/** Returns whether the edit is stored and in force. */
async function applyAsPlanned(run: Run, patch: Fields, isBad: boolean): Promise<boolean> {
  const { cluster } = run;
  const wanted = merged(run.spec.current(), patch);
  const edit = JSON.stringify(patch);
  const planned = await plan(run, wanted);
  const members = await watchMembers(run);
  const generation = cluster.resource?.metadata.generation;
  run.allow(patch);
  const { exitCode } = await run.command('quorate apply --yes --allow-blocked --file -', {
    input: cluster.manifest(wanted),
    limitMs: isBad ? minuteMs : longestMs,
    mayRefuse: true,
  });
  await cluster.refresh();
  const isStored = cluster.resource?.metadata.generation !== generation;
  const restartedSinceExit = await watchRestarts(run);
  // If the command has refused the edit, the user insists, which shows whether the API server or Quorate refuses it too.
  const isAccepted = await run.attempt(run.spec.add(patch, isBad).then(() => true));
  if (!(await comesToRest(run, isAccepted ? Date.now() + minuteMs : 0))) return false;
  const isRefused = !isAccepted || isBlocked(run);
  // A pod that cannot start is given up only after minutes, so such an edit is neither in force nor refused yet.
  const isUndecided =
    !isRefused && isTrue(cluster.resource, 'Degraded') && !isTrue(cluster.resource, 'SpecApplied');
  const isHeld =
    isTrue(cluster.resource, 'MaintenancePending') || Boolean(cluster.resource?.spec?.['paused']);
  const seen = { ...(await members.since()), isRefused };
  if (!isUndecided && !isHeld) judge(run, edit, planned, seen);
  // An edit that changes nothing, such as a default that is spelt out, raises no generation.
  const isChange = cluster.resource?.metadata.generation !== generation;
  if (isChange && (isStored || exitCode !== 1)) {
    const lateRestarts = await restartedSinceExit();
    run.applies('exit-code-untrue');
    const isUnapplied = conditionOf(cluster.resource, 'SpecApplied')?.status === 'False';
    const waitsForUser = isBlocked(run) || (isUnapplied && !isHeld && !isTrue(cluster.resource, 'Stopped'));
    run.report(judgeExitCode(edit, { exitCode, isStored, isBlocked: waitsForUser, lateRestarts }));
  }
  await judgeStatus(run);
  return isChange && !isRefused && conditionOf(cluster.resource, 'Ready')?.status === 'True' && !isHeld;
}

async function revertAsPlanned(run: Run, former: Fields): Promise<void> {
  const edit = `the revert ${JSON.stringify(patchBetween(run.spec.current(), former))}`;
  const planned = await plan(run, former);
  const members = await watchMembers(run);
  const last = run.spec.edits.at(-1);
  await run.attempt(run.spec.revert((each) => each === last));
  if (await comesToRest(run, 0))
    judge(run, edit, planned, { ...(await members.since()), isRefused: isBlocked(run) });
}

export const plannedEdit: Operation = {
  requires: 'spec',
  async run(run, { spec = {}, bad = false }) {
    if (bad) run.round.isObstructed = true;
    // The only member tries a pod spec for up to five minutes before it falls back.
    if (bad && 'pod' in spec && run.size === 1) run.round.mayStopWrites = true;
    const former = run.spec.current();
    if (await applyAsPlanned(run, spec, bad)) await revertAsPlanned(run, former);
  },
};
