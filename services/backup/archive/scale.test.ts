import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { test } from 'node:test';
import { agedDestination } from '../../../test/support/aged-destination.ts';

test('PITR, the archiver and a standby list a small part of three million segments', async () => {
  const { store, operations } = await agedDestination(3_000_000, 1000);
  for (const [name, requests, names] of [
    ['archiver start', 70, 3000],
    ['standby start', 200, 40_000],
    ['PITR', 1500, 50_000],
  ] as const) {
    Object.assign(store.counted, { requests: 0, names: 0 });
    await operations[name]();
    assert.ok(
      store.counted.requests <= requests && store.counted.names <= names,
      `${name}: ${JSON.stringify(store.counted)}`,
    );
  }
});

for (const isUnordered of [undefined, true] as const)
  test(`ten times the backups and segments cost at most about ten times as much, in ${isUnordered ? 'a folder' : 'a bucket'}`, async () => {
    async function costOf(times: number) {
      const { store, operations } = await agedDestination(2500 * times, 20 * times, isUnordered);
      for (const operation of Object.values(operations)) await operation();
      return store.counted;
    }
    const [usual, large] = [await costOf(1), await costOf(10)];
    assert.ok(
      large.requests < 11 * usual.requests && large.names < 11 * usual.names,
      JSON.stringify([usual, large]),
    );
  });

test('no operation needs a heap that would hold the names of the archive', () => {
  const script = `
    const { agedDestination } = await import('${import.meta.resolve('../../../test/support/aged-destination.ts')}');
    for (const operation of Object.values((await agedDestination(400_000, 1000)).operations)) await operation();`;
  execFileSync(process.execPath, ['--max-old-space-size=64', '--input-type=module', '--eval', script]);
});
