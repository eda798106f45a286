import type { Engine } from '../../engine/contract.ts';
import { resourceTypes } from '../../kube/object.ts';
import { deleteObject } from '../steps/objects.ts';
import type { BackupFacts } from './facts.ts';
import { observeBackup } from './observe.ts';
import { planner } from './planner.ts';
import { type BackupSpec, backupResource } from './resource.ts';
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
