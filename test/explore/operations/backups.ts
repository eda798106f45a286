import { conditionOf, entriesOf, isTrue, type Seen } from '../checks/objects.ts';
import { judgeWrites } from '../checks/writes.ts';
import type { Run } from '../run/run.ts';
import { copyName } from '../run/surroundings.ts';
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

export const backups: Record<string, Operation> = {
  backup: {
    async run(run) {
      const name = `backup-${run.backups.length + 1}`;
      run.backups.push({ name, beganMs: Date.now() });
      await run.command(`quorate backup ${run.cluster.key} --name ${name} --claim backups --no-wait`);
    },
  },
  /** In place, while the history goes on. */
  restore: {
    async run(run) {
      const { cluster, round } = run;
      const backup = await completeBackup(run);
      if (!backup) return;
      round.mayStopWrites = true;
      round.undisturbed = undefined;
      round.mayLoseSince(backup.beganMs);
      const flags = `--in-place --backup ${backup.name} --confirm ${cluster.name} --no-wait`;
      await run.command(`quorate restore ${cluster.key} ${flags}`);
    },
  },
  /** In place, and undone once its first member exists. If that was in time, no write may be lost. */
  'undo-restore': {
    async run(run) {
      const { cluster, round } = run;
      const backup = await completeBackup(run);
      if (!backup) return;
      round.mayStopWrites = true;
      round.undisturbed = undefined;
      const name = `undone-${backup.name}`;
      const flags = `--in-place --name ${name} --backup ${backup.name} --confirm ${cluster.name} --no-wait`;
      await run.command(`quorate restore ${cluster.key} ${flags}`);
      const hasBegun = async () =>
        cluster.resource?.metadata.annotations?.['quorate.io/restored-from']?.includes(name) &&
        cluster.members.length > 0;
      await run.until(hasBegun, 120_000);
      await run.attempt(cluster.annotate('quorate.io/undo-restore', name));
      const isUndone = async () =>
        (await cluster.requests('Restore')).some(
          (each) => each.metadata.name === name && conditionOf(each, 'Complete')?.reason === 'Undone',
        );
      if (await run.until(isUndone, 60_000)) run.timeline.add('result', 'the restore is undone');
      else round.mayLoseSince(backup.beganMs);
      // A cache has nothing on its PVCs.
      if (run.spec.current()['persistence'] === false) round.mayLoseSince(0);
    },
  },
  /** Into a new cluster, which must have every write from before the backup. */
  'restore-copy': {
    async run(run) {
      const { cluster, application } = run;
      const backup = await completeBackup(run);
      if (!backup) return;
      const spec = run.spec.current();
      // The user's certificate covers the copy's names, but Kafka also needs the copy's subject.
      const isMisnamed = cluster.engine.name === 'kafka' && Object(spec['tls']).secret;
      await cluster.restore(backup.name, copyName, { ...spec, ...(isMisnamed && { tls: {} }) });
      const restored = async () =>
        (await cluster.requests('Restore')).find(({ metadata }) => metadata.name === backup.name);
      const read = async () =>
        isTrue(await restored(), 'Complete') &&
        application.readAll(entriesOf(cluster.secret(`${copyName}-app`)));
      const stored = await run.until(read, 360_000);
      // The copy then stays until its logs are saved.
      if (!stored) {
        const { output } = await run.command(
          `quorate status ${cluster.engine.name}/${cluster.namespace}/${copyName}`,
        );
        const { message } = conditionOf(await restored(), 'Complete') ?? {};
        return run.giveUp(`the restored copy cannot be read: ${message}\n${output}`);
      }
      const before = application.acknowledged.filter(({ atMs }) => atMs < backup.beganMs);
      run.timeline.add('result', `the copy must have ${before.length} writes`);
      run.report(judgeWrites(before, stored));
      return cluster.remove(copyName);
    },
  },
};
