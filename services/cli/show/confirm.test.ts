import assert from 'node:assert/strict';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import { confirm } from './confirm.ts';

async function answered(input: string): Promise<boolean> {
  const [stdin, stdout] = [new PassThrough(), new PassThrough()];
  stdin.end(input);
  const isAgreed = await confirm('Apply?', stdin, stdout);
  assert.equal(String(stdout.read()), 'Apply? [y/N] ');
  return isAgreed;
}

test('only an explicit yes confirms', async () => {
  for (const yes of ['y\n', 'Yes\n', ' y \n']) assert.equal(await answered(yes), true, yes);
  for (const no of ['\n', '', 'n\n', 'yesterday\n', 'no\ny\n']) assert.equal(await answered(no), false, no);
});
