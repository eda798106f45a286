import type { StepAction } from '../../reconciler/contract.ts';
import { stepBuilder } from '../../reconciler/step.ts';
import type { AnnotateCluster } from '../backup/plan.ts';
import type { DeleteRequest } from './drill.ts';
import type { CreateCluster } from './plan.ts';
import type { ReplaceData } from './replace.ts';

/** The actions that a Restore has beside the shared ones. */
export interface RestoreActions {
  createCluster: StepAction<CreateCluster>;
  replaceData: StepAction<ReplaceData>;
  tellCluster: StepAction<AnnotateCluster>;
  deleteRequest: StepAction<DeleteRequest>;
}

export const restoreStep = stepBuilder<RestoreActions>();
