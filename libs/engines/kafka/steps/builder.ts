import { stepBuilder } from '../../../reconciler/step.ts';
import type { kafkaSteps } from './index.ts';

export type KafkaActions = ReturnType<typeof kafkaSteps>;

export const kafkaStep = stepBuilder<KafkaActions>();
