import { labels, type OwnerReference, ownerAnnotation } from '../../kube/object.ts';
import type { ActContext, StepOutcome } from '../../reconciler/contract.ts';
import { seenAnnotation } from '../objects/pvc.ts';
import { patchSeen } from './objects.ts';

/** The very claim that was seen, if nothing of it has changed since. */
export interface TakeClaim {
  name: string;
  uid: string;
  resourceVersion: string;
  /** Whose it is, and what it says for the time after that. */
  annotations: Record<string, string | null>;
  /** By which it is found. Somebody may have taken them off. */
  labels: Record<string, string>;
  /** Without the cluster, or Kubernetes would delete the PVC with it. */
  ownerReferences?: OwnerReference[];
}

/** Makes it a claim of this cluster, which outlives it. */
export function takeClaim(args: TakeClaim, context: ActContext): Promise<StepOutcome> {
  const { name, ...seen } = args;
  const annotations = { ...seen.annotations, [seenAnnotation]: seen.uid };
  const metadata = { ...seen, annotations, labels: { ...seen.labels, [labels.keepUntil]: null } };
  return patchSeen('claim', name, { metadata }, context);
}

export interface KeepClaim {
  name: string;
  uid: string;
  /** As in the label; `null`: for good. */
  until: string | null;
  /** It belongs to no cluster from then on, not even to one that is deleted. */
  isNobodys?: true;
}

/** Notes until when the claim stays. */
export function keepClaim(args: KeepClaim, context: ActContext): Promise<StepOutcome> {
  const { name, uid, until, isNobodys } = args;
  const annotations = isNobodys ? { [ownerAnnotation]: null } : {};
  const metadata = { uid, labels: { [labels.keepUntil]: until }, annotations };
  return patchSeen('claim', name, { metadata }, context);
}
