import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { amountsOf, type UsageSample } from '../../../libs/members/usage/sample.ts';
import { account, hourMs } from './account.ts';
import { cellsOf, gapLine } from './lines.ts';

const key = 'app/shop/a';
const sampleAt = (hours: number, cpuAsked: number, more: object = {}): UsageSample => ({
  ...{ atMs: hours * hourMs, everyMs: hourMs / 2, ...more },
  clusters: { [key]: amountsOf({ cpuAsked, cpuUsed: 'unmeasured' in more ? 0 : 1, storage: 2 ** 30 }) },
});
const wanted = { fromMs: 0, toMs: 5 * hourMs, isHourly: true, nameOf: (name: string) => name };

test('a sample counts until the next, and where that is missing, what still exists counts since it was made', async () => {
  const samples = [
    sampleAt(-0.25, 2),
    sampleAt(0.5, 4),
    sampleAt(1, 4),
    sampleAt(4, 8, { unmeasured: 'none' }),
  ];
  const holdings = [{ key, sinceMs: 3.5 * hourMs, amounts: amountsOf({ cpuAsked: 8 }) }];
  const found = await account(samples, holdings, wanted);
  assert.deepEqual(
    cellsOf(found, 'cluster', 1)
      .map((cells) => cells.join())
      .slice(1),
    [
      '1970-01-01T00:00:00Z,app/shop/a,3.0,1.0,0.0,0.0,1.0,0.0,0.0',
      '1970-01-01T01:00:00Z,app/shop/a,2.0,0.5,0.0,0.0,0.5,0.0,0.5',
      '1970-01-01T03:00:00Z,app/shop/a,4.0,,0.0,,0.0,0.0,1.0',
      '1970-01-01T04:00:00Z,app/shop/a,8.0,,0.0,,1.0,0.0,1.0',
    ],
  );
  assert.match(
    found.gaps.map(gapLine).join('\n'),
    /^Gap from .*01:30:00Z to .*04:00:00Z: no samples.*\nGap from .*04:00:00Z to .*05:00:00Z: .* \(none\)\.$/,
  );
});

test('no moment counts twice or not at all, whenever samples were taken', () =>
  fc.assert(
    fc.asyncProperty(
      fc.array(fc.integer({ min: -120, max: 400 })),
      fc.boolean(),
      async (minutes, isHourly) => {
        const samples = minutes.map((minute) => ({ ...sampleAt(0, 1), atMs: minute * 60_000 }));
        const holdings = [{ key, sinceMs: -1, amounts: amountsOf({ cpuAsked: 1 }) }];
        const { rows } = await account(samples, holdings, { ...wanted, isHourly });
        const coreHours = rows.map(({ amountHours }) => amountHours[0]?.toFixed(6));
        assert.deepEqual(coreHours, isHourly ? Array(5).fill('1.000000') : ['5.000000']);
      },
    ),
  ));
