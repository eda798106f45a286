import { stepBuilder } from '../../../reconciler/step.ts';
import type { etcdSteps } from './index.ts';

export type EtcdActions = ReturnType<typeof etcdSteps>;

export const etcdStep = stepBuilder<EtcdActions>();
