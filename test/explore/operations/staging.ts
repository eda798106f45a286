import { some } from '../checks/finding.ts';
import { conditionOf, entriesOf, isCurrent, isTrue } from '../checks/objects.ts';
import { judgeWrites } from '../checks/writes.ts';
import type { Run } from '../run/run.ts';
import { copyName } from '../run/surroundings.ts';
import { reachingCanaries } from '../workloads/canaries.ts';
import { completeBackup } from './backups.ts';
import type { Operation } from './operation.ts';

/** A StagingCopy, whose script masks every value that the clients have written. */

const type = {
  ...{ group: 'quorate.io', version: 'v1alpha1', namespaced: true },
  ...{ kind: 'StagingCopy', plural: 'stagingcopies' },
};

const masked = 'masked';

/** By engine. */
export const maskedTables: Record<string, string> = { postgres: 'explore', mysql: 'explore.entries' };

/** Each new `comment` starts a refresh. */
function refresh({ cluster }: Run, comment: string): Promise<unknown> {
  const of = { kind: cluster.engine.type.kind, name: cluster.name };
  const mask = `UPDATE ${maskedTables[cluster.engine.name]} SET value = '${masked}'; ${reachingCanaries[cluster.engine.name]?.mask} -- ${comment}`;
  return cluster.kube.apply(type, cluster.manifest({ of, mask }, copyName, type));
}

/** Reports what is not masked. `undefined` if the copy cannot be read. */
async function readCopy(run: Run): Promise<Record<string, string> | undefined> {
  const binding = run.cluster.secret(`${copyName}-app`);
  const stored = binding && (await run.attempt(run.application.readAll(entriesOf(binding))));
  const clear = Object.keys(stored ?? {}).filter((key) => stored?.[key] !== masked);
  if (clear.length > 0) run.report([{ rule: 'secret-shown', evidence: `not masked: ${some(clear)}` }]);
  return stored;
}

export const staging: Record<string, Operation> = {
  stage: { run: (run) => run.attempt(refresh(run, 'amid faults')) },
  /** For a settled cluster. A refresh may have failed amid the faults, but the next one must not. */
  'check-staging': {
    isCheck: true,
    async run(run) {
      const { cluster, application } = run;
      const backup = await completeBackup(run);
      const hasEnded = async () => {
        await readCopy(run);
        const [seen] = await cluster.list(type);
        run.timeline.track('result', 'StagingCopy', conditionOf(seen, 'Complete')?.message ?? '');
        run.search('the StagingCopy', JSON.stringify(seen?.status ?? {}));
        return isCurrent(seen) && (isTrue(seen, 'Complete') || isTrue(seen, 'Failed')) && seen;
      };
      if (backup) {
        const [first] = await cluster.list(type);
        if (isTrue(first, 'Failed') && run.applied.at(-1)?.has('operation-fails'))
          run.report([
            {
              rule: 'operation-fails',
              evidence: `the refresh failed: ${conditionOf(first, 'Failed')?.message}`,
            },
          ]);
        if (!first || isTrue(first, 'Failed')) await refresh(run, 'again');
        const ended = await run.until(hasEnded, 600_000, 2000);
        const stored = ended && isTrue(ended, 'Complete') && (await run.until(() => readCopy(run), 60_000));
        const { beganMs = Infinity } =
          run.backups.find(({ name }) => name === Object(ended).status?.backup) ?? {};
        const before = application.acknowledged.filter(({ atMs }) => atMs < beganMs);
        run.timeline.add('result', `the staging copy must have ${before.length} rows`);
        if (stored)
          run.report(
            judgeWrites(
              before.map((write) => ({ ...write, value: masked })),
              stored,
            ),
          );
        else run.giveUp('the staging copy cannot be read');
      }
      await cluster.place.kubectl.run('delete', type.plural, copyName, '--ignore-not-found');
      await cluster.remove(copyName);
    },
  },
};
