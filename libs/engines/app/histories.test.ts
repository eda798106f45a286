import { test } from 'node:test';
import * as fc from 'fast-check';
import { resourceTypes } from '../../kube/object.ts';
import { anyProgram } from '../../members/simulator/any-program.ts';
import { type Simulator, simulatedNode } from '../../members/simulator/node.ts';
import { runsAsAsked } from '../../members/testing/default-history.ts';
import { testInterruptions } from '../../members/testing/interruptions.ts';
import { endsAll } from '../../members/testing/operations.ts';
import { type HistoryOptions, runHistories } from '../../members/testing/random-histories.ts';
import { restoredFrom } from '../../members/testing/restored.ts';
import type { Engine, StepAction } from '../../reconciler/contract.ts';
import { pvcsInTheWay } from './backup/restore.ts';
import { engine } from './index.ts';
import { type AppSpec, appSpec } from './resource.ts';
import { appRules } from './rules.ts';

const scenarios: HistoryOptions<AppSpec> = {
  file: 'libs/engines/app/histories.test.ts',
  drawsOperations: true,
  mayBeginEmpty: true,
  hasSurprises: true,
  spec: fc
    .record({ members: fc.integer({ min: 0, max: 5 }), withStorage: fc.boolean(), isAsked: fc.boolean() })
    .map(({ members, withStorage, isAsked }) =>
      appSpec.parse({
        members,
        image: 'nginx:1',
        ...(withStorage && { storage: { size: '1Gi' } }),
        ...(isAsked && { role: ['role'], leave: ['leave'] }),
      }),
    ),
  edits: {
    membersChanged: (spec, pick) => ({ ...spec, members: pick % 6 }),
    imageChanged: (spec, pick) => ({ ...spec, image: `nginx:${pick % 3}` }),
    podChanged: (spec, pick) => ({ ...spec, pod: { labels: { team: String(pick % 3) } } }),
    storageGrown: (spec, pick) => ({
      ...spec,
      ...(spec.storage && { storage: { ...spec.storage, size: `${1 + (pick % 3)}Gi` } }),
    }),
  },
  begin(spec) {
    const violations: string[] = [];
    /** When spec.leave last succeeded in each member. */
    const freeMs = new Map<string, number>();
    const simulator: Simulator = {
      ...anyProgram(),
      exec({ name, disk }, [question]) {
        if (question === 'role') return { exitCode: 0, output: name.endsWith('-0') ? 'primary' : 'replica' };
        const times = Number(disk['times'] ?? 0) + 1;
        disk['times'] = times;
        if (times % 3 > 0) return { exitCode: 1, output: 'still copying' };
        freeMs.set(name, node.nowMs());
        return { exitCode: 0, output: '' };
      },
    };
    const node = simulatedNode('app', simulator);
    const isEvicted = (name: string) =>
      node.kube
        .kept(resourceTypes.pod)
        .some(
          ({ metadata, status }) =>
            metadata.name === name && (status as { phase: string }).phase === 'Failed',
        );
    /** Wraps a step so that it may only stop a member in which spec.leave has just succeeded. */
    const guarded =
      (step: StepAction): StepAction =>
      (args: { name: string }, context) => {
        const { name } = args;
        const runs = node.running().some((process) => process.name === name) && !isEvicted(name);
        if (spec.leave && runs && !endsAll(context) && freeMs.get(name) !== node.nowMs())
          violations.push(`spec.leave was not run in ${name}`);
        return step(args, context);
      };
    const steps = { ...engine.steps };
    for (const name of ['deletePod', 'setImage']) if (steps[name]) steps[name] = guarded(steps[name]);
    return {
      engine: { ...engine.connectedTo(undefined, node.nowMs), steps } as Engine,
      node,
      spec,
      violations: () => violations,
      // An App that is blocked from starting also has no members, so it looks like one scaled to zero.
      isAtGoal: (wanted, { reason }) => reason !== pvcsInTheWay.reason && runsAsAsked(appRules, node)(wanted),
    };
  },
};

test('under random faults, members converge one at a time, and none stops unless spec.leave allows it', () =>
  runHistories(scenarios, 60));

test('the same holds for an App that is restored from a backup and takes its own backups', () => {
  const { storageGrown: _, ...edits } = scenarios.edits;
  const backup = { to: { claim: { name: 'backups' } } };
  const more = { storage: { size: '1Gi' }, save: ['save'], load: ['load'], backup };
  const spec = scenarios.spec.map((given) => appSpec.parse({ ...given, ...more }));
  const begin = (given: AppSpec) => ({ ...scenarios.begin(given), annotations: restoredFrom });
  return runHistories({ ...scenarios, spec, edits, begin }, 30);
});

testInterruptions(scenarios, appSpec.parse({ members: 3, image: 'nginx:2', storage: { size: '1Gi' } }));
