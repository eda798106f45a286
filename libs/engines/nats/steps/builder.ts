import { stepBuilder } from '../../../sdk/plan.ts';
import type { natsSteps } from './index.ts';

export type NatsActions = ReturnType<typeof natsSteps>;

export const natsStep = stepBuilder<NatsActions>();
