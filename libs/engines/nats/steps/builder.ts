import { stepBuilder } from '../../../reconciler/step.ts';
import type { natsSteps } from './index.ts';

export type NatsActions = ReturnType<typeof natsSteps>;

export const natsStep = stepBuilder<NatsActions>();
