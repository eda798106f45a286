import { isKept, type PodFact } from '../facts/facts.ts';
import { pvcOfPod, type World } from '../world.ts';

/** The Restore is not complete, and the cluster not Ready, until this pod is recreated. */
export const mountsBackup = ({ resource: { origin } }: World, pod: PodFact): boolean =>
  pod.restores === true && origin !== 'damaged' && origin?.releasesClaim === true;

/** The members that will restart to release the backup's PVC. One without a PVC of its own would lose its data. */
export const mountingBackup = (world: World): string[] =>
  world.pods
    .filter((pod) => mountsBackup(world, pod) && isKept(pvcOfPod(world, pod)))
    .map(({ name }) => name);
