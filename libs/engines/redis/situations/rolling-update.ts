import { isEnding, isFinished } from '../../../members/facts/facts.ts';
import { type Decided, isKept, type PodFact, recordNotes } from '../../../members/index.ts';
import { configTaken, hasEnded } from '../../../members/situations/config.ts';
import { lossBy, type Renewal, renew, renewalOf } from '../../../members/situations/rolling-update.ts';
import { compareMinors, isSameVersion, minorOf } from '../../../members/spec/versions.ts';
import { deleteUnused, setImage } from '../../../members/steps/plan.ts';
import type { Blocked } from '../../../reconciler/blocked.ts';
import { handOver, spared } from '../steps/plan.ts';
import { isLiving, type Node, namesOf, type RedisSituation, type Shard, type World } from '../topology.ts';
/** Members are brought to another version, or to a changed spec, one after another. */

/** Whatever else is to be done waits until every node serves, and every replica has its data. */
export const unready: RedisSituation = {
  reason: 'NodesNotReady',
  decide(world) {
    const { ring, pods } = world;
    // One that Kubernetes finds ready, and that has not answered us yet, has still to join.
    const isKnown = (pod: PodFact) => ring.nodes.some(({ name }) => name === pod.name);
    const names = [
      ...ring.nodes
        .filter((node) => !node.said || (node.of !== null && !node.said.isLinked))
        .map(({ name }) => name),
      ...pods.filter((pod) => !pod.ready || isEnding(pod) || !isKnown(pod)).map(({ name }) => name),
    ];
    if (names.length === 0 && ring.isWhole) return undefined;
    const who = [...new Set(names)].sort();
    const trouble = pods.flatMap(({ name, trouble: said }) => (said ? [`${name}: ${said}`] : []));
    const why = trouble.length > 0 ? ` (${trouble.join('; ')})` : '';
    // One that is too old to copy its primary waits in vain.
    const blocked = refusalIn(world);
    return {
      ...(blocked && { blocked }),
      message: `waiting for ${who.join(', ') || 'all nodes to agree'}${why}`,
      about: who,
      requeueAfterMs: 1000,
    };
  },
};

/**
 * What is written by a newer version no older one can copy, but for patches (Redis' RDB versions). So there is a way back only while all
 * primaries are still as old as what is wanted.
 */
function refusalIn({ ring, wantedVersion }: World): Blocked | undefined {
  const newer = ring.shards
    .map(({ primary }) => primary)
    .filter(({ said }) => said && compareMinors(said.version, wantedVersion) > 0);
  const [first] = newer;
  if (!first) return undefined;
  return {
    rule: 'a shard never goes back to an older version',
    evidence: `${namesOf(newer)}: run ${first.said?.version}, and ${wantedVersion} could not copy their keys`,
    action: `set spec.version to a version of ${minorOf(first.said?.version ?? '')}, or a newer one`,
  };
}

export const refused: RedisSituation = {
  reason: 'VersionRefused',
  decide(world) {
    const blocked = refusalIn(world);
    return blocked && { message: blocked.evidence, blocked, requeueAfterMs: 10_000 };
  },
};

export const renewalIn = (world: World, { pod }: Pick<Node, 'pod'>): Renewal | undefined =>
  pod && renewalOf(world, pod, refusalIn(world) ? pod.version : world.wantedVersion);

/**
 * A node that cannot start gets what the spec asks for by now, before anybody waits for it: that may be what it lacks. Nobody
 * relies on it, and its claim keeps its data.
 */
export const correcting: RedisSituation = {
  reason: 'Correcting',
  decide(world) {
    const stopped = world.pods.filter((pod) => !pod.deleting && !isFinished(pod) && isStopped(pod));
    const taken = configTaken.decide({ ...world, pods: stopped });
    if (taken) return taken;
    for (const pod of stopped) {
      const renewal = renewalIn(world, { pod });
      if (!renewal || (renewal.by !== 'image' && !isKept(world.claims.find(({ name }) => name === pod.name))))
        continue;
      const why = `it does not run, and ${renewal.because}`;
      const step =
        renewal.by === 'image'
          ? setImage(world, pod, renewal.version, why)
          : deleteUnused('pod', pod, `${why}, so it is made again`);
      return { message: `${pod.name}: ${why}`, steps: [step], requeueAfterMs: 500 };
    }
    return undefined;
  },
};

const isStopped = (pod: PodFact): boolean => hasEnded(pod) || pod.hindrance?.reason === 'ImagePull';

/**
 * A replica that does not follow its primary, and is to be renewed anyway: it may never follow as it is, as an older version
 * cannot copy a newer one.
 */
export const stranded: RedisSituation = {
  reason: 'ReplicaStranded',
  decide(world) {
    const { ring, pods } = world;
    if (!ring.isWhole || pods.some(isEnding)) return undefined;
    const isStranded = ({ said, of }: Node) => said !== undefined && of !== null && !said.isLinked;
    const node = ring.nodes.find((each) => isStranded(each) && renewalIn(world, each));
    const renewal = node && renewalIn(world, node);
    if (!node?.pod || !renewal) return undefined;
    const why = `node ${node.name}: does not follow its primary, so it may as well be updated now, because ${renewal.because}`;
    return {
      message: why,
      steps: [renew(world, node.pod, renewal, why, spared(ring, node))],
      requeueAfterMs: 500,
    };
  },
};

/**
 * In each shard the replicas first, then one of them takes over, and the old primary is a replica, too. An older version
 * may follow a newer one only for as long as it need not copy everything, so one shard is done before the next begins.
 */
export const rolling: RedisSituation = {
  reason: 'Rolling',
  decide(world) {
    const { ring } = world;
    const isOlder = (node: Node) => renewalIn(world, node) !== undefined;
    const begun = ({ primary, replicas }: Shard) => [primary, ...replicas].some((node) => !isOlder(node));
    const older = ring.shards.filter(({ primary, replicas }) => [primary, ...replicas].some(isOlder));
    const shard = older.find(begun) ?? older[0];
    if (!shard) return undefined;
    const { primary, replicas } = shard;
    const node = replicas.find(isOlder) ?? primary;
    const heir = node === primary ? replicas.find(isLiving) : undefined;
    if (heir) {
      const why = `node ${heir.name}: takes over from ${primary.name}, which is to restart; all its data is there`;
      return { message: why, about: [primary.name], steps: [handOver(heir, why)], requeueAfterMs: 500 };
    }
    const renewal = renewalIn(world, node);
    if (!node.pod || !renewal) return undefined;
    const held = node === primary && heldBack(world, node.pod, renewal);
    if (held) return held;
    const why = `node ${node.name}: updated, because ${renewal.because}`;
    const evidence = replicas.length > 0 ? spared(ring, node) : {};
    return { message: why, steps: [renew(world, node.pod, renewal, why, evidence)], requeueAfterMs: 500 };
  },
};

/** A primary that nobody copies, and whose claim would go with its pod. A replica may go: another one takes its place. */
export function heldBack(world: World, pod: PodFact, renewal: Renewal): Decided | undefined {
  const blocked = lossBy(world, pod, renewal);
  if (!blocked) return undefined;
  const action = `set spec.replicas to ${world.spec.replicas + 1}: a new replica gets its data and takes over. When all is well, set it back`;
  return {
    message: blocked.evidence,
    about: [pod.name],
    blocked: { ...blocked, action },
    requeueAfterMs: 10_000,
  };
}

/** Pods are made with the version of before until a node runs the wanted one: then its image is proven. */
export const versionProven: RedisSituation = {
  reason: 'VersionProven',
  decide(world) {
    const { notes, ring, wantedVersion } = world;
    const proof = ring.nodes.find(
      ({ said, pod }) => said && isSameVersion(said.version, wantedVersion) && pod?.version === wantedVersion,
    );
    if (!notes || notes.version === wantedVersion || !proof || refusalIn(world)) return undefined;
    const why = `version ${wantedVersion}: ${proof.name} runs it, so pods made from now on run it, too`;
    return {
      message: why,
      about: [proof.name],
      steps: [recordNotes(world, { ...notes, version: wantedVersion }, why)],
    };
  },
};
