import type { KubeObject } from '../../kube/object.ts';
import { digest } from '../../reconciler/digest.ts';
import { isAsAsked, madeForAnnotation } from '../objects/made-with.ts';
import type { Inherited } from './inherited.ts';
import { type JobPod, jobPod } from './pod.ts';

/** A job pod that keeps running. It carries a digest of its spec, by which a plan sees that it is outdated. Pure. */
export function lastingPod(
  options: JobPod,
  inherited: Inherited,
  more: Record<string, string> = {},
): KubeObject {
  const made = jobPod({ ...options, inherited });
  // The values of variables are secret, and stay out of the digest.
  const env = inherited.pod.env?.map((variable) => ({ name: variable.name }));
  const comparable = jobPod({ ...options, inherited: { ...inherited, pod: { ...inherited.pod, env } } });
  const annotations = {
    ...made.metadata.annotations,
    [madeForAnnotation]: digest(comparable['spec']),
    ...more,
  };
  return { ...made, metadata: { ...made.metadata, annotations } };
}

/** Whether a pod's variables have the values of `spec.pod`, which the digest leaves out. */
export const hasVariables = ({ pod }: Inherited, present: object[] = []): boolean =>
  (pod.env ?? []).every((variable) => present.some((each) => isAsAsked(each, variable)));
