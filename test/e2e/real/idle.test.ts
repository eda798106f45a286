import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { chosenLifecycles, inGate } from '../lifecycles/all.ts';
import { shareCpuEvenly } from '../lifecycles/cpu-share.ts';
import { phases } from '../lifecycles/lifecycle.ts';
import { type RunningCluster, watchedCluster } from '../lifecycles/running-cluster.ts';
import { nodeOf } from '../look.ts';
import { openStage } from '../stage.ts';

/** `npm run bench -- idle`: the CPU of members without clients, as the kubelets count it. That includes their probes. */

const seen = await openStage();
const { stage } = seen;
await shareCpuEvenly(stage);

/** A JVM compiles for a while after its start. */
const warmUpMs = 30_000;
const measureMs = 60_000;

interface Summary {
  pods: { podRef: { uid: string }; cpu: { time: string; usageCoreNanoSeconds: number } }[];
}

async function cpuOf({ pods }: RunningCluster): Promise<{ usedMs: number; atMs: number }[]> {
  return Promise.all(
    pods().map(async (pod) => {
      const path = `/api/v1/nodes/${nodeOf(pod)}/proxy/stats/summary?only_cpu_and_memory=true`;
      const summary: Summary = JSON.parse(await stage.kubectl('get', '--raw', path));
      const { cpu } = summary.pods.find(({ podRef }) => podRef.uid === pod.metadata.uid) ?? assert.fail(path);
      return { usedMs: cpu.usageCoreNanoSeconds / 1e6, atMs: Date.parse(cpu.time) };
    }),
  );
}

test('idle members', { timeout: 1_800_000 }, async (context) => {
  const clusters = chosenLifecycles().map(([name, lifecycle]) =>
    watchedCluster(seen, name, inGate(lifecycle)),
  );
  context.after(() => Promise.all(clusters.map(({ remove }) => remove())));
  await Promise.all(clusters.map(phases['it is created']));
  await sleep(warmUpMs);
  const before = await Promise.all(clusters.map(cpuOf));
  await sleep(measureMs);
  for (const [index, cluster] of clusters.entries()) {
    const rates = (await cpuOf(cluster)).map(({ usedMs, atMs }, member) => {
      const first = before[index]?.[member] ?? assert.fail(`${cluster.name} has a new member`);
      return (1000 * (usedMs - first.usedMs)) / (atMs - first.atMs);
    });
    const mean = rates.reduce((sum, rate) => sum + rate) / rates.length;
    console.log(
      `idle ${cluster.name}: ${mean.toFixed(1)} ms of CPU a second for each of ${rates.length} members (${rates.map((rate) => rate.toFixed(1)).join(', ')})`,
    );
  }
});
