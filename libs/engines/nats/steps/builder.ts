import { declareSteps, type SharedStepName } from '../../../sdk/plan.ts';
import type { natsSteps } from './index.ts';

export type NatsActions = ReturnType<typeof natsSteps>;

export const natsStep = declareSteps<NatsActions, SharedStepName>()({
  removePeer: { effect: 'none', disrupts: 'never', does: 'Removes a peer from the JetStream cluster.' },
  moveStreams: {
    effect: 'none',
    disrupts: 'never',
    consequence: 'movesData',
    does: 'Moves streams off a member.',
  },
  resyncStream: {
    effect: 'none',
    disrupts: 'never',
    does: 'Scales a stuck stream to one replica, and back.',
  },
  awaitVoice: {
    effect: 'none',
    disrupts: 'never',
    does: "Gives a member's peers time to receive a message from it, before the member is restarted.",
  },
});
