import { isBeforeChange } from '../../members/facts/facts.ts';
import type { Decided } from '../../members/index.ts';
import { isReadOnly } from '../../members/source/state.ts';
import { isSameVersion, lowestVersion } from '../../members/spec/versions.ts';
import { statusFor } from '../../members/status/status.ts';
import type { ClusterStatus, Condition, Reason } from '../../reconciler/contract.ts';
import { type Node, shardsWithoutPrimary, type World } from './topology.ts';

/**
 * The status in either mode. The cluster is available if every reachable node reports all slots as served. A replica is
 * ready only once it has synced, because it cannot be promoted before that.
 */
export function statusOf(
  world: World,
  reason: Reason,
  decided: Decided,
  refusesWrites = false,
): ClusterStatus {
  const { ring, pods, notes, template, wantedVersion } = world;
  const serving = ring.nodes
    .filter(({ report, of }) => report?.isWhole && (of === null || report.isLinked))
    .map(({ name }) => name);
  const names = [...new Set([...pods.map(({ name }) => name), ...ring.nodes.map(({ name }) => name)])].sort();
  const versions = ring.nodes.flatMap(versionOf);
  const lowest = lowestVersion(versions) ?? template.version;
  const unready = names.filter((name) => !serving.includes(name));
  // A node outside the shards answers like any other, but the shard that it is meant for may have no replica yet.
  const isPlacing = world.spec.shards > 1 && ring.idle.length > 0 && unready.length === 0;
  const status = statusFor(world, reason, decided, {
    // Nodes that Quorate cannot reach may be available. If they were not, their peers would report it.
    serves: notes?.formed === true && ring.isWhole && !refusesWrites,
    sentence: isReadOnly(notes?.source) ? 'the primary serves reads' : sentenceFor(world, decided),
    ready: serving,
    unready,
    wanted: world.template.members,
    present: pods.length,
    currentVersion: lowest,
    isMoving: reason === 'SlotsMoving' || isPlacing,
    targetVersion: notes?.formed && !isSameVersion(lowest, wantedVersion) ? wantedVersion : undefined,
    formed: notes?.formed === true,
    advice: 'Members are updated one at a time.',
  });
  // Each node may take a slot for another's, and report all of them as served.
  if (reason !== 'NodesDisagree') return status;
  const recovering: Condition = { type: 'Recovering', status: 'True', reason, message: decided.message };
  return {
    ...status,
    conditions: status.conditions.map((each) => (each.type === recovering.type ? recovering : each)),
  };
}

/**
 * The image tag of a reachable node. An image may contain a different version than its tag, which no upgrade could fix.
 */
const versionOf = ({ report, pod }: Node): string[] =>
  report?.version ? [pod?.version && !isBeforeChange(pod) ? pod.version : report.version] : [];

function sentenceFor({ spec, ring }: World, { blocked }: Decided): string {
  if (spec.shards === 1) return 'the primary accepts writes';
  // Its nodes may then report cluster_state:ok while a shard is down.
  const isPartial =
    'cluster-require-full-coverage' in (spec.config ?? {}) && shardsWithoutPrimary(ring).length > 0;
  return blocked?.loss === undefined && !isPartial
    ? 'all slots are served'
    : 'the remaining slots are served';
}
