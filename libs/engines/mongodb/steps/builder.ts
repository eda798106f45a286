import { stepBuilder } from '../../../reconciler/step.ts';
import type { mongodbSteps } from './index.ts';

export type MongodbActions = ReturnType<typeof mongodbSteps>;

export const mongodbStep = stepBuilder<MongodbActions>();
