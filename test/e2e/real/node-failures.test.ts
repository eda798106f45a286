import assert from 'node:assert/strict';
import { after, describe } from 'node:test';
import { type KubeObject, labels } from '../../../libs/kube/object.ts';
import { realBenchOf } from '../bench/bench.ts';
import { fromLaptop } from '../command-line.ts';
import { chosenLifecycles, inGate } from '../lifecycles/all.ts';
import { shareCpuEvenly } from '../lifecycles/cpu-share.ts';
import { phases, sequentialPhases } from '../lifecycles/lifecycle.ts';
import { type RunningCluster, runningCluster } from '../lifecycles/running-cluster.ts';
import {
  type Application,
  isSpread,
  machine,
  nodeOf,
  placementOf,
  startApplication,
  writeInside,
  writingNode,
} from '../nodes/machines.ts';
import { conditionOf, openStage, statusOf } from '../stage.ts';

/**
 * Power loss, partition, drain, deletion and the out-of-service taint of nodes, and `quorate replace`, under all clusters of `LIFE` at
 * once. `STORAGE=network` takes volumes that can move, and `FAULTS=power,drain` chooses faults.
 */

const seen = await openStage();
const { stage } = seen;
await shareCpuEvenly(stage);
const { STORAGE = 'local', FAULTS = 'power,partition,drain,deletion,taint,replace' } = process.env;
for (const name of ['local', 'network'])
  await stage.kubectl(
    'annotate',
    '--overwrite',
    `storageclass/${name}`,
    `storageclass.kubernetes.io/is-default-class=${name === STORAGE}`,
  );

const clusters = chosenLifecycles().map(([name, lifecycle]) => runningCluster(seen, name, inGate(lifecycle)));
/** An App has none: each of its members has its own data, and the lost one's client has to wait for it. */
const applications = new Map<RunningCluster, Application>();
after(() => Promise.all([...applications.values()].map(({ stop }) => stop())));

const forAll = (run: (cluster: RunningCluster) => Promise<unknown> | undefined, some = clusters) =>
  Promise.all(some.map(async (each) => run(each)));
const hasMemberOn = (node: string) => (cluster: RunningCluster) =>
  cluster.pods().some((pod) => nodeOf(pod) === node);
const writesAgain = (cluster: RunningCluster) => applications.get(cluster)?.writes();

async function allIsHealthy(): Promise<void> {
  await forAll(isSpread);
  await forAll(async (cluster) => {
    await cluster.servesAll();
    await applications.get(cluster)?.verify();
  });
}

/** Prints the longest pause since the last call. */
function printPauses(what: string, of: RunningCluster[]): void {
  for (const [cluster, application] of applications) {
    const seconds = application.takePause();
    if (of.includes(cluster)) console.log(`pause ${cluster.name}, ${what}: ${seconds} s`);
  }
}

async function quorateNode(): Promise<string> {
  const here = ['--namespace', realBenchOf(stage).operatorNamespace];
  const selector = 'app.kubernetes.io/component in (operator,nats)';
  return stage.kubectl('get', 'pods', ...here, '-l', selector, '-o', 'jsonpath={.items[0].spec.nodeName}');
}

/** Until each cluster has lost the node of its leader. */
async function strikeLeaders(what: string, [begin, end]: ['off', 'on'] | ['cut', 'join']): Promise<void> {
  for (let left = clusters; left[0]; ) {
    const nodes = await Promise.all(left.map(writingNode));
    const [node = ''] = nodes;
    const led = left.filter((_, index) => nodes[index] === node);
    const hit = clusters.filter(hasMemberOn(node));
    const inside = begin === 'cut' ? led.filter(({ lifecycle }) => !lifecycle.isEachAlone) : [];
    const verifiers = await Promise.all(inside.map((cluster) => writeInside(node, cluster)));
    const withQuorate = node === (await quorateNode()) ? ", Quorate's too" : '';
    printPauses('', []);
    await machine(begin, node);
    try {
      await forAll(async (cluster) => {
        await cluster.until(
          'its status says that a member is missing',
          () => (statusOf(cluster.resource()).readyMembers ?? 0) < cluster.lifecycle.members,
        );
        await writesAgain(cluster);
      }, hit);
      printPauses(`${what} of the leader's node${withQuorate}`, led);
    } finally {
      await machine(end, node);
    }
    await allIsHealthy();
    for (const verify of verifiers) await verify();
    left = left.filter((cluster) => !led.includes(cluster));
  }
}

const namesOf = (objects: KubeObject[]) => objects.map(({ metadata }) => metadata.name).sort();
const keptPvcs = ({ claims }: RunningCluster) =>
  namesOf(claims().filter(({ metadata }) => metadata.labels?.[labels.keepUntil]));

const failovers = () =>
  seen.watched
    .decisions('postgres')
    .flatMap(({ time, plan }) => (plan?.reason === 'PrimaryLost' ? `${time} ${plan.message}` : []));

type NodeAction = (node: string) => Promise<unknown>;
const outOfService = 'node.kubernetes.io/out-of-service';

/** The node with members of most clusters loses power, and Kubernetes is told that it will not return. */
async function loseForGood(giveUp: NodeAction, takeBack?: NodeAction): Promise<void> {
  const own = await quorateNode();
  const [node = ''] = clusters
    .flatMap((cluster) => placementOf(cluster).nodes.map(({ name }) => name))
    .filter((each) => each !== own)
    .sort((a, b) => clusters.filter(hasMemberOn(b)).length - clusters.filter(hasMemberOn(a)).length);
  const before = clusters.map((cluster) => ({
    cluster,
    lost: namesOf(cluster.pods().filter((pod) => nodeOf(pod) === node)),
    kept: keptPvcs(cluster),
  }));
  await machine('off', node);
  try {
    await giveUp(node);
    await Promise.all(
      before.map(async ({ cluster, lost, kept }) => {
        const { lifecycle, resource, pods, until } = cluster;
        await until('no pod is on that node', () => pods().every((pod) => nodeOf(pod) !== node));
        if (lifecycle.isEachAlone && STORAGE === 'local' && lost.length > 0)
          return until(
            'its status names the node',
            () => conditionOf(resource(), 'Degraded')?.reason === 'VolumeNodeUnavailable',
          );
        await cluster.settles(lifecycle.members);
        assert.deepEqual(keptPvcs(cluster), [...kept, ...(STORAGE === 'local' ? lost : [])].sort());
        return cluster.servesAll();
      }),
    );
  } finally {
    await machine('on', node);
    await takeBack?.(node);
  }
  await allIsHealthy();
}

const faults: Record<string, () => Promise<void>> = {
  power: () => strikeLeaders('power loss', ['off', 'on']),
  partition: () => strikeLeaders('partition', ['cut', 'join']),

  async drain() {
    printPauses('', []);
    for (const node of (await stage.list('nodes')).map(({ metadata }) => metadata.name)) {
      const forecast = await fromLaptop(stage, 'plan', '--drain', node);
      assert.doesNotMatch(forecast, /Stopped|Waits|Unknown/);
      const [hasQuorate, before] = [node === (await quorateNode()), failovers()];
      try {
        await stage.kubectl(
          'drain',
          node,
          '--delete-emptydir-data',
          '--ignore-daemonsets',
          '--force',
          '--timeout=280s',
        );
        await forAll(writesAgain);
      } finally {
        await stage.kubectl('uncordon', node);
      }
      // An evicted primary does not wait until an evicted Quorate is back.
      if (!hasQuorate) assert.deepEqual(failovers(), before, `the drain of ${node} is a switchover`);
      await allIsHealthy();
      printPauses(`drain of ${node}${hasQuorate ? ", Quorate's" : ''}`, clusters);
    }
  },

  deletion: () => loseForGood((node) => stage.kubectl('delete', 'node', node)),
  taint: () =>
    loseForGood(
      (node) => stage.kubectl('taint', 'node', node, `${outOfService}=nodeshutdown:NoExecute`),
      (node) => stage.kubectl('taint', 'node', node, `${outOfService}-`),
    ),

  async replace() {
    printPauses('', []);
    await forAll(async (cluster) => {
      const [member, kept] = [cluster.leader(), keptPvcs(cluster)];
      const request = fromLaptop(stage, 'replace', member, '--yes', '--namespace', stage.namespace);
      if (cluster.lifecycle.isEachAlone)
        return assert.rejects(request, /no other member is known to have the data/);
      await request;
      await cluster.until(`${member} is gone`, () => !namesOf(cluster.pods()).includes(member));
      await cluster.settles(cluster.lifecycle.members);
      return assert.deepEqual(keptPvcs(cluster), [...kept, member].sort());
    });
    printPauses('replacement of the leader', clusters);
    await allIsHealthy();
  },
};

describe(`nodes fail, with ${STORAGE} volumes`, { concurrency: 1 }, () => {
  const phase = sequentialPhases();
  after(() => forAll((cluster) => cluster.remove()));
  phase('the clusters are spread', async () => {
    await forAll(phases['it is created']);
    for (const cluster of clusters)
      if (!cluster.lifecycle.isEachAlone) applications.set(cluster, startApplication(cluster));
    await forAll(writesAgain);
    await allIsHealthy();
  });
  for (const fault of FAULTS.split(','))
    phase(fault, faults[fault] ?? assert.fail(`there is no fault ${fault}`));
});
