import { existsSync } from 'node:fs';
import { readdir, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { execute, variableOf } from '../../kubernetes/nodes.ts';
import { commandsIn } from '../checks/advice.ts';
import { conditionOf, entriesOf, isCurrent, isTrue, type Seen } from '../checks/objects.ts';
import { judgeWrites } from '../checks/writes.ts';
import { merged } from '../engines.ts';
import type { Run } from '../run/run.ts';
import { copyName } from '../run/surroundings.ts';
import { disk } from './faults.ts';
import type { Operation } from './operation.ts';

/** The latest Backup, if it completes. Amid faults it may fail. */
export async function completeBackup(run: Run): Promise<Run['backups'][number] | undefined> {
  const backup = run.backups.at(-1);
  let seen: Seen | undefined;
  const hasEnded = async () => {
    seen = (await run.cluster.requests('Backup')).find(({ metadata }) => metadata.name === backup?.name);
    return !seen || isTrue(seen, 'Complete') || isTrue(seen, 'Failed');
  };
  await run.until(hasEnded, 60_000);
  if (isTrue(seen, 'Complete')) return backup;
  run.timeline.add('result', 'there is no complete backup');
  return undefined;
}

/** The start of the PITR window, once the status has one. Amid faults and edits it may have none. */
export async function pitrSince(run: Run): Promise<string | undefined> {
  const { cluster } = run;
  const since = () => {
    const { pitrSince: text } = cluster.resource?.status?.recovery ?? {};
    const isOpen = isCurrent(cluster.resource) && isTrue(cluster.resource, 'BackedUpContinuously');
    return isOpen && Date.parse(text ?? '') <= Date.now() ? text : undefined;
  };
  const text = await run.until(since, 90_000);
  if (!text) run.timeline.add('result', 'the status promises no PITR');
  return text;
}

async function restoreInPlace(run: Run, flags: string): Promise<void> {
  const { cluster, round } = run;
  round.mayStopWrites = true;
  round.undisturbed = undefined;
  round.callFor('replacement');
  // Its database may be younger than the backup.
  run.hasWorkload = false;
  await run.command(`quorate restore ${cluster.key} --in-place ${flags} --confirm ${cluster.name} --no-wait`);
  round.restores += 1;
}

/** The condition `Complete` of a Restore, once it has this reason. */
function untilRestoreIs(run: Run, name: string, reason: string): Promise<{ message?: string } | undefined> {
  const read = async () => {
    const restore = (await run.cluster.requests('Restore')).find(({ metadata }) => metadata.name === name);
    const complete = conditionOf(restore, 'Complete');
    return complete?.reason === reason ? complete : undefined;
  };
  return run.until(read, 300_000);
}

/** Moves everything on the PVC `backups` aside, until the faults end. */
async function hideBackups(run: Run): Promise<void> {
  const folder = await disk(run, 'path', 'backups');
  if (!folder) throw new Error('the PVC backups has no volume');
  for (const path of (await readdir(folder)).map((entry) => join(folder, entry))) {
    await rename(path, `${path}.lost`);
    // A pod may create the folder again meanwhile, so the files are merged into what is there.
    run.round.remedies.push(async () => {
      await execute('cp', '--archive', '--link', '--force', '--no-target-directory', `${path}.lost`, path);
      await rm(`${path}.lost`, { recursive: true });
    });
  }
}

export const backups: Record<string, Operation> = {
  /** The step's `name` is the type, if not the cluster's. */
  backup: {
    async run(run, { name: type }) {
      const name = `backup-${run.backups.length + 1}`;
      run.backups.push({ name, beganMs: Date.now() });
      await run.command(
        `quorate backup ${run.cluster.key} --name ${name} --claim backups --no-wait${type ? ` --type ${type}` : ''}`,
      );
    },
  },
  'await-backup': { run: completeBackup },
  /** The storage loses the data of its snapshots, and their VolumeSnapshots stay ready. So does Longhorn with a deleted volume. */
  'lose-snapshot-data': {
    reach: 'pod',
    async run({ cluster, round }) {
      const folder = join(await variableOf('KUBE_RUN'), 'volumes');
      round.isObstructed = true;
      for (const { metadata } of await cluster.list(resourceTypes.volumeSnapshot)) {
        const file = join(folder, `snapshot-${metadata.uid}`);
        if (!existsSync(file)) continue;
        await rename(file, `${file}.lost`);
        round.remedies.push(() => rename(`${file}.lost`, file));
      }
    },
  },
  /** In place, while the history goes on. With `name: pitr`, to the current time, and with `earliest` to the first that the status promises. */
  restore: {
    async run(run, step) {
      const backup = await completeBackup(run);
      if (!backup) return;
      const sinceText = step.name && (await pitrSince(run));
      if (step.name && !sinceText) return;
      const at = sinceText ? new Date(step.name === 'earliest' ? sinceText : Date.now()) : undefined;
      // Binlogs and the oplog have whole seconds.
      run.round.mayLoseSince(at ? at.getTime() - (at.getTime() % 1000) : backup.beganMs);
      await restoreInPlace(run, at ? `--at ${at.toISOString()}` : `--backup ${backup.name}`);
    },
  },
  /** In place, and undone once its first member exists. Unless the restore was faster, no write may be lost. */
  'undo-restore': {
    async run(run) {
      const { cluster, round } = run;
      const backup = await completeBackup(run);
      if (!backup) return;
      const name = `undone-${backup.name}`;
      // A cache has nothing on its PVCs.
      if (run.spec.current()['persistence'] === false) round.mayLoseSince(0);
      await restoreInPlace(run, `--name ${name} --backup ${backup.name}`);
      const hasBegun = async () =>
        cluster.resource?.metadata.annotations?.['quorate.io/restored-from']?.includes(name) &&
        cluster.members.length > 0;
      await run.until(hasBegun, 120_000);
      round.restores += 1;
      const isAsked = await run.attempt(cluster.annotate('quorate.io/undo-restore', name).then(() => true));
      await run.attempt(cluster.refresh());
      const isOld = ({ metadata }: Seen) =>
        round.before?.some((each) => each.metadata.name === metadata.name);
      if (!isAsked || cluster.members.some((pod) => isTrue(pod, 'Ready') && !isOld(pod)))
        round.mayLoseSince(backup.beganMs);
    },
  },
  /** In place, from a backup that vanishes after it was verified. The Restore must fail, and its command must bring every write back. */
  'fail-restore': {
    reach: 'pod',
    async run(run) {
      const { cluster, round } = run;
      const backup = await completeBackup(run);
      if (!backup) return;
      const name = `failed-${backup.name}`;
      // The pause holds the restore between its check of the backup and its first member.
      await cluster.patch({ spec: { paused: true } });
      await restoreInPlace(run, `--name ${name} --backup ${backup.name}`);
      round.restores += 1;
      const isHeld = await untilRestoreIs(run, name, 'Replacing');
      if (isHeld) await hideBackups(run);
      await cluster.patch({ spec: { paused: null } });
      const failed = isHeld && (await untilRestoreIs(run, name, 'RestoreFailed'));
      const undo = commandsIn(failed?.message ?? '').at(-1);
      if (!undo) return run.giveUp(`the Restore ${name} does not fail with a command that undoes it`);
      await run.command(undo, { isPasted: true });
      if (!(await untilRestoreIs(run, name, 'Undone'))) return run.giveUp(`${undo} does not undo it`);
      return undefined;
    },
  },
  /** Into a new cluster, with `spec` laid over its own. It must have every write from before the backup, or with `name: pitr`, until now. */
  'restore-copy': {
    isCheck: true,
    async run(run, step) {
      const { cluster, application } = run;
      const backup = await completeBackup(run);
      if (!backup) return;
      const spec = merged(run.spec.current(), step.spec);
      // The user's certificate covers the copy's names, but Kafka also needs the copy's subject.
      const isMisnamed = cluster.engine.name === 'kafka' && Object(spec['tls']).secret;
      const at = step.name === 'pitr' ? new Date() : undefined;
      await cluster.restore(
        backup.name,
        copyName,
        { ...spec, ...(isMisnamed && { tls: {} }) },
        at?.toISOString(),
      );
      const restored = async () =>
        (await cluster.requests('Restore')).find(({ metadata }) => metadata.name === backup.name);
      const read = async () =>
        isTrue(await restored(), 'Complete') &&
        application.readAll(entriesOf(cluster.secret(`${copyName}-app`)));
      const stored = await run.until(read, 600_000);
      // The copy then stays until its logs are saved.
      if (!stored) {
        const { output } = await run.command(
          `quorate status ${cluster.engine.name}/${cluster.namespace}/${copyName}`,
        );
        const { message } = conditionOf(await restored(), 'Complete') ?? {};
        return run.giveUp(`the restored copy cannot be read: ${message}\n${output}`);
      }
      const before = application.acknowledged.filter(({ atMs }) => atMs < (at?.getTime() ?? backup.beganMs));
      run.timeline.add('result', `the copy must have ${before.length} writes`);
      run.report(judgeWrites(before, stored));
      return cluster.remove(copyName);
    },
  },
};
