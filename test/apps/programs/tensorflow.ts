import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { until } from '../../support/wait.ts';
import type { App } from '../app.ts';

interface Progress {
  workers: number;
  resumedAt: number;
  step: number;
  weight?: number;
}

/** A record is a point of the training. The job has it as long as it has not begun again from before that point. */
export const app: App = {
  packages: {
    // TensorFlow has no build for Python 3.15 yet, which is why `.python-version` names an older one.
    conda: [`python=${readFileSync('.python-version', 'utf8').trim()}`, 'pip'],
    build: [
      'conda/bin/python',
      '-m',
      'pip',
      'install',
      '--no-compile',
      'tensorflow-cpu==2.22.1',
      // TensorFlow 2.22 cannot be imported with NumPy 2.6.
      'numpy==2.5.5',
    ],
  },
  inImage: { '/usr/local': 'conda/' },
  async start(place) {
    const progressOf = async (index: number): Promise<Progress> =>
      JSON.parse(await place.get(`http://train-${index}.train.tensorflow.svc:8080/`));
    const steps = new Map<string, number>();
    return async (record) => {
      const due = Math.max(0, ...steps.values()) + 50;
      async function whenTrained(): Promise<Progress | undefined> {
        const both = await Promise.all([0, 1].map(progressOf)).catch(() => undefined);
        return both?.every(({ step }) => step >= due) ? both[0] : undefined;
      }
      const {
        workers,
        resumedAt,
        step,
        weight = 0,
      } = await until('both workers train', whenTrained, 400_000);
      assert.equal(workers, 2);
      assert.ok(Math.abs(weight - 3) < 0.1, `the model has not converged: its weight is ${weight}`);
      // The newest step may not have been saved.
      const kept = [...steps].filter(([, at]) => resumedAt >= at - 1).map(([name]) => name);
      steps.set(record, step);
      return [...kept, record];
    };
  },
};
