import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, describe } from 'node:test';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { allLives, chosenLives, inGate } from '../lives/all.ts';
import { chapters, storyteller } from '../lives/life.ts';
import { addressesOf, type Living, living } from '../lives/living.ts';
import { conditionOf, openStage } from '../stage.ts';

export const chosen = chosenLives().map(([name]) => name);
export const seen = await openStage();
export const { stage, watched } = seen;
/** Only a real Kubernetes has volumes that fill up, and pulls images. */
export const isReal = stage.bench.kubernetes === 'real';

export const ipOf = (pod: KubeObject) => addressesOf([pod], 0)[0]?.slice(0, -2) ?? '';
export const shell = (pod: string, script: string, ...args: string[]) =>
  stage.kubectl('exec', pod, '--', 'sh', '-c', script, 'sh', ...args);
export const says = ({ until, resource }: Living, type: string, pattern: RegExp) =>
  until(`${type} says ${pattern}`, () => {
    const { reason, message } = conditionOf(resource(), type) ?? {};
    return pattern.test(`${reason}: ${message}`);
  });
export const awkward = (file: string) => readFileSync(`test/e2e/mishaps/${file}`, 'utf8');

/** Runs phases in order on one cluster. */
export function story(
  name: string,
  change: object,
  tell: (cluster: Living, phase: ReturnType<typeof storyteller>) => void,
  open = living,
) {
  describe(name, { concurrency: 1, skip: !chosen.includes(name) && 'not in LIFE' }, () => {
    const cluster = open(
      seen,
      name,
      mergePatch(inGate(allLives[name] ?? assert.fail(name)), change) as Living['life'],
    );
    const phase = storyteller();
    after(cluster.remove);
    phase('it is created', () => chapters['it is created'](cluster));
    tell(cluster, phase);
    phase('no acknowledged write is lost', cluster.finish);
  });
}
