import { declareSteps, type SharedStepName } from '../../../sdk/internal/plan.ts';
import type { mysqlSteps } from './index.ts';

export type MysqlActions = ReturnType<typeof mysqlSteps>;

export const mysqlStep = declareSteps<MysqlActions, SharedStepName>()({
  beginGroup: { effect: 'none', disrupts: 'never', does: 'Bootstraps the replication group.' },
  joinGroup: { effect: 'none', disrupts: 'never', does: 'Joins a member to the replication group.' },
  // The step that follows it, on the same member, counts as the plan's disruption.
  leaveGroup: { effect: 'stops', disrupts: 'never', does: 'Removes a member from the replication group.' },
  handOver: {
    effect: 'switchesOver',
    disrupts: 'always',
    does: 'Makes another member the primary of the group.',
  },
  checkApplier: {
    effect: 'none',
    disrupts: 'never',
    does: 'Checks that the target of a switchover applies its backlog.',
  },
  changeMode: {
    effect: 'none',
    disrupts: 'never',
    does: 'Switches between single-primary and multi-primary mode.',
  },
  keepSessionHook: {
    effect: 'none',
    disrupts: 'never',
    does: "Sets or clears the `init_connect` with which a member applies the users' `generatedPrimaryKeys`.",
  },
  takeEvents: { effect: 'none', disrupts: 'never', does: 'Enables scheduled events on the new primary.' },
  allowWrites: {
    effect: 'none',
    disrupts: 'never',
    does: 'Makes a cluster writable after it was restored from the backup of a standby.',
  },
  setUpDatabase: {
    effect: 'none',
    disrupts: 'never',
    does: "Creates a database's extensions, and runs its init SQL.",
  },
});
