import { isBeforeChange } from '../../members/facts/facts.ts';
import type { Decided } from '../../members/index.ts';
import { isSameVersion, lowestVersion } from '../../members/spec/versions.ts';
import { statusFor } from '../../members/status/status.ts';
import type { ClusterStatus } from '../../reconciler/contract.ts';
import { type Node, type World, wantedNodes } from './topology.ts';

/**
 * The status of a Redis Cluster, or of one primary with its replicas. It serves when every node that answers finds all slots served. A node is ready when it does,
 * and has its data: a replica that is still copying could not take over. Pure.
 */
export function statusOf(world: World, reason: string, decided: Decided): ClusterStatus {
  const { ring, pods, spec, notes, template, wantedVersion } = world;
  const serving = ring.nodes
    .filter(({ said, of }) => said?.isWhole && (of === null || said.isLinked))
    .map(({ name }) => name);
  const names = [...new Set([...pods.map(({ name }) => name), ...ring.nodes.map(({ name }) => name)])].sort();
  const versions = ring.nodes.flatMap(versionOf);
  const lowest = lowestVersion(versions) ?? template.version;
  return statusFor(world, reason, decided, {
    // Those that do not answer us may well serve: the others would know if not.
    serves: notes?.formed === true && ring.isWhole,
    sentence: sentenceFor(spec.shards, decided),
    ready: serving,
    unready: names.filter((name) => !serving.includes(name)),
    wanted: wantedNodes(spec),
    present: pods.length,
    currentVersion: lowest,
    isMoving: reason === 'SlotsMoving',
    targetVersion: notes?.formed && !isSameVersion(lowest, wantedVersion) ? wantedVersion : undefined,
    formed: notes?.formed === true,
    advice: 'They are changed one after another.',
  });
}

/** The tag of a node that answers. An image may hold another version than its tag says, and no upgrade could change that. */
const versionOf = ({ said, pod }: Node): string[] =>
  said?.version ? [pod?.version && !isBeforeChange(pod) ? pod.version : said.version] : [];

function sentenceFor(shards: number, { blocked }: Decided): string {
  if (shards === 1) return 'the primary takes writes';
  return blocked?.loss === undefined ? 'all slots are served' : 'the slots that are left are served';
}
