import { stepBuilder } from '../../../reconciler/step.ts';
import type { postgresSteps } from './index.ts';

export type PostgresActions = ReturnType<typeof postgresSteps>;

export const postgresStep = stepBuilder<PostgresActions>();
