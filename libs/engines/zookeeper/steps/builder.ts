import { stepBuilder } from '../../../sdk/plan.ts';
import type { zookeeperSteps } from './index.ts';

export type ZookeeperActions = ReturnType<typeof zookeeperSteps>;

export const zookeeperStep = stepBuilder<ZookeeperActions>();
