import type { Blocked, Step } from '../../reconciler/contract.ts';
import { isKept, type PodFact } from '../facts/facts.ts';
import { servesIn } from '../facts/serving.ts';
import { formatMadeWith, podMadeFor } from '../objects/made-with.ts';
import { templateOf } from '../objects/member-template.ts';
import { isSameVersion } from '../spec/versions.ts';
import { differingFields } from '../status/spec-applied.ts';
import { deletePod, restartAs } from '../steps/plan.ts';
import type { ResizePod } from '../steps/resize.ts';
import { claimOfPod, type World } from '../world.ts';
import { hasEnded, takesConfig } from './config.ts';

/** How a running pod is brought to the spec of now, by the least that it takes. */
export interface Renewal {
  /** Why, as in "spec.version changed". */
  because: string;
  /** Its container is started again with another image; it is given other resources; or the pod is made again. */
  by: 'image' | 'resources' | 'pod';
  /** What it runs then. */
  version: string;
}

/**
 * `undefined` where the pod is as the spec asks for it. What its claim was made with cannot be changed this way. A version
 * that nobody has been seen to run yet is tried in the pod that there is, since pods are only made with one that is proven.
 * `version`: what it is to run; that of the spec unless a database refuses that. Pure.
 */
export function renewalOf(
  world: World,
  pod: PodFact,
  version: string = world.wantedVersion,
): Renewal | undefined {
  const { template } = world;
  const { paths: path } = template;
  const isOther = !isSame(pod.version, version);
  const isTaken = (field: string) => field === template.config?.path && takesConfig(world, pod);
  const fields = differingFields(world, pod).filter((each) => each !== path.claim && !isTaken(each));
  const paths = [...new Set([...(isOther ? [path.version] : []), ...fields])];
  const isRestoring = wantsBackupAgain(world, pod);
  if (paths.length === 0 && !isRestoring) return undefined;
  const changed = paths.length > 0 ? [`${paths.join(', ')} changed`] : [];
  const because = [...changed, ...(isRestoring ? ['it has begun with its backup'] : [])].join(', and ');
  if (isOther && !isSame(template.version, version)) return { because, by: 'image', version };
  const isOnly = (...some: string[]) => !isRestoring && paths.every((each) => some.includes(each));
  if (isOnly(path.version, path.image)) return { because, by: 'image', version };
  const by = isOnly('spec.pod.resources') && !pod.hasFixedSize ? 'resources' : 'pod';
  // Made again while it tries a version, it would start with the one before. Whoever cannot start is corrected all the same.
  const isOnTrial = !isOther && !isSame(template.version, version) && pod.hindrance === null;
  return by === 'pod' && isOnTrial ? undefined : { because, by, version };
}

/**
 * A pod that lets its member begin with a backup wants that again whenever its node starts anew, when the backup may be long
 * deleted. Then it is made again without. One that runs is restarted only if it mounts the backup's PVC: a backup pod on another
 * node could not attach that.
 */
function wantsBackupAgain(world: World, pod: PodFact): boolean {
  const { origin } = world.resource;
  const mountsBackup = origin !== 'damaged' && origin?.releasesClaim === true && servesIn(world, pod);
  const isDue = hasEnded(pod) || mountsBackup;
  return pod.restores === true && isDue && world.notes?.formed === true && isKept(claimOfPod(world, pod));
}

/**
 * Where the pod would be made again while its claim is being deleted: Kubernetes keeps what the claim has only for as long as
 * the pod is there. So nobody ends it whose data no other member has.
 */
export function lossBy(world: World, pod: PodFact, { by, because }: Renewal): Blocked | undefined {
  const { name } = pod;
  const claim = claimOfPod(world, pod);
  if (by !== 'pod' || !claim || isKept(claim)) return undefined;
  return {
    rule: 'no pod is made again whose data would go with it',
    evidence: `${because}, and the claim ${name} is being deleted: it is gone as soon as its pod ends`,
    action: `see that other members have its data, or save it; then kubectl delete pod ${name}`,
  };
}

/** A version may be a whole image, with its tag. */
const isSame = (one: string, other: string): boolean =>
  one === other || (/^\d/.test(one) && /^\d/.test(other) && isSameVersion(one, other));

/**
 * The step that does it. But for other resources, it takes the member away for a moment, and where the pod is made again
 * only one with its data on a claim comes back: whether it may go is for the engine to know. `evidence` as in `deletePod`.
 */
export function renew(
  world: World,
  pod: PodFact,
  { by, version }: Renewal,
  why: string,
  evidence: object = {},
): Step {
  const { name, uid } = pod;
  if (by === 'image') return { ...restartAs(world, pod, version, why, evidence), disruptive: true };
  if (by === 'pod') return { ...deletePod(pod, why, evidence), disruptive: true };
  const template = templateOf(world, pod);
  const args: ResizePod = {
    name,
    uid,
    resources: template.pod.resources ?? {},
    notes: {
      madeFor: podMadeFor(template),
      madeWith: formatMadeWith(template, pod.madeWith?.ownVariables ?? 0),
    },
    ...evidence,
  };
  return { step: 'resizePod', subject: name, why, args };
}
