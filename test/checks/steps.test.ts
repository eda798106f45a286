import assert from 'node:assert/strict';
import { test } from 'node:test';
import { stepFindings } from './steps.ts';

const count = (text: string): number => stepFindings([{ path: 'libs/engines/any/runbook.ts', text }]).length;

test('a step that is written as a literal is found', () => {
  for (const text of [
    "return { step: 'a', why, args };",
    'return { ...own, step: names[type], args };',
    'steps.push({\n  step,\n  why,\n  args: { ip },\n});',
    'steps.push({ step, why, args });',
  ])
    assert.equal(count(text), 1, text);
});

test('steps may be built and read', () => {
  for (const text of [
    "anyStep('a', { why, args });",
    "steps.some(({ step, args }) => step === 'a');",
    'for (const { step, args } of steps) run();',
    "function vote(world: World, step: 'a' | 'b') {}",
  ])
    assert.equal(count(text), 0, text);
});
