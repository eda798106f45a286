import { resourceTypes } from '../../kube/object.ts';
import { type BackupSpec, backupResource } from '../../members/backup/backup-resource.ts';
import type { BackupFacts } from '../../members/backup/facts.ts';
import { deleteObject } from '../../members/steps/objects.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { observeBackup } from './observe.ts';
import { planner } from './planner.ts';
import { forgetBackups, stepsOn, tellCluster } from './steps.ts';

/**
 * A backup is looked after as a cluster is: by passes of its own, which are recorded and can be asked why. It only reads the
 * cluster whose data it keeps, so it needs no lock of it. `databases` are those that it may be asked to copy.
 */
export const backupEngine = (databases: readonly Engine[]): Engine<BackupSpec, BackupFacts> => ({
  ...planner,
  owned: [resourceTypes.pod],
  observe: observeBackup(databases.filter(({ copying }) => copying !== undefined)),
  // How far its pod is and how the members are, no event tells it; to one that has ended nothing happens any more.
  look: { answers: ({ resource }) => (resource?.notes?.ended ? {} : undefined), ask: async () => null },
  steps: {
    ...stepsOn(backupResource),
    deletePod: deleteObject,
    tellCluster: tellCluster(databases),
    forgetBackups,
  },
});
