import { isKept, type NodeFact, type PodFact, type Problem, type PvcFact } from '../facts/facts.ts';
import { hostOf, isUp, nodeOf } from '../facts/nodes.ts';
import { lacksRoom } from '../facts/volume-use.ts';
import { extraPvcsOf } from '../facts/volumes.ts';
import type { Cause } from '../feature.ts';
import { nonRootUid } from '../objects/security.ts';
import { diskFaultOf } from '../state/disks.ts';
import { fullPvcOf } from '../storage/extra-volumes/full.ts';
import type { World } from '../world.ts';
import { growthCauses, waitingCause } from './slow-pods.ts';

/**
 * Finds why a member's pod does not run or takes no writes: its node, its volumes, its image or its container. Each `Cause` has the
 * problem and a remedy, and degraded.ts reports it once `sinceMs` is a few seconds past. So `sinceMs: 0` means at once. Pure.
 */

/** Most significant first: later causes often follow from earlier ones. */
const precedence = [
  'NodeNotReady',
  'VolumeNodeUnavailable',
  'PodTerminating',
  'ClaimTerminating',
  'ClaimPending',
  'Unschedulable',
  'ImagePull',
  'WrongVersion',
  'DiskFull',
  'ContainerFailing',
  'PodFailed',
  'ResizePending',
  'VolumeNotGrown',
  'PodNotStarting',
  'MemberNotReady',
];

/** A container that has run this long since a crash has recovered. */
const settledMs = 20_000;

export function podCauses(world: World): Cause[] {
  // A disk that takes no writes explains the pod's other problems, and storage/disk-faults reports it. A lost node is still
  // reported.
  const pods = world.pods.filter((pod) => !diskFaultOf(world, pod.name) || badNode(world, pod) !== undefined);
  const ofPods = pods.flatMap((pod) => [
    ...nodeCause(world, pod),
    ...terminatingCause(world, pod),
    ...pvcTerminatingCause(world, pod),
    ...podCause(world, pod),
    ...roomCause(world, pod),
    ...(pod.deleting || badNode(world, pod) !== undefined ? [] : waitingCause(world, pod)),
  ]);
  return [...ofPods, ...growthCauses(world)].sort(
    (a, b) => precedence.indexOf(a.reason) - precedence.indexOf(b.reason) || (a.object < b.object ? -1 : 1),
  );
}

/** The pod's node if it is NotReady, and `null` if it is deleted. `undefined` if it is healthy or could not be read. */
function badNode({ facts }: World, { nodeName }: PodFact): NodeFact | null | undefined {
  const answer = nodeName === null ? undefined : facts.nodes[nodeName];
  if (!answer?.ok || answer.value?.ready) return undefined;
  return answer.value;
}

function nodeCause(world: World, pod: PodFact): Cause[] {
  const node = badNode(world, pod);
  if (node === undefined) return [];
  const { name: object, nodeName } = pod;
  const report =
    node === null
      ? {
          problem: `its node ${nodeName} no longer exists`,
          action: 'nothing: Kubernetes deletes such pods after a minute or two',
        }
      : {
          problem: `its node ${nodeName} is not ready (${plain(node.words)})`,
          action: `bring the node back; if it is permanently lost, kubectl delete node ${nodeName}`,
        };
  return [{ reason: 'NodeNotReady', object, ...report, sinceMs: node?.sinceMs ?? 0 }];
}

/** A pod is stuck terminating, so its process may still be running. */
function terminatingCause(world: World, pod: PodFact): Cause[] {
  if (pod.endsByMs === null) return [];
  const isLost = badNode(world, pod) !== undefined;
  const why = isLost ? `its node ${pod.nodeName} has not confirmed that` : 'it has not';
  const wait = `see what it waits for: kubectl describe pod ${pod.name}`;
  const force = `if the node is permanently lost, kubectl delete node ${pod.nodeName}; or, only if you are sure that the process has stopped, kubectl delete pod ${pod.name} --force --grace-period=0`;
  return [
    {
      reason: 'PodTerminating',
      object: pod.name,
      problem: `it should have terminated by ${new Date(pod.endsByMs).toISOString()}, but ${why}`,
      action: isLost ? force : wait,
      sinceMs: pod.endsByMs,
    },
  ];
}

/** A running member's PVC was deleted. The data disappears as soon as the pod stops. */
function pvcTerminatingCause({ claims }: World, { name, claimName, hasRun, deleting }: PodFact): Cause[] {
  const claim = claims.find((each) => each.name === claimName);
  if (!claim?.deleting || !hasRun || deleting) return [];
  return [
    {
      reason: 'ClaimTerminating',
      object: name,
      problem: 'its PVC is being deleted, and disappears when its pod terminates',
      action: 'check that other members have its data, or back it up, before its pod terminates',
      sinceMs: 0,
    },
  ];
}

/** The problem that Kubernetes reports for the pod (`hindrance`), with the most specific remedy that is known. */
function podCause(world: World, pod: PodFact): Cause[] {
  const { hindrance } = pod;
  // A pod's status is stale on a lost node, and irrelevant while it terminates.
  if (!hindrance || pod.deleting || badNode(world, pod) !== undefined) return [];
  const { reason, sinceMs, runsSinceMs } = hindrance;
  if (runsSinceMs !== null && world.nowMs - runsSinceMs >= settledMs) return [];
  const claim = pvcCause(world, pod, hindrance) ?? volumeCause(world, pod, hindrance);
  if (claim) return [claim];
  if (hindrance.hasWrongVersion) {
    const { image, version } = world.template.paths;
    const problem = `its server is not started: ${hindrance.words}`;
    return [
      {
        reason: 'WrongVersion',
        object: pod.name,
        problem,
        action: `correct ${image} or ${version}`,
        sinceMs,
      },
    ];
  }
  const problem = `${problems[reason]}: ${plain(hindrance.words)}`;
  if (hindrance.lacksRoom)
    return [
      { reason: 'DiskFull', object: pod.name, problem, action: diskFullRemedy(world, pod.name), sinceMs },
    ];
  if (hindrance.lacksMemory) return [{ reason, object: pod.name, problem, action: memoryRemedy, sinceMs }];
  if (hindrance.lacksPermission)
    return [{ reason, object: pod.name, problem, action: permissionRemedy(world), sinceMs }];
  if (hindrance.isCleanRestart) return [];
  return [{ reason, object: pod.name, problem, action: actionFor(world, reason), sinceMs }];
}

/** The members whose writes a user's lock blocks. Quorate says how to release the lock, and leaves it. */
export const lockCauses = ({ pods, facts, rules }: World): Cause[] =>
  pods.flatMap(({ name: object }): Cause[] => {
    const action = facts.members[object] && rules.howToUnlock?.(facts.members[object]);
    const problem = 'a lock blocks all its writes';
    return action ? [{ reason: 'MemberLocked', object, problem, action, sinceMs: 0 }] : [];
  });

/** The member is running and ready, but refuses writes. */
function roomCause(world: World, { name: object }: PodFact): Cause[] {
  if (!lacksRoom(world, object)) return [];
  const problem = 'it recently failed to write to its volume, which may be full, and it may refuse writes';
  return [{ reason: 'DiskFull', object, problem, action: diskFullRemedy(world, object), sinceMs: 0 }];
}

const diskFullRemedy = (world: World, member: string): string =>
  `raise the size in ${fullPvcOf(world, member).path}, or free disk space on the node if its volumes share a disk; do not delete the member's files`;

/** The remedy for a member that may not open its files. */
function permissionRemedy({ rules, template }: World): string {
  const { runAsUser = rules.uid ?? nonRootUid } = {
    ...template.pod.securityContext,
    ...template.pod.containerSecurityContext,
  };
  return `if its volume ignores fsGroup, as hostPath and NFS do, run chown -R ${runAsUser} on the volume, or set spec.pod.securityContext.runAsUser to the owner of its files (0 for root). Otherwise read kubectl logs POD`;
}

/** A pod that cannot be scheduled because of its PVC. */
function pvcCause(world: World, pod: PodFact, { words, lacksVolume, sinceMs }: Problem): Cause | undefined {
  const pending = [
    ...world.claims.filter(({ name }) => name === pod.claimName),
    ...extraPvcsOf(world.facts, pod.name).filter(({ volume }) => pod.volumes?.includes(volume)),
  ].filter((each) => isKept(each) && each.phase !== 'Bound');
  const [claim] = pending;
  if (!lacksVolume || !claim) return undefined;
  const { paths, volumes } = world.template;
  const listed = (textOf: (each: PvcFact) => string): string => [...new Set(pending.map(textOf))].join(', ');
  const storageClass = listed((each) =>
    each.storageClass === null ? 'the default one' : `"${each.storageClass}"`,
  );
  const path = listed(({ volume }) => volumes?.find(({ name }) => name === volume)?.path ?? paths.claim);
  return {
    reason: 'ClaimPending',
    object: pod.name,
    problem: `its PVC is ${claim.phase} (StorageClass: ${storageClass}), so it cannot be scheduled: ${plain(words)}`,
    action: `create that StorageClass or a matching PersistentVolume, or correct ${path}`,
    sinceMs: Math.max(sinceMs, claim.createdAtMs),
  };
}

/** A Pending pod whose volume is on a node or in a zone that takes no pods. Making room elsewhere would not help. */
function volumeCause(world: World, pod: PodFact, { sinceMs }: Problem): Cause | undefined {
  const { name, nodeName } = pod;
  const node = nodeOf(world, pod);
  const host = hostOf(world, pod);
  if (nodeName !== null || node === undefined) return undefined;
  if (isUp(node) && !node?.cordoned) return undefined;
  const state = describeUnusable(node);
  const { namespace } = world.cluster;
  // With gapless numbering, each member has its own data.
  const otherwise = world.rules.isGapless
    ? `to discard its data: kubectl delete pvc,pod ${name} -n ${namespace}`
    : `to replace the member: quorate replace ${name} -n ${namespace}`;
  const zone = world.facts.volumeZones?.[name];
  const remedy = zone ? `add a node in zone ${zone}` : 'bring the node back';
  return {
    reason: 'VolumeNodeUnavailable',
    object: name,
    problem: zone
      ? `its volume is in zone ${zone}, which has no ${node ? `schedulable node: ${host} is ${state}` : 'node'}`
      : `its local volume is on node ${host}, which is ${state}`,
    action: `${isUp(node) ? `kubectl uncordon ${host}` : remedy}; or, ${otherwise}`,
    sinceMs,
  };
}

/** Why a node takes no pods. The caller has excluded one that is up and not cordoned. */
function describeUnusable(node: NodeFact | null): string {
  if (isUp(node)) return 'cordoned';
  if (node === null) return 'deleted';
  return node.outOfService ? 'out of service' : 'NotReady';
}

/** A quoted message without its full stop, so that it fits into a sentence. */
export const plain = (words: string): string => words.trim().replace(/\.$/, '');

const memoryRemedy =
  'raise the memory limit in the spec, or lower the settings that make the database use memory';

const problems: Record<Problem['reason'], string> = {
  Unschedulable: 'its pod cannot be scheduled',
  ImagePull: 'its image cannot be pulled',
  ContainerFailing: 'its container has failed',
  PodFailed: 'its pod has terminated',
  ResizePending: 'its node cannot provide the requested resources',
};

function actionFor({ template, rules, cluster }: World, reason: Problem['reason']): string {
  const replace = rules.isGapless
    ? ''
    : `. If its files are corrupt: quorate replace POD -n ${cluster.namespace}`;
  const actions: Record<Problem['reason'], string> = {
    Unschedulable:
      'add node capacity, uncordon a node, or correct spec.pod (nodeSelector, affinity, tolerations, resources)',
    ImagePull: `correct ${template.paths.image} or spec.version, or let the node reach the registry`,
    ContainerFailing: `read its log with kubectl logs POD; --previous shows the last run${replace}`,
    PodFailed:
      'see why with kubectl describe pod POD; if its PVC still exists, the pod is recreated automatically',
    ResizePending:
      'free capacity on the node, correct spec.pod.resources, or delete the pod so that it is scheduled again',
  };
  return actions[reason];
}
