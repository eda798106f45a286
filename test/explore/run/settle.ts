import { messageOf } from '../../../libs/errors/catalogue.ts';
import { commandsIn, sizeEditsIn } from '../checks/advice.ts';
import { rulesInForce } from '../checks/moments.ts';
import { conditionOf, isCurrent, isTrue, serverOf } from '../checks/objects.ts';
import { hasFailed, judgeRequests, judgeRetries } from '../checks/operations.ts';
import { isKept, judgeWrites } from '../checks/writes.ts';
import { reachingCanaries } from '../workloads/canaries.ts';
import { momentOf, searchForSecrets } from './observe.ts';
import type { Run } from './run.ts';
import type { AppliedEdit } from './spec.ts';

/** The end of a round: checks 4 and 1. */

/** A cluster is stuck after so long without a state that it has not had before. TLS waits two minutes for clients. */
const stuckMs = 180_000;
/** A cluster that keeps making new members has new states for ever. */
const endlessMs = 900_000;
/** A person waits so long for `Blocked` to pass by itself. */
const hesitationMs = 45_000;
const steadyMs = 4000;

/** What keeps the cluster from being Ready, if anything. In Oracle's API, `Ready` alone says too little. */
async function whatIsPending({ cluster }: Run): Promise<string | undefined> {
  const requests = [...(await cluster.requests('Backup')), ...(await cluster.requests('Restore'))];
  const { resource, members } = cluster;
  const hasPod = (name: string): boolean => members.some(({ metadata }) => metadata.name === name);
  if (!isCurrent(resource)) return 'its status is not about the present spec';
  const wrong = [
    ...['Blocked', 'Reconciling'].filter((type) => isTrue(resource, type)),
    ...['Ready', 'SpecApplied'].filter((type) => !isTrue(resource, type)),
  ].map((type) => conditionOf(resource, type))[0];
  if (wrong) return `${wrong.type}=${wrong.status} ${wrong.reason}: ${wrong.message}`;
  // On a busy machine, the status may be older than the deletion of a pod.
  const gone = resource?.status?.members?.ready.find((name) => cluster.isMember(name) && !hasPod(name));
  if (gone) return `the status lists ${gone} as ready, but it has no pod`;
  const late =
    members.find((pod) => !isTrue(pod, 'Ready') || pod.metadata.deletionTimestamp) ??
    requests.find((request) => !isTrue(request, 'Complete') && !hasFailed(request));
  if (!late) return undefined;
  // A Restore in a new phase has made progress.
  const phase = late.kind === 'Restore' ? ` (${conditionOf(late, 'Complete')?.reason})` : '';
  return `${late.kind} ${late.metadata.name} is not ready${phase}: ${conditionOf(late, 'Ready')?.message}`;
}

/** Pastes the commands of the first way out that has any, and the first one that `quorate recover` offers. They excuse nothing. */
async function paste(run: Run, text: string): Promise<void> {
  const ways = text.split(/; or\b/).map(commandsIn);
  for (const command of ways.find((commands) => commands.length > 0) ?? []) {
    const { isDone, output } = await run.command(command, { isPasted: true, mayRefuse: true });
    if (!isDone) run.report([{ rule: 'advice-fails', evidence: `${command}: ${output.slice(-300)}` }]);
    const option =
      !command.includes('--with') && commandsIn(output).find((each) => / recover .*--with/.test(each));
    if (option)
      return paste(
        run,
        `${option.replace(/ --claim \S+/, '')} --claim backups --confirm ${run.cluster.name}`,
      );
  }
}

/** That of `Blocked`, or that for a restart which is left to the user. */
function adviceOf({ cluster: { resource } }: Run): string | undefined {
  const { reason, message } = conditionOf(resource, 'SpecApplied') ?? {};
  return (
    resource?.status?.blocked?.action ??
    (reason === 'PodsOlder' ? message?.split('What you can do: ')[1] : undefined)
  );
}

/** Raises the sizes that a blocked Restore names. */
async function makeRoomForRestores(run: Run): Promise<void> {
  for (const { status } of await run.cluster.requests('Restore'))
    for (const patch of sizeEditsIn(status?.blocked?.action ?? '')) {
      run.timeline.track('result', 'advice', `following the advice: ${status?.blocked?.action}`);
      await run.spec.keep(patch);
      run.fresh = undefined;
    }
}

/** Waits until the cluster is Ready, and follows the advice in its status. */
export async function becomesReady(run: Run): Promise<boolean> {
  const { cluster } = run;
  const [states, followed, beganMs] = [new Set<string>(), new Set<string>(), Date.now()];
  let [progressMs, pendingMs] = [beganMs, beganMs];
  for (; ; await run.sleep(1000)) {
    const pending = await whatIsPending(run).catch(messageOf);
    const nowMs = Date.now();
    if (pending === undefined) {
      if (nowMs - pendingMs >= steadyMs) return true;
      continue;
    }
    pendingMs = nowMs;
    if (run.round.isCalm) run.report(judgeRetries(pending));
    // A pod keeps its uid when its image is changed in place.
    const pods = cluster.members.map(
      (pod) => `${pod.metadata.uid} ${serverOf(pod)?.image} ${isTrue(pod, 'Ready')}`,
    );
    const state = `${pending.split(':')[0]} ${pods}`;
    if (!states.has(state)) progressMs = nowMs;
    states.add(state);
    if (nowMs - progressMs > stuckMs || nowMs - beganMs > endlessMs) return run.giveUp(pending);
    await run.attempt(makeRoomForRestores(run));
    const action = adviceOf(run);
    if (action === undefined || followed.has(action) || !isCurrent(cluster.resource)) continue;
    if (!action.includes('approved-plan') && nowMs - progressMs < hesitationMs) continue;
    if (run.round.mustApply && cluster.resource?.status?.blocked)
      run.report([{ rule: 'operation-fails', evidence: `a valid edit is not applied: ${pending}` }]);
    // Edits that are good alone may be refused together, or on this cluster.
    if (commandsIn(action).length === 0 && run.spec.edits.length > 0) await run.spec.revert(() => true);
    else {
      // An approval replaces the one before, whose plan may return.
      if (action.includes('approved-plan'))
        for (const each of followed) if (each.includes('approved-plan')) followed.delete(each);
      followed.add(action);
      await paste(run, action);
    }
  }
}

async function hasAllWrites(run: Run, limitMs: number): Promise<boolean> {
  const { application, round } = run;
  const promised = [...application.acknowledged];
  const stored = await run.until(() => application.readAll(), limitMs);
  if (!stored) return false;
  const owed = promised.filter((write) => !round.mayLose(write));
  if (owed.length > 0) run.applies('write-lost', 'writes-conflict');
  if (owed.some(({ isDeletion }) => isDeletion)) run.applies('deleted-returns');
  run.report(judgeWrites(promised, stored, (write) => round.mayLose(write)));
  const kept = promised.filter((write) => isKept(write, stored));
  round.lost = promised.length - kept.length;
  run.timeline.add('result', `${kept.length} of ${promised.length} acknowledged writes are there`);
  application.acknowledged = [...kept, ...application.acknowledged.slice(promised.length)];
  return true;
}

async function judgeOperations(run: Run): Promise<void> {
  const { cluster, round, judged } = run;
  const all = [...(await cluster.requests('Backup')), ...(await cluster.requests('Restore'))];
  const failed = all.filter((request) => hasFailed(request) && !judged.has(request.metadata.uid));
  for (const { metadata } of failed) judged.add(metadata.uid);
  if (round.isHindered) return;
  if (round.steps > 0) run.applies('operation-fails');
  run.report(judgeRequests(failed, round.restores));
}

/** A status from before a blackout still says Ready. Only a Quorate that runs again reports on a new generation. */
export async function outdateStatus({ spec }: Run): Promise<void> {
  const patch = { deletionProtection: !spec.current()['deletionProtection'] };
  await spec.add(patch, false);
  await spec.revert((edit) => edit.patch === patch);
}

/** Returns whether the cluster is Ready, and serves. */
export async function settle(run: Run, isReverted: (edit: AppliedEdit) => boolean): Promise<boolean> {
  const { cluster, application } = run;
  const { Degraded, Available, Ready } = run.round.reasons;
  const seen = {
    pauseMs: Math.max(application.longestPauseMs, Date.now() - application.pool.lastWriteMs),
    isStillPaused: application.pool.outage !== undefined,
    rate: run.round.rate,
    reason: Degraded ?? Available ?? Ready,
  };
  if (run.round.steps > 0) {
    run.applies(...rulesInForce(momentOf(run)), 'never-ready', 'secret-shown');
    if (cluster.engine.name in reachingCanaries) run.applies('right-gained');
    if (application.reads) run.applies('stale-read');
  }
  await searchForSecrets(run);
  run.round.undisturbed = undefined;
  await run.round.heal();
  await run.spec.revert(isReverted).catch((error: unknown) => {
    run.report([{ rule: 'revert-differs', evidence: `the revert is refused: ${messageOf(error)}` }]);
  });
  // What the commands `stop` and `maintenance` have left.
  if (cluster.resource?.spec?.['stopped']) await cluster.patch({ spec: { stopped: null } });
  await cluster.annotate('quorate.io/maintenance-until', null);
  if (run.round.isStatusStale) await outdateStatus(run);
  if (!(await becomesReady(run))) return hasAllWrites(run, 1).then(() => false);
  const readyMs = Date.now();
  // After an accepted loss the table may be gone.
  const serves = async () =>
    application.pool.outage ? application.prepare(run.size) : application.pool.lastWriteMs > readyMs;
  if (!(await run.until(serves, 70_000)))
    return run.giveUp(`it is Ready, but: ${application.pool.outage?.error}`);
  if (!(await hasAllWrites(run, 90_000))) return run.giveUp('it is Ready, but its data cannot be read');
  // Quorate reports this only once it has power itself.
  const { reason } = conditionOf(cluster.resource, 'Durable') ?? {};
  run.rounds.push({
    ...seen,
    wholePauseMs: application.longestPauseMs,
    lost: run.round.lost,
    ...(reason === 'PowerLost' && { reason }),
  });
  await judgeOperations(run);
  await run.beginRound();
  return true;
}
