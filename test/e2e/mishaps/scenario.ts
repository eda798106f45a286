import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, describe } from 'node:test';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { allLifecycles, chosenLifecycles, inGate } from '../lifecycles/all.ts';
import { phases, sequentialPhases } from '../lifecycles/lifecycle.ts';
import { addressesOf, type RunningCluster, runningCluster } from '../lifecycles/running-cluster.ts';
import { conditionOf, openStage } from '../stage.ts';

export const chosen = chosenLifecycles().map(([name]) => name);
export const seen = await openStage();
export const { stage, watched } = seen;
/** Only a real Kubernetes has volumes that fill up, and pulls images. */
export const isReal = stage.bench.kubernetes === 'real';

/** With `UPGRADE=yes`, clusters start on the older version, and only their awkward data is tested: see `survivesUpgrade`. */
export const isUpgrade = process.env['UPGRADE'] === 'yes';

export const ipOf = (pod: KubeObject) => addressesOf([pod], 0)[0]?.slice(0, -2) ?? '';
export const shell = (pod: string, script: string, ...args: string[]) =>
  stage.kubectl('exec', pod, '--', 'sh', '-c', script, 'sh', ...args);
export const says = ({ until, resource }: RunningCluster, type: string, pattern: RegExp) =>
  until(`${type} says ${pattern}`, () => {
    const { reason, message } = conditionOf(resource(), type) ?? {};
    return pattern.test(`${reason}: ${message}`);
  });
export const awkward = (file: string) => readFileSync(`test/e2e/mishaps/${file}`, 'utf8');

/** Runs phases in order on one cluster. */
export function scenario(
  name: string,
  change: object,
  tell: (cluster: RunningCluster, phase: ReturnType<typeof sequentialPhases>) => void,
  open = runningCluster,
) {
  describe(name, { concurrency: 1, skip: !chosen.includes(name) && 'not in LIFE' }, () => {
    const older = allLifecycles[name] ?? assert.fail(name);
    const cluster = open(
      seen,
      name,
      mergePatch(isUpgrade ? older : inGate(older), change) as RunningCluster['lifecycle'],
    );
    const phase = sequentialPhases();
    after(cluster.remove);
    phase('it is created', () => phases['it is created'](cluster));
    tell(cluster, (what, run) => {
      if (!isUpgrade) phase(what, run);
      else if (what.startsWith('awkward')) phase('awkward data survives an upgrade and a re-clone', run);
    });
    phase('no acknowledged write is lost', cluster.finish);
  });
}
