import assert from 'node:assert/strict';
import { test } from 'node:test';
import { cycleFindings } from './cycles.ts';

test('a run-time import cycle is found, and one through types is not', () => {
  const findingsWith = (clause: string): string[] =>
    cycleFindings([
      { path: 'libs/members/a.ts', text: "import { b } from './b.ts';" },
      { path: 'libs/members/b.ts', text: `import ${clause} from './a.ts';` },
    ]);
  assert.equal(findingsWith('{ a }').length, 1);
  assert.deepEqual(findingsWith('type { A }'), []);
});
