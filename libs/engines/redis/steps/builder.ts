import { stepBuilder } from '../../../reconciler/step.ts';
import type { redisSteps } from './index.ts';

export type RedisActions = ReturnType<typeof redisSteps>;

export const redisStep = stepBuilder<RedisActions>();
