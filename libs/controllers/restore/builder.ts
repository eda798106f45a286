import type { KubeObject } from '../../kube/object.ts';
import type { StepAction } from '../../reconciler/contract.ts';
import { declareSteps } from '../../reconciler/step.ts';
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

export const restoreStep = declareSteps<RestoreActions>()({
  createCluster: { effect: 'none', disrupts: 'never', does: 'Creates the target cluster of a Restore.' },
  replaceData: { effect: 'none', disrupts: 'never', does: 'Starts an in-place restore.' },
  tellCluster: {
    effect: 'none',
    disrupts: 'never',
    does: 'Records the result of a backup or drill on its cluster.',
  },
  deleteRequest: {
    effect: 'none',
    disrupts: 'never',
    does: 'Deletes a Restore that Quorate has created, with its temporary cluster.',
  },
});

export interface PatchRestore {
  namespace: string;
  name: string;
  patch: { metadata: { uid: string; resourceVersion?: string; finalizers?: string[] }; spec?: object };
}

/** Those that only a partial restore has. */
export interface PartialActions {
  createRestore: StepAction<{ object: KubeObject }>;
  patchRestore: StepAction<PatchRestore>;
}

export const partialStep = declareSteps<PartialActions>()({
  createRestore: {
    effect: 'none',
    disrupts: 'never',
    does: "Creates the Restore that recovers a scratch cluster, or the one that does a tenant's work in the cluster's namespace.",
  },
  patchRestore: {
    effect: 'none',
    disrupts: 'never',
    does: "Sets the finalizer of a partial restore, or passes on a tenant's undo.",
  },
});
