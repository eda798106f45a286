import assert from 'node:assert/strict';
import { test } from 'node:test';
import { boundaryFindings } from './boundary.ts';

const count = (limits: Record<string, number>, ...targets: string[]): number => {
  const text = targets.map((target) => `import type { A } from '${target}';`).join('\n');
  return boundaryFindings([{ path: 'libs/engines/any/rules.ts', text }], limits).length;
};

test('an engine imports only its folder, the SDK and packages', () => {
  assert.equal(count({}, './facts.ts', '../../sdk/plan.ts', '../../sdk/engine.ts', 'zod'), 0);
  assert.equal(count({}, '../../members/index.ts', '../other/rules.ts', '../../sdk/unstable/plan.ts'), 3);
});

test('an engine with a limit may keep its deep imports, but not add one', () => {
  assert.equal(count({ any: 1 }, '../../members/world.ts', '../../sdk/plan.ts'), 0);
  assert.equal(count({ any: 1 }, '../../members/world.ts', '../../reconciler/contract.ts'), 1);
});
