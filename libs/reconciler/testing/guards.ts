import assert from 'node:assert/strict';
import { describe, test } from 'node:test';
import type { ActContext, StepAction } from '../contract.ts';

/**
 * One test for each hazard: the action is taken in the scene as given, and withheld once the hazard is added.
 * test/mutation/guards.yaml names these tests by their titles.
 */
export function withheld<Scene>(
  action: string,
  given: () => Scene | Promise<Scene>,
  isTaken: (scene: Scene) => unknown,
  hazards: Record<string, (scene: Scene) => unknown>,
): void {
  describe(`${action} is withheld if`, () => {
    for (const [title, addTo] of Object.entries(hazards))
      test(title, async () => {
        assert.ok(await isTaken(await given()), 'it is not taken without the hazard either');
        const scene = await given();
        await addTo(scene);
        assert.ok(!(await isTaken(scene)), 'it is taken in spite of the hazard');
      });
  });
}

export const set = (target: object | undefined, fields: object): object =>
  Object.assign(target ?? assert.fail('the scene has no such part'), fields);

/** By address and method: what a server resolves with, or rejects with. Any other method resolves with `true`. */
export type Servers = Record<string, Record<string, unknown>>;

/** Whether this step reports `done` on such servers. */
export const isDone =
  (stepsOf: (connect: never, passwordsOf: () => undefined) => object, step: string, args: object) =>
  async (servers: Servers): Promise<boolean> => {
    const connect = (address: string) =>
      new Proxy(servers[address] ?? {}, {
        get: (answers, method: string) => async () => {
          if (answers[method] instanceof Error) throw answers[method];
          return method in answers ? answers[method] : true;
        },
      });
    const steps = stepsOf(connect as never, () => undefined) as Record<string, StepAction<object>>;
    const context = { key: {}, kube: connect('kube'), signal: new AbortController().signal };
    return (await steps[step]?.(args, context as unknown as ActContext))?.outcome === 'done';
  };
