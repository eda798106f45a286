import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { idOf } from '../../../libs/inspect/records/entry.ts';
import { readRecording } from '../../../libs/inspect/records/file.ts';
import { createTimeline, inOrder } from '../../../libs/inspect/timeline/timeline.ts';
import { emptyPast, pastWith, timelineAt } from './past.ts';
import { why } from './why.ts';

const { entries } = await readRecording(
  join(import.meta.dirname, '../../../libs/inspect/timeline/testing/pod-replaced.quorate'),
);
const past = pastWith(emptyPast('etcd/default/db'), entries);

test('late and duplicate records give the same history', () => {
  const grown = [...entries, ...entries].reduce(
    (before, entry) => pastWith(before, [entry]),
    emptyPast(past.key),
  );
  assert.deepEqual(grown.records.map(idOf), past.records.map(idOf));
});

test('a single record is rendered as in the full timeline', () => {
  const tell = createTimeline();
  for (const [moment, reported] of inOrder(entries).flatMap(tell).entries()) {
    // The chain of causes shows a reconcile's triggers.
    assert.deepEqual({ ...timelineAt(past, moment), wokenBy: [] }, { ...reported, wokenBy: [] });
  }
});

test('every record and every step has an answer to why', () => {
  for (const [moment, record] of past.records.entries()) {
    const steps = 'decision' in record ? record.decision.steps.map((_, step) => ({ step })) : [];
    for (const about of [undefined, ...steps])
      assert.ok(why(past, moment, about).parts[0]?.causes[0], `${moment}: ${idOf(record)}`);
  }
});
