import { stepBuilder } from '../../../reconciler/step.ts';
import type { cassandraSteps } from './index.ts';

export type CassandraActions = ReturnType<typeof cassandraSteps>;

export const cassandraStep = stepBuilder<CassandraActions>();
