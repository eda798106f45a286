import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { realBenchOf } from '../../e2e/bench/bench.ts';
import { serverOf } from '../checks/objects.ts';
import { judgeRecords, judgeStarts, type Recorded } from '../checks/workers.ts';
import type { Run } from '../run/run.ts';
import type { Operation } from './operation.ts';

/** Workers come, go and die. That is no fault of the cluster, so it excuses nothing. */

const workerCounts = [4, 1, 3, 2];
const everyMs = 12_000;

/** Histories that run side by side share the workers, and so their turns. */
const shared = { turn: 0, nextMs: 0 };

const kubectl = ({ cluster: { place } }: Run, ...args: string[]): Promise<string> =>
  place.kubectl.run(...args, '--namespace', realBenchOf(place).operatorNamespace);

async function podsOf(run: Run, component: string): Promise<KubeObject[]> {
  const selector = `--selector=app.kubernetes.io/component=${component}`;
  const { items } = JSON.parse(await kubectl(run, 'get', 'pods', selector, '--output=json'));
  return (items as KubeObject[]).filter(
    (pod) => !pod.metadata.deletionTimestamp && Object(pod['status']).podIP,
  );
}

/** Kills the oldest worker, which has most of the polls, or scales them. Returns false in the size `small`, after killing the operator. */
async function disturb(run: Run): Promise<boolean> {
  const { timeline, cluster } = run;
  const turn = shared.turn++;
  const ageOf = ({ metadata }: KubeObject): string => metadata.creationTimestamp ?? '';
  const [operator] = await podsOf(run, 'operator');
  if (!operator && turn % 2 === 0) {
    const count = workerCounts[(turn / 2) % workerCounts.length];
    timeline.add('result', `${count} workers`);
    await kubectl(run, 'scale', 'deployment/quorate-worker', `--replicas=${count}`);
    return true;
  }
  const [victim] = operator
    ? [operator]
    : (await podsOf(run, 'worker')).sort((a, b) => ageOf(a).localeCompare(ageOf(b)));
  if (!victim) return true;
  timeline.add('result', `it kills ${victim.metadata.name}`);
  await run.attempt(cluster.place.node.signal([victim], 'SIGKILL'));
  // A new pod has no back-off.
  if (!operator)
    await kubectl(run, 'delete', 'pod', victim.metadata.name, '--wait=false', '--ignore-not-found');
  return !operator;
}

interface Churn {
  sinceMs: number;
  /** By member: the containers that it has had. */
  starts: Map<string, Set<string>>;
  stop(): Promise<void>;
}

const churns = new WeakMap<Run, Churn>();

function startChurn(run: Run): Churn {
  const starts: Churn['starts'] = new Map();
  let isOver = false;
  async function churn(): Promise<void> {
    for (let goesOn = true; !isOver; await run.sleep(250)) {
      for (const pod of run.cluster.members) {
        const { containerID } = serverOf(pod) ?? {};
        if (containerID)
          starts.set(pod.metadata.name, new Set([...(starts.get(pod.metadata.name) ?? []), containerID]));
      }
      if (!goesOn || Date.now() < shared.nextMs) continue;
      shared.nextMs = Date.now() + everyMs;
      goesOn = await disturb(run);
    }
  }
  const churning = run.attempt(churn());
  async function stop(): Promise<void> {
    isOver = true;
    await churning;
  }
  run.cleanup.defer(stop);
  return { sinceMs: Date.now(), starts, stop };
}

async function recordsSince(run: Run, sinceMs: number): Promise<Recorded[]> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-records-'));
  try {
    const file = join(folder, 'recording.quorate');
    await run.command(
      `quorate events ${run.cluster.key} --since ${new Date(sinceMs).toISOString()} --export ${file}`,
    );
    const lines = gunzipSync(await readFile(file))
      .toString()
      .trim()
      .split('\n');
    return lines.flatMap((line) => JSON.parse(line).decision ?? []);
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

export const workers: Record<string, Operation> = {
  /** Until `check-workers`. The rounds in between may restart each member once. */
  'churn-workers': {
    reach: 'nodes',
    run: async (run) => churns.set(run, startChurn(run)),
  },
  'check-workers': {
    isCheck: true,
    async run(run) {
      const churn = churns.get(run);
      if (!churn) throw new Error('check-workers needs an earlier churn-workers');
      await churn.stop();
      const records = await recordsSince(run, churn.sinceMs);
      const names = new Set(records.map(({ worker }) => worker));
      run.timeline.add('result', `${names.size} workers have recorded ${records.length} reconciles`);
      run.applies('done-twice');
      run.report([...judgeRecords(records), ...judgeStarts(churn.starts)]);
    },
  },
};
