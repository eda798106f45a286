import { stepBuilder } from '../../../reconciler/step.ts';
import type { mysqlSteps } from './index.ts';

export const mysqlStep = stepBuilder<ReturnType<typeof mysqlSteps>>();
