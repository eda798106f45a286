import { rm, statfs } from 'node:fs/promises';
import { join } from 'node:path';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { resourceTypes } from '../../../libs/kube/object.ts';
import { allNodes, execute, nodesInZoneOf, onNode, script } from '../../kubernetes/nodes.ts';
import { isPrimary, isTrue, nodeOf, type Seen, serverOf } from '../checks/objects.ts';
import type { Run } from '../run/run.ts';
import type { Operation, Reach } from './operation.ts';

/** A fault lasts until the step `heal`, `settle` or `compare`. */

interface Fault extends Operation {
  weight: number;
  /** What it hits, if not a member. */
  names?: string[];
}

/** Injects a fault, and adds what ends it to the round's remedies. */
type Strike = (run: Run, pod: Seen, pvc: string) => Promise<unknown>;

/** Linux writes dirty pages after 30 s, as up.sh ensures, and XFS its log within 30 more. */
const unsyncedMs = 60_000;

/** A shard's only replica misses writes while a rolling update restarts it, and must not take over. */
function mayBeAloneInShard(
  { cluster: { members }, round, spec }: Run,
  { metadata: { name } }: Seen,
): boolean {
  const isPartner = (pod: Seen) =>
    pod.metadata.name !== name &&
    pod.metadata.name in round.roles &&
    round.shareShard(name, pod.metadata.name);
  const serves = (pod: Seen) => isTrue(pod, 'Ready') && !pod.metadata.deletionTimestamp;
  return (
    spec.current()['replicas'] === 1 &&
    round.calledFor.has('restart') &&
    !members.filter(isPartner).some(serves)
  );
}

/** How many members have each write. */
function copiesOf({ cluster, spec, size }: Run): number {
  const { replicas = 2 } = spec.current(undefined, []);
  return cluster.engine.name === 'app' ? 1 : Math.min(size, Number(replicas) + 1);
}

/** A member's data is gone. */
function destroys(run: Run, member: string): void {
  run.round.calledFor.add('replacement');
  run.round.loseVolume(member, copiesOf(run));
  if (run.size === 1) run.round.mayStopWrites = true;
}

export function hits(run: Run, count: number, members: Seen[]): void {
  const names = members.map(({ metadata }) => metadata.name);
  run.round.addFaults(count, names);
  if (run.spec.current()['persistence'] === false) for (const name of names) destroys(run, name);
}

const besides = ({ cluster }: Run, pod: Seen): Seen[] =>
  cluster.members.filter((each) => nodeOf(each) === nodeOf(pod));

const inZoneOf = ({ cluster }: Run, pod: Seen): Seen[] =>
  cluster.members.filter((each) => nodesInZoneOf(nodeOf(pod)).includes(nodeOf(each)));

async function memberOn({ cluster }: Run, number: number): Promise<Seen | undefined> {
  const own = await cluster.locateQuorate();
  const node = allNodes.filter((each) => each !== own)[number - 1];
  return cluster.members.find((pod) => nodeOf(pod) === node);
}

const fault = (weight: number, reach: Reach | undefined, strike: Strike, around = besides): Fault => ({
  weight,
  ...(reach && { reach }),
  async run(run, { do: name, member, node, volume }) {
    const { cluster, round, timeline } = run;
    const pod = node === undefined ? cluster.member(member) : await memberOn(run, node);
    if (!pod || nodeOf(pod) === '' || round.nodesDown.has(nodeOf(pod)))
      return timeline.add('result', 'no such member runs');
    timeline.add('result', `it hits ${pod.metadata.name} on ${nodeOf(pod)}`);
    run.injected = { fault: name, member: pod.metadata.name, node: nodeOf(pod), atMs: Date.now() };
    const hit = reach === 'nodes' ? around(run, pod) : [pod];
    hits(run, 1, hit);
    const remedies = round.remedies.length;
    const wasAlone = mayBeAloneInShard(run, pod);
    await strike(run, pod, [pod.metadata.name, volume ?? []].flat().join('-'));
    // `replaceAfter` may run out.
    if (round.remedies.length > remedies && run.spec.current()['replaceAfter'])
      round.calledFor.add('replacement');
    // No database serves while half of its members are kept down.
    const isHalf = hit.length * 2 >= Math.min(cluster.members.length, run.size);
    if (round.remedies.length > remedies && (isHalf || wasAlone || mayBeAloneInShard(run, pod)))
      round.mayStopWrites = true;
  },
});

/** The RPO is stated for the loss of one member among several. */
function dropsUnsynced({ cluster, round, size, spec }: Run): void {
  // Only from the start: an edit takes a rolling update.
  const isEdited = spec.edits.some(({ patch }) =>
    ['durability', 'allowWriteLoss', 'version'].some((field) => field in patch),
  );
  const isStrict = cluster.resource?.spec?.['durability'] === 'strict' && !isEdited;
  if (cluster.engine.syncsLater && !isStrict && (round.faults > 1 || size === 1))
    round.mayLoseSince(Date.now() - unsyncedMs);
}

const kubectl = ({ cluster }: Run, ...args: string[]): Promise<string> => cluster.place.kubectl.run(...args);

const deletePod = (run: Run, { metadata }: Seen): Promise<string> =>
  kubectl(run, 'delete', 'pod', metadata.name, '--wait=false', '--ignore-not-found');

/** The container may have just ended. */
const signal = (run: Run, pod: Seen, name: NodeJS.Signals): Promise<unknown> =>
  run.attempt(run.cluster.place.node.signal([pod as unknown as KubeObject], name));

/** The PVC may have just been deleted, or the volume be broken already. */
export const disk = (run: Run, verb: string, pvc: string): Promise<string | undefined> =>
  run.attempt(script('disk.sh', verb, `${run.cluster.namespace}/${pvc}`));

/** The slowest failover is over by then. */
const fencedAfterMs = 20_000;

function dropsPackets({ round }: Run): void {
  const sinceMs = Date.now();
  round.silence ??= 'lasting';
  round.remedies.push(() => {
    if (Date.now() - sinceMs < fencedAfterMs) round.silence = 'brief';
  });
}

async function breakDisk(run: Run, verb: string, pod: Seen, pvc: string): Promise<void> {
  // Only an App's own probes can tell.
  if ((await disk(run, verb, pvc)) !== undefined && run.cluster.engine.name !== 'app')
    run.round.badDisk = pod.metadata.name;
}

/** Returns whether the firewall is up. */
async function isolate(run: Run, pod: Seen, addresses?: string[]): Promise<boolean> {
  const reconnect = await run.attempt(run.cluster.place.node.cutOff(pod as unknown as KubeObject, addresses));
  // If the container has restarted, the agent cannot find the pod's firewall again.
  if (reconnect && !addresses) dropsPackets(run);
  if (reconnect) run.round.remedies.push(() => reconnect().catch(() => deletePod(run, pod)));
  return reconnect !== undefined;
}

const switching = new Map<string, Promise<unknown>>();

/** Histories in lockstep ask for this at the same time. */
function switchNode(verb: 'on' | 'off', node: string): Promise<unknown> {
  const key = `${verb} ${node}`;
  const switched = switching.get(key) ?? onNode(verb, node).finally(() => switching.delete(key));
  switching.set(key, switched);
  return switched;
}

async function powerOff(run: Run, ...nodes: string[]): Promise<void> {
  dropsUnsynced(run);
  dropsPackets(run);
  for (const node of nodes) run.round.nodesDown.add(node);
  run.round.remedies.push(() => Promise.all(nodes.map((node) => switchNode('on', node))));
  await Promise.all(nodes.map((node) => switchNode('off', node)));
}

/** The node loses power, and Kubernetes is told that it will not return. */
async function loseNode(run: Run, pod: Seen, ...command: string[]): Promise<void> {
  for (const { metadata } of besides(run, pod)) destroys(run, metadata.name);
  await powerOff(run, nodeOf(pod));
  await kubectl(run, ...command);
}

const outOfService = 'node.kubernetes.io/out-of-service';

export const faults: Record<string, Fault> = {
  'delete-pod': fault(4, undefined, deletePod),
  'delete-all-pods': fault(1, undefined, (run) => {
    const names = run.cluster.members.map(({ metadata }) => metadata.name);
    hits(run, names.length - 1, run.cluster.members);
    return kubectl(run, 'delete', 'pod', ...names, '--wait=false', '--ignore-not-found');
  }),
  'delete-pvc': fault(1, undefined, (run, { metadata }, pvc) => {
    destroys(run, metadata.name);
    return kubectl(run, 'delete', `pvc/${pvc}`, `pod/${metadata.name}`, '--wait=false', '--ignore-not-found');
  }),
  kill: fault(1, undefined, (run, pod) => signal(run, pod, 'SIGKILL')),
  'oom-kill': fault(1, 'pod', (run, pod) => {
    const { containerID = '' } = serverOf(pod) ?? {};
    return run.attempt(script('memory.sh', 'exhaust', containerID.replace(/.*\//, '')));
  }),
  /** As a descheduler does it. The PDB may refuse. */
  evict: fault(1, 'pod', async (run, { metadata: { name } }) => {
    const { namespace } = run.cluster;
    const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } };
    const path = `/api/v1/namespaces/${namespace}/pods/${name}/eviction`;
    const { isDone } = await run.command(`kubectl create --raw ${path} --filename -`, { input: eviction });
    if (!isDone) run.injected = undefined;
  }),
  freeze: fault(1, undefined, (run, pod) => {
    run.round.silence ??= 'lasting';
    run.round.remedies.push(() => signal(run, pod, 'SIGCONT'));
    return signal(run, pod, 'SIGSTOP');
  }),
  /** A firewall around the pod. Its kubelet still reports to Kubernetes. */
  'isolate-pod': fault(1, 'pod', (run, pod) => isolate(run, pod)),
  /** Clients and Quorate still reach it. */
  'isolate-from-peers': fault(2, 'pod', async (run, pod) => {
    const { members, engine } = run.cluster;
    const peers = members.flatMap(({ metadata, status }) =>
      metadata.uid === pod.metadata.uid ? [] : (status?.podIP ?? []),
    );
    // An App's members need not know each other.
    if (peers.length > 0 && (await isolate(run, pod, peers)) && engine.name !== 'app')
      run.round.isolated = { uid: pod.metadata.uid, peers };
  }),
  /** Only clients still reach it. Those of a primary must get an error, because another member takes its place. */
  'isolate-with-clients': fault(1, 'pod', async (run, pod) => {
    const { cluster, application, round, timeline } = run;
    const { bench } = cluster.place;
    const ofQuorate =
      bench.kubernetes === 'real' ? await cluster.list(resourceTypes.pod, bench.operatorNamespace) : [];
    const others = [...cluster.pods, ...ofQuorate].filter(
      ({ metadata }) => metadata.uid !== pod.metadata.uid,
    );
    const isJudged = isPrimary(pod) && round.steps === 1 && cluster.members.length > 2;
    const reading = isJudged ? run.attempt(application.readUntilError(45)) : undefined;
    await run.sleep(2000);
    if (
      !(await isolate(
        run,
        pod,
        others.flatMap(({ status }) => status?.podIP ?? []),
      ))
    )
      return;
    const cutMs = Date.now();
    round.silence ??= 'lasting';
    const { answeredMs = 0, endedMs = 0 } = (await reading) ?? {};
    if (answeredMs === 0) return;
    const evidence = `a client of ${pod.metadata.name} went without an error for ${((endedMs - cutMs) / 1000).toFixed(1)} s`;
    timeline.add('result', evidence);
    if (endedMs - cutMs > 15_000) run.report([{ rule: 'deposed-serves', evidence }]);
  }),
  'hang-disk': fault(3, 'pod', (run, pod, pvc) => {
    run.round.silence ??= 'lasting';
    run.round.remedies.push(() => disk(run, 'thaw', pvc));
    return breakDisk(run, 'hang', pod, pvc);
  }),
  'fill-disk': fault(1, 'pod', async (run, pod, pvc) => {
    // After another fault the volume may hang, and this process with it.
    const folder = run.round.faults === 1 && (await disk(run, 'path', pvc));
    if (!folder) return;
    // By docs/engines/redis.md, a full primary rejects writes and stays the primary. The status must say so.
    const leads =
      pod.metadata.labels?.['quorate.io/role'] === 'primary' || run.round.roles[pod.metadata.name]?.leads;
    if (run.cluster.engine.name === 'redis' && leads) run.round.mayStopWrites = true;
    const [file, { bavail, bsize }] = [join(folder, 'ballast'), await statfs(folder)];
    run.round.remedies.push(() => run.attempt(rm(file, { force: true })));
    await run.attempt(execute('fallocate', '--length', String(bavail * bsize - 65536), file));
  }),
  // Only a reboot mounts the volume again.
  'fail-disk': fault(3, 'nodes', (run, pod, pvc) => {
    dropsUnsynced(run);
    run.round.calledFor.add('replacement');
    run.round.remedies.push(() => {
      run.round.silence = 'brief';
      return onNode('off', nodeOf(pod)).then(() => onNode('on', nodeOf(pod)));
    });
    return breakDisk(run, 'fail', pod, pvc);
  }),
  'power-off': fault(3, 'nodes', (run, pod) => powerOff(run, nodeOf(pod))),
  'power-off-all': {
    weight: 1,
    reach: 'nodes',
    run(run) {
      hits(run, allNodes.length, run.cluster.members);
      run.round.isStatusStale = true;
      return powerOff(run, ...allNodes);
    },
  },
  'delete-node': fault(1, 'nodes', (run, pod) => loseNode(run, pod, 'delete', 'node', nodeOf(pod))),
  /** The cloud deletes the zone's nodes. Its disks return with it. */
  'lose-zone': fault(
    2,
    'nodes',
    async (run, pod) => {
      const nodes = nodesInZoneOf(nodeOf(pod));
      await powerOff(run, ...nodes);
      await kubectl(run, 'delete', 'node', ...nodes, '--ignore-not-found');
    },
    inZoneOf,
  ),
  'taint-node': fault(1, 'nodes', (run, pod) => {
    run.round.remedies.push(() => kubectl(run, 'taint', 'node', nodeOf(pod), `${outOfService}-`));
    return loseNode(run, pod, 'taint', 'node', nodeOf(pod), `${outOfService}=nodeshutdown:NoExecute`);
  }),
  drain: fault(1, 'nodes', (run, pod) => {
    run.round.remedies.push(() => kubectl(run, 'uncordon', nodeOf(pod)));
    const flags = [
      `--pod-selector=quorate.io/cluster=${run.cluster.name}`,
      '--delete-emptydir-data',
      '--timeout=20s',
    ];
    return run.attempt(kubectl(run, 'drain', nodeOf(pod), ...flags));
  }),
  partition: fault(2, 'nodes', async (run, pod) => {
    const node = nodeOf(pod);
    run.round.nodesDown.add(node);
    run.round.remedies.push(await run.application.writeOn(node), () => onNode('join', node));
    dropsPackets(run);
    await onNode('cut', node);
  }),
  /** The member's node cannot reach those of the other members. Clients reach all. */
  'partial-partition': fault(2, 'nodes', async (run, pod) => {
    // Either side may give way.
    run.round.callFor('failover');
    const others = new Set(run.cluster.members.map(nodeOf)).difference(run.round.nodesDown);
    for (const other of others.difference(new Set(['', nodeOf(pod)]))) {
      run.round.remedies.push(() => onNode('mend', nodeOf(pod), other));
      await onNode('split', nodeOf(pod), other);
    }
  }),
  'hang-control-plane': {
    weight: 2,
    reach: 'nodes',
    requires: 'name',
    names: ['apiserver', 'dns', 'scheduler', 'controller-manager'],
    async run(run, { name = '', seconds = 30 }) {
      const { round } = run;
      const thaw = () => script('control.sh', 'thaw', name);
      round.addFaults(1);
      round.remedies.push(thaw);
      // Without them a client finds no Service, or a Service no pod.
      if (name === 'dns' || name === 'controller-manager') round.isStatusStale = round.mayStopWrites = true;
      await script('control.sh', 'hang', name);
      // No other step can run without the API server.
      if (name === 'apiserver') await run.sleep(seconds * 1000).then(thaw);
    },
  },
};

const stallMs = 10_000;

/** Under a saturating load, the leader's disk hangs for 10 s out of every 25. That is no fault, so check 6 stays in force. */
export const shortStalls: Operation = {
  reach: 'pod',
  async run(run, { seconds = 25 }) {
    const pod = run.cluster.member();
    const folder = pod && (await disk(run, 'path', pod.metadata.name));
    if (!folder) throw new Error('the leader has no volume');
    run.round.undisturbed = run.cluster.members;
    for (const endMs = Date.now() + seconds * 1000; Date.now() < endMs;) {
      const load = run.attempt(run.application.saturate(25));
      await run.sleep(5000);
      // Not by disk.sh, whose kubectl would lengthen the stall. Writes wait from the start of the freeze.
      const stall = run.attempt(run.sleep(stallMs));
      await execute('fsfreeze', '-f', folder);
      await stall;
      await execute('fsfreeze', '-u', folder);
      run.timeline.add('result', `${await load} writes per second`);
    }
  },
};

/** The leader freezes for 2 s out of every 10. That is no fault either. */
export const shortFreezes: Operation = {
  async run(run, { seconds = 30 }) {
    const pod = run.cluster.member();
    if (!pod) throw new Error('there is no leader');
    run.round.undisturbed = run.cluster.members;
    for (const endMs = Date.now() + seconds * 1000; Date.now() < endMs; await run.sleep(8000)) {
      await signal(run, pod, 'SIGSTOP');
      await run.sleep(2000).finally(() => signal(run, pod, 'SIGCONT'));
    }
  },
};

/** One member is short of CPU, or all are if the step names none. It counts as no hit, so it excuses no restart or replacement. */
export const starve: Operation = {
  reach: 'pod',
  async run(run, { member, millicores = 50, seconds = 60 }) {
    const { cluster, round, spec } = run;
    // Clients may time out.
    round.stopWrites();
    round.isStarved = true;
    // A database that holds its own elections may hold one.
    if (cluster.engine.name !== 'postgres' && spec.current()['shards'] !== 1) {
      round.callFor('failover');
      round.undisturbed = undefined;
      round.mayLoseVolatile();
    }
    for (const pod of member ? [cluster.member(member)] : cluster.members) {
      const uid = pod?.metadata.uid ?? '';
      round.remedies.push(() => run.attempt(script('cpu.sh', 'feed', uid)));
      await script('cpu.sh', 'starve', uid, String(millicores));
    }
    await run.sleep(seconds * 1000);
  },
};
