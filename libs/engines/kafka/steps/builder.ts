import { declareSteps, type SharedStepName } from '../../../sdk/internal/plan.ts';
import type { kafkaSteps } from './index.ts';

export type KafkaActions = ReturnType<typeof kafkaSteps>;

export const kafkaStep = declareSteps<KafkaActions, SharedStepName>()({
  addVoter: { effect: 'none', disrupts: 'never', does: 'Adds a controller to the quorum.' },
  updateVoter: { effect: 'none', disrupts: 'never', does: "Changes a controller's listener address." },
  removeVoter: { effect: 'none', disrupts: 'never', does: 'Removes a controller from the quorum.' },
  movePartitions: {
    effect: 'none',
    disrupts: 'never',
    consequence: 'movesData',
    does: 'Starts partition reassignments.',
  },
  setReplicationFactor: {
    effect: 'none',
    disrupts: 'never',
    consequence: 'movesData',
    does: 'Reassigns partitions to a new replication factor.',
  },
  deleteTopics: {
    effect: 'none',
    disrupts: 'never',
    consequence: 'deletesData',
    does: 'Deletes the topics of deleted Topics with `deletionPolicy: Delete`.',
  },
  cancelMoves: { effect: 'none', disrupts: 'never', does: 'Cancels running partition reassignments.' },
  limit: { effect: 'none', disrupts: 'never', does: 'Changes the throttle of running reassignments.' },
  setLeastInSync: { effect: 'none', disrupts: 'never', does: 'Sets `min.insync.replicas`.' },
  changeTopics: { effect: 'none', disrupts: 'never', does: 'Creates or updates topics.' },
  setPassword: { effect: 'none', disrupts: 'never', does: 'Sets a password in the database.' },
  changeRights: { effect: 'none', disrupts: 'never', does: 'Updates ACLs.' },
  setQuotas: { effect: 'none', disrupts: 'never', does: 'Sets the quotas of users.' },
  changeListener: {
    effect: 'none',
    disrupts: 'never',
    consequence: 'interruptsClients',
    does: "Changes the address or protocol of a listener's Service.",
  },
  closeListener: {
    effect: 'none',
    disrupts: 'never',
    consequence: 'interruptsClients',
    does: "Deletes a listener's Service that clients may still use.",
  },
  endThrottle: { effect: 'none', disrupts: 'never', does: 'Removes the replication throttle.' },
  raiseFeatures: {
    effect: 'none',
    disrupts: 'never',
    consequence: 'isFinal',
    does: 'Raises feature levels.',
  },
});
