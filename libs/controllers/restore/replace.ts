import { formatOrigin, type Origin } from '../../members/backup/origin.ts';
import { deletePod } from '../../members/backup/pod.ts';
import type { Asking, RestoreSpec } from '../../members/backup/restore-resource.ts';
import type { Plan } from '../../reconciler/contract.ts';
import { restoreStep } from './builder.ts';
import { fittedOrigin, tooSmall } from './fit.ts';
import type { FoundSource, Target } from './plan.ts';
import { waiting } from './status.ts';
import { type Asked, over, verified } from './verify.ts';
import { withSnapshots } from './volumes.ts';

/** In-place restore. It is requested only after the backup is verified, and the cluster does the rest. Pure. */

/** The cause and the remedy for `Target.cannotShareBackup`. */
export const unshared = ({ to }: Origin): string =>
  `several members must mount PVC ${to.claim?.name} at once, and it is not ReadWriteMany. Copy its files to a ReadWriteMany PVC or to object storage, and restore with spec.from`;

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
  source: FoundSource,
  {
    uid,
    resourceVersion,
    mayEnd,
    cannotShareBackup,
    serves,
    follows,
    volumes: present = [],
    isProvisioned,
    laterBackup,
    imagePullSecrets,
    inherited,
    restorer,
  }: Target,
  nowMs: number,
  asking: Asking,
): Plan {
  const { origin, kind, of, member, isEachAlone, isSpread } = source;
  const { name, replace } = spec.cluster;
  // A drill that cannot start fails by timeout.
  if (!replace && spec.drill) return waiting('ClusterExists', `cluster ${name} already exists`);
  if (!replace) {
    const other =
      'choose another name in spec.cluster.name; or set spec.cluster.replace to overwrite its data';
    const message = `cluster ${name} already exists, and is unchanged: ${other}`;
    return over(facts, 'ClusterExists', message);
  }
  if (isEachAlone) {
    const evidence = `${name} is unchanged: its PVC names are fixed, so the old PVCs cannot be retained beside new ones`;
    const action = `Restore under another name; or delete ${name} and its PVCs, and remove spec.cluster.replace`;
    return over(facts, 'NotInPlace', `${evidence}. ${action}`);
  }
  if (follows) {
    const evidence = `${name} is unchanged: it follows spec.source, and a restore would make both sides take writes`;
    return over(facts, 'NotInPlace', `${evidence}. Restore under another name; or promote ${name} first`);
  }
  if (laterBackup !== undefined) {
    const other = `a later Restore has restored ${name} from ${laterBackup}`;
    return over(facts, 'Superseded', `${other}. To restore this backup instead, create another Restore`);
  }
  if (member !== undefined && serves && of?.uid === uid) {
    const kept = `${name} is available again, and keeps its data: the backup holds only the data of ${member}`;
    return over(facts, 'ServesAgain', `${kept}. Delete this Restore`);
  }
  if (!mayEnd) {
    const evidence = `the members of ${name} have no PVCs, so stopping them would lose their data`;
    const action = `To discard that data, delete ${name}, and restore the backup without spec.cluster.replace`;
    return over(facts, 'NoClaims', `${evidence}. ${action}`);
  }
  if (cannotShareBackup) return over(facts, 'NotInPlace', `${name} is unchanged: ${unshared(origin)}`);
  const volumes = withSnapshots(present, origin.snapshots);
  const verifying = {
    command: 'verify' as const,
    origin,
    trials: volumes.length > 0 && (isProvisioned || origin.snapshots) ? volumes : undefined,
    isSpread,
    restorer,
    untouched: `${name} is unchanged`,
  };
  const found = verified(
    facts,
    { ...verifying, clusterName: name, imagePullSecrets, inherited },
    nowMs,
    asking,
  );
  if ('plan' in found) return found.plan;
  const refusal = tooSmall(volumes, found.pod, { where: `${kind} ${name}`, untouched: verifying.untouched });
  if (refusal) return refusal;
  const fitted = fittedOrigin(source, volumes, found.pod);
  const why = `${kind} ${name}: the backup is verified, and replaces its data`;
  const args: ReplaceData = { kind, name, uid, resourceVersion, origin: formatOrigin(fitted) };
  return {
    ...waiting('Replacing', why, 'Running'),
    steps: [
      restoreStep('replaceData', { subject: name, why, args }),
      deletePod(found.pod, 'it has finished'),
    ],
  };
}
