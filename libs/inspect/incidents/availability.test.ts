import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { podReplaced } from '../../../test/support/recorded.ts';
import type { RecordingEntry } from '../../reconciler/recording.ts';
import { type Availability, availabilityIn, uptimeOf } from './availability.ts';
import { incidentsOf } from './derive.ts';

const key = 'etcd/shop/db';
const minuteMs = 60_000;
const startMs = Date.parse('2027-01-05T00:00:00Z');
const at = (minutes: number): number => startMs + minutes * minuteMs;

const real = podReplaced('shop', 'db', startMs);
const healthy =
  real.flatMap((entry) => ('decision' in entry ? [entry.decision] : [])).at(-1) ?? assert.fail();

type State = 'serving' | 'down' | 'stopped' | 'deleted';

/** A record of this state at each of these minutes. */
function recordsOf(states: Record<number, State>): RecordingEntry[] {
  return Object.entries(states).map(([minute, state]) => {
    const decision = structuredClone(healthy);
    const nowMs = at(Number(minute));
    Object.assign(decision, { id: minute, wokenBy: [], time: new Date(nowMs).toISOString(), nowMs });
    const available = decision.plan?.status?.conditions.find(({ type }) => type === 'Available');
    if (state !== 'serving') Object.assign(available ?? assert.fail(), { status: 'False' });
    if (state === 'stopped') Object.assign(decision.spec as object, { stopped: true });
    if (state === 'deleted') delete decision.resource;
    return { decision };
  });
}

const inMinutes = ({ countedMs, leastDownMs, mostDownMs }: Availability): number[] =>
  [countedMs, leastDownMs, mostDownMs].map((durationMs) => Math.round(durationMs / minuteMs));

/** The counted time, and the least and the most downtime, in minutes. */
const summed = (states: Record<number, State>, now: number, from = -600, to = now): number[] =>
  inMinutes(availabilityIn(uptimeOf(key, recordsOf(states), at(now)), { fromMs: at(from), toMs: at(to) }));

test("a real incident counts with its report's bounds, and the bootstrap does not count", () => {
  const { from = '', incidents } = incidentsOf(key, real);
  const { atLeastSeconds = 0, atMostSeconds = 0 } = incidents[0]?.pause ?? {};
  const found = availabilityIn(uptimeOf(key, real, at(10)), { fromMs: 0, toMs: at(10) });
  assert.ok(Math.abs(found.countedMs - (at(10) - Date.parse(from))) < 1000);
  assert.equal(found.leastDownMs, atLeastSeconds * 1000);
  assert.ok(found.mostDownMs > 0 && Math.abs(found.mostDownMs - atMostSeconds * 1000) <= 100);
});

test('an idle cluster counts up to now, and a time without records does not count', () => {
  assert.deepEqual(summed({ 0: 'serving', 120: 'serving' }, 240), [240, 0, 0]);
  assert.deepEqual(summed({ 0: 'serving', 60: 'serving' }, 300), [60, 0, 0]);
  assert.deepEqual(summed({ 0: 'serving', 60: 'serving', 300: 'serving' }, 310), [70, 0, 0]);
  assert.deepEqual(summed({ 0: 'serving', 30: 'deleted' }, 60), [30, 0, 0]);
  assert.deepEqual(summed({}, 60), [0, 0, 0]);
});

const outage = { 0: 'serving', 48: 'serving', 50: 'down', 80: 'down', 83: 'serving' } as const;

test('an outage is divided between the periods that it touches', () => {
  assert.deepEqual(summed(outage, 120), [120, 30, 35]);
  assert.deepEqual(summed(outage, 120, 0, 40), [40, 0, 0]);
  assert.deepEqual(summed(outage, 120, 0, 60), [60, 7, 12]);
  assert.deepEqual(summed(outage, 120, 60, 120), [60, 20, 23]);
});

test('an open outage counts up to the end of the history', () => {
  assert.deepEqual(summed({ 0: 'serving', 9: 'serving', 10: 'down', 30: 'down' }, 60), [60, 20, 51]);
});

test('an outage that began before the first record counts from that record', () => {
  assert.deepEqual(summed({ 0: 'down', 10: 'down', 12: 'serving' }, 60), [60, 10, 12]);
});

test('the time in which a user had stopped the cluster is no outage', () => {
  assert.deepEqual(summed({ 0: 'serving', 10: 'stopped', 70: 'stopped' }, 100), [10, 0, 0]);
  assert.deepEqual(summed({ 0: 'serving', 10: 'stopped', 70: 'stopped', 80: 'serving' }, 100), [30, 0, 0]);
  // Also in the middle of an outage.
  assert.deepEqual(summed({ 0: 'serving', 1: 'down', 10: 'stopped', 70: 'stopped' }, 70), [10, 9, 10]);
});

test('a cluster that does not come back after a stop is down', () => {
  const [counted, least = 0, most] = summed({ 0: 'serving', 10: 'stopped', 20: 'down', 50: 'down' }, 50);
  assert.deepEqual([counted, least, most], [40, 30, 30]);
});

test('the bounds of every period hold the time in which the cluster was down', async () => {
  const minute = fc.integer({ min: 0, max: 60 });
  await fc.assert(
    fc.property(fc.array(fc.boolean(), { minLength: 12, maxLength: 12 }), minute, minute, (downs, a, b) => {
      const [from, to] = [Math.min(a, b), Math.max(a, b)];
      // Each state lasts for five minutes, and is seen in each of them.
      const isDown = (each: number): boolean => downs[Math.floor(each / 5)] === true;
      const minutes = Array.from({ length: 60 }, (_, each) => each);
      const states = Object.fromEntries(
        minutes.map((each): [number, State] => [each, isDown(each) ? 'down' : 'serving']),
      );
      const downMinutes = minutes.slice(from, to).filter(isDown).length;
      const [counted, least = 0, most = 0] = summed(states, 60, from, to);
      assert.equal(counted, to - from);
      assert.ok(least <= downMinutes && downMinutes <= most, `${least} ≤ ${downMinutes} ≤ ${most}`);
    }),
    { numRuns: 30 },
  );
});
