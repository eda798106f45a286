import { formatOrigin } from '../../members/backup/origin.ts';
import { deletePod } from '../../members/backup/pod.ts';
import type { Asking, RestoreSpec } from '../../members/backup/restore-resource.ts';
import type { Plan } from '../../reconciler/contract.ts';
import type { FoundSource, Target } from './plan.ts';
import { waiting } from './status.ts';
import { type Asked, over, verified } from './verify.ts';

/** In-place restore. It is requested only after the backup is verified, and the cluster does the rest. Pure. */

export interface ReplaceData {
  kind: string;
  name: string;
  uid: string;
  resourceVersion: string;
  /** The annotation's value. */
  origin: string;
}

export function replaced(
  spec: RestoreSpec,
  facts: Asked,
  { origin, kind, of, member, isEachAlone, isUnpacked }: FoundSource,
  { uid, resourceVersion, mayEnd, serves, size, laterBackup, imagePullSecrets }: Target,
  nowMs: number,
  asking: Asking,
): Plan {
  const { name, replace } = spec.cluster;
  // A drill that cannot start fails by timeout.
  if (!replace && spec.drill) return waiting('ClusterExists', `there is a cluster ${name} already`);
  if (!replace) {
    const other =
      'choose another name in spec.cluster.name; or, to replace what it has, set spec.cluster.replace';
    const message = `there is a cluster ${name} already, which stays as it is: ${other}`;
    return over(facts, 'ClusterExists', message);
  }
  if (isEachAlone) {
    const evidence = `${name} is as it was: its members keep the names of their claims, so these cannot be put aside`;
    const action = `Restore under another name; or delete ${name} and its claims, and leave out spec.cluster.replace`;
    return over(facts, 'NotInPlace', `${evidence}. ${action}`);
  }
  if (laterBackup !== undefined) {
    const other = `a later restore has given ${name} the backup in ${laterBackup}`;
    return over(facts, 'Superseded', `${other}. To have this one instead, create another Restore`);
  }
  if (member !== undefined && serves && of?.uid === uid) {
    const kept = `${name} serves again, and keeps what it has: the backup has only what ${member} had`;
    return over(facts, 'ServesAgain', `${kept}. Delete this restore`);
  }
  if (!mayEnd) {
    const evidence = `the members of ${name} have no claims, so what they have would be gone with their pods`;
    const action = `To give it up, delete ${name}, and restore the backup without spec.cluster.replace`;
    return over(facts, 'NoClaims', `${evidence}. ${action}`);
  }
  const verifying = {
    command: 'verify' as const,
    origin,
    size: isUnpacked || origin.at !== undefined ? size : undefined,
    untouched: `${name} is as it was`,
  };
  const found = verified(facts, { ...verifying, clusterName: name, imagePullSecrets }, nowMs, asking);
  if ('plan' in found) return found.plan;
  const why = `${kind} ${name}: the backup is whole, and replaces what it has`;
  const args: ReplaceData = { kind, name, uid, resourceVersion, origin: formatOrigin(origin) };
  return {
    ...waiting('Replacing', why, 'Running'),
    steps: [{ step: 'replaceData', subject: name, why, args }, deletePod(found.pod, 'it has done its work')],
  };
}
