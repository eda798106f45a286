import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { amountsOf, type UsageSample } from '../../../libs/usage/sample.ts';
import { account, hourMs } from './account.ts';
import { cellsOf, gapLine } from './lines.ts';

const key = 'app/shop/a';
const sampleAt = (hours: number, cpuAsked: number, lacks: UsageSample['lacks'] = {}): UsageSample => ({
  atMs: hours * hourMs,
  everyMs: hourMs / 2,
  lacks,
  clusters: {
    [key]: amountsOf({ cpuAsked, cpuUsed: lacks.pods ? 0 : 1, storageAsked: 2 ** 31, storageUsed: 2 ** 30 }),
  },
});
const wanted = { fromMs: 0, toMs: 5 * hourMs, isHourly: true, nameOf: (name: string) => name };

test('a sample counts until the next, and gaps are estimated from existing objects', async () => {
  const samples = [
    sampleAt(-0.25, 2),
    sampleAt(0.5, 4),
    sampleAt(1, 4),
    sampleAt(4, 8, { pods: { why: 'none' } }),
  ];
  const holdings = [{ key, sinceMs: 3.5 * hourMs, amounts: amountsOf({ cpuAsked: 8 }) }];
  const found = await account(samples, holdings, wanted);
  assert.deepEqual(
    cellsOf(found, 'cluster', 1)
      .map((cells) => cells.slice(0, 12).join())
      .slice(1),
    [
      '1970-01-01T00:00:00Z,app/shop/a,3.0,1.0,0.0,0.0,2.0,1.0,0.0,0.0,0.0,0.0',
      '1970-01-01T01:00:00Z,app/shop/a,2.0,0.5,0.0,0.0,1.0,0.5,0.0,0.5,0.5,0.5',
      '1970-01-01T03:00:00Z,app/shop/a,4.0,,0.0,,0.0,,0.0,1.0,1.0,1.0',
      '1970-01-01T04:00:00Z,app/shop/a,8.0,,0.0,,2.0,1.0,0.0,0.0,1.0,0.0',
    ],
  );
  assert.match(
    found.gaps.map(gapLine).join('\n'),
    /^Gap from .*01:30:00Z to .*04:00:00Z: no samples.*\nGap from .*04:00:00Z to .*05:00:00Z: .* \(none\)\.$/,
  );
});

test("one cluster's gap does not affect the others, and a new cluster counts immediately", async () => {
  const [kept, young] = ['app/shop/kept', 'app/shop/young'];
  const sample = sampleAt(0, 1, { claims: { why: 'no pod', keys: [kept] } });
  sample.clusters[kept] = amountsOf({ storageAsked: 2 ** 30 });
  const holdings = [key, young].map((each) => ({
    key: each,
    sinceMs: hourMs / 2,
    amounts: amountsOf({ cpuAsked: 8 }),
  }));
  const found = await account([sample], holdings, { ...wanted, toMs: hourMs });
  assert.deepEqual(
    cellsOf(found, 'cluster', 0)
      .map((cells) => cells.slice(1, 12).join())
      .slice(1),
    ['app/shop/a,1,1,0,0,2,1,0,0,0,0', 'app/shop/kept,0,0,0,0,1,,0,0,0,1', 'app/shop/young,4,,0,,0,,0,0,1,1'],
  );
  assert.match(
    found.gaps.map(gapLine).join('\n'),
    /^.*memory usage was not measured for all of app\/shop\/young .*\n.*storage .* of app\/shop\/kept, app\/shop\/young \(no pod\)\.$/,
  );
});

test('availability follows the earlier columns, is rounded outwards, and is empty if unknown', async () => {
  const found = await account([sampleAt(0, 1), sampleAt(1, 1)], [], { ...wanted, toMs: 2 * hourMs });
  const availability = { countedMs: hourMs, leastDownMs: 1050, mostDownMs: 7010 };
  const rows = found.rows.map((row, index) => (index === 0 ? { ...row, availability } : row));
  assert.deepEqual(
    cellsOf({ ...found, rows }, 'cluster', 2).map((cells) => cells.slice(12).join()),
    [
      'availability_min_percent,availability_max_percent,downtime_min_seconds,downtime_max_seconds,availability_hours',
      '99.8052,99.9709,1.0,7.1,1.00',
      ',,,,',
    ],
  );
});

test('no moment counts twice or not at all, whenever samples were taken', () =>
  fc.assert(
    fc.property(fc.array(fc.integer({ min: -120, max: 400 })), fc.boolean(), async (minutes, isHourly) => {
      const samples = minutes.map((minute) => ({ ...sampleAt(0, 1), atMs: minute * 60_000 }));
      const holdings = [{ key, sinceMs: -1, amounts: amountsOf({ cpuAsked: 1 }) }];
      const { rows } = await account(samples, holdings, { ...wanted, isHourly });
      const coreHours = rows.map(({ amountHours }) => amountHours[0]?.toFixed(6));
      assert.deepEqual(coreHours, isHourly ? Array(5).fill('1.000000') : ['5.000000']);
    }),
  ));
