import { createHash } from 'node:crypto';
import { describe, test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { controllerOf, resourceTypes } from '../../kube/object.ts';
import { madeWithAnnotation, type PvcSpec } from '../objects/made-with.ts';
import { imageAnnotation } from '../provision/pod.ts';
import { key } from './faults.ts';
import { type AnyRunner, HistoryRunner, replaced } from './history-runner.ts';
import { finish, heal, rest } from './invariants.ts';
import { addNodes } from './node-loss.ts';
import { memberPods, operationsOf, revertAll, stopped } from './operations.ts';
import { planned } from './planned.ts';
import { type HistoryOptions, runsFactor, type Scenario } from './random-histories.ts';

/** Each edit and operation is begun on a healthy cluster. In the middle of it, the leader is lost, or it is reverted. */
export function testInterruptions<Spec, Actions extends Scenario<Spec>>(
  options: HistoryOptions<Spec, Actions>,
  spec: Spec,
): void {
  // `AFTER=1,2,3` tries other moments.
  const moments = (process.env['AFTER'] ?? '3').split(',').map(Number);
  async function begun(what: string, reconciles: number): Promise<{ runner: AnyRunner; before: string[] }> {
    const runner = new HistoryRunner(options, spec);
    addNodes(runner.scenario.node, false);
    if (!(await rest(runner))) runner.fail('it does not start');
    const before = shapeOf(runner);
    const isEdit = (each: number): boolean => !isDeepStrictEqual(options.edits[what]?.(spec, each), spec);
    await runner.tell({ what, pick: [4, 5, 6].find(isEdit) ?? 0, ticks: 1 });
    await runner.live(reconciles);
    return { runner, before };
  }
  describe('the network splits, and the cluster heals afterwards:', () => {
    for (const what of ['memberCutOff', 'networkPartitioned'])
      for (const pick of [1, 2, 3])
        test(`${what} ${pick}`, async () => {
          const { runner } = await begun('tick', 0);
          await runner.tell({ what, pick, ticks: 1 });
          await runner.live(40);
          if (what === 'memberCutOff' && runner.scenario.commits?.(() => true) === false)
            runner.fail('the majority commits no write');
          await finish(runner);
        });

    test('no write commits while all members are isolated', async () => {
      const { runner } = await begun('tick', 0);
      for (const process of runner.scenario.node.running()) process.isCutOff = true;
      await runner.live(6);
      if (runner.scenario.commits?.(() => true)) runner.fail('an isolated member commits a write');
      await finish(runner);
    });
  });

  describe('in the middle of', () => {
    for (const what of [...Object.keys(options.edits), replaced, ...operationsOf(options)])
      for (const reconciles of moments) {
        const ways = waysFor(`${options.file} ${what}`);
        if (ways.includes('lost'))
          test(`${what}: the leader is lost after ${reconciles} reconciles, and the cluster heals`, async () => {
            const { runner } = await begun(what, reconciles);
            await loseLeader(runner);
            if (what !== stopped && !(await heal(runner))) runner.fail('it does not heal');
            await finish(runner);
          });
        if (ways.includes('reverted'))
          test(`${what}: it is reverted after ${reconciles} reconciles, and the members are as before`, async () => {
            const { runner, before } = await begun(what, reconciles);
            runner.spec = spec;
            await runner.write();
            await revertAll(runner);
            // Not every upgrade can be undone.
            if (!(await rest(runner)) && (await runner.pass()).reason === 'VersionRefused') return;
            if (!runner.isIdle || !(await runner.end())) runner.fail('it does not become healthy');
            const after = shapeOf(runner);
            if (!isDeepStrictEqual(after, before)) runner.fail(`it had ${before}, and has ${after}`);
          });
      }
  });
}

type Way = 'lost' | 'reverted';

/** A sample interrupts each operation in one way. That way differs between the engines, which share most of the code. */
function waysFor(operationOfEngine: string): Way[] {
  if (runsFactor() >= 1) return ['lost', 'reverted'];
  return [createHash('sha256').update(operationOfEngine).digest().readUInt8() % 2 ? 'lost' : 'reverted'];
}

const shapeOf = (runner: AnyRunner): string[] => [
  ...memberPods(runner)
    .map(
      ({ metadata: { annotations = {} } }) =>
        `${annotations[imageAnnotation]} ${annotations[madeWithAnnotation]}`,
    )
    .sort(),
  ...new Set(
    runner.scenario.node.kube
      .kept(resourceTypes.claim)
      .filter(controllerOf)
      .map(({ spec }) => `class ${(spec as PvcSpec).storageClassName}`),
  ),
];

/** Any member that runs, if none leads. */
async function loseLeader(runner: AnyRunner): Promise<void> {
  const { engine, node } = runner.scenario;
  const roles = engine.roles?.((await planned(runner)).given.facts) ?? {};
  const names = node.running().map(({ name }) => name);
  const name = names.find((each) => /^(primary|leader)$/i.test(roles[each] ?? '')) ?? names[0] ?? '';
  const { uid = '' } = memberPods(runner).find(({ metadata }) => metadata.name === name)?.metadata ?? {};
  runner.trace.push(`* ${name} is lost`);
  runner.isUndisturbed = false;
  runner.events += 1;
  node.kill(name);
  await node.kube.delete(resourceTypes.pod, key.namespace, name, { uid });
}
