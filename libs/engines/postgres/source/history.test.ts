import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { LogBlock } from '../../../reconciler/backup.ts';
import { heldWal, startOf } from './held-wal.ts';
import { courseOf, formatPosition, type History, parsePosition, type Sides } from './history.ts';

const at = (position: string, history = ''): History => ({
  ...(parsePosition(position) ?? assert.fail(position)),
  history,
});

const failover = '1\t0/5000000\tno recovery target specified\n';

const courseFor = (
  own: History,
  source: History,
  more: Partial<Omit<Sides, 'source'> & Sides['source']> = {},
): string =>
  courseOf({
    ...{ own, demotedAt: undefined, mayDiscard: false, ...more },
    source: { ...source, isInRecovery: false, oldestSegment: '000000000000000000000003', ...more },
  });

test('a position is a timeline and an LSN', () => {
  assert.equal(formatPosition(at('12:1F/5000060')), '12:1F/5000060');
  for (const text of ['', '0/5000060', "1:0/1'"]) assert.equal(parsePosition(text), undefined);
});

test('a standby that is behind streams, unless its WAL is gone', () => {
  assert.equal(courseFor(at('1:0/4000000'), at('2:0/6000000', failover)), 'stream');
  assert.equal(courseFor(at('1:0/2000000'), at('2:0/6000000', failover)), 'copy');
});

test('what a failover of the source dropped is rewound, and what a restore dropped is kept', () => {
  assert.equal(courseFor(at('1:0/5000100'), at('2:0/6000000', failover)), 'rewind');
  assert.equal(
    courseFor(at('1:0/5000100'), at('2:0/6000000', '1\t0/5000000\tbefore 2026-01-01\n')),
    'diverged',
  );
  assert.equal(courseFor(at('1:0/5000100'), at('1:0/4000000')), 'diverged');
});

test("a demoted side's own writes are discarded only with consent", () => {
  const [own, source] = [at('1:0/5000100'), at('34:0/6000000', failover)];
  assert.equal(courseFor(own, source, { demotedAt: own }), 'diverged');
  assert.equal(courseFor(own, source, { demotedAt: own, mayDiscard: true }), 'rewind');
  const failedOver = at('2:0/5000100', failover);
  assert.equal(courseFor(failedOver, source, { demotedAt: failedOver }), 'diverged');
});

test('in a switchover, the demoted side waits for the other, which may be behind', () => {
  const own = at('1:0/5000100');
  assert.equal(
    courseFor(own, at('1:0/5000000'), { demotedAt: own, mayDiscard: true, isInRecovery: true }),
    'stream',
  );
});

const block = (offset: number, untilMs: number): LogBlock => ({
  ...{ file: '000000010000000000000004', offset, untilMs },
  data: Buffer.alloc(100),
});

test('archived WAL is held until a later marker, or until the source seems lost', () => {
  const held = heldWal();
  assert.deepEqual([held.add(block(0, 10), 0), held.add(block(100, 10), 0)], [[], []]);
  assert.equal(held.add(block(200, 20), 0).length, 3);
  assert.deepEqual([held.add(block(300, 20), 0), held.overdue(1000)], [[], []]);
  assert.deepEqual(held.overdue(60_000), [block(300, 20)]);
});

test('held WAL ends where the source left its timeline', () => {
  const held = heldWal();
  for (const offset of [0, 100, 200]) held.add(block(offset, 10), 0);
  const history = { file: '00000002.history', offset: 0, data: Buffer.from('1\t0/4000078\tfailover\n') };
  assert.deepEqual(
    held.add(history, 0).map(({ data }) => data.length),
    [100, 20, history.data.length],
  );
});

test('a file of the archive that is no WAL segment is refused', () => {
  assert.throws(() => startOf({ ...block(0, 0), file: 'x; true' }), /no WAL segment/);
});
