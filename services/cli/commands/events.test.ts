import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { readRecording, writeRecording } from '../../../libs/inspect/records/file.ts';
import { plain } from '../../../libs/inspect/text/paint.ts';
import { entryLines, sameLines } from '../../../libs/inspect/timeline/lines.ts';
import { createTimeline, inOrder, type TimelineEntry } from '../../../libs/inspect/timeline/timeline.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import type { RecordingEntry } from '../../../libs/reconciler/recording.ts';
import { until } from '../../../test/support/wait.ts';

/** From a real run: a cluster of three without PVCs is created, and a user deletes a pod. */
const recording = join(import.meta.dirname, '../../../libs/inspect/timeline/testing/pod-replaced.quorate');
const cli = join(import.meta.dirname, '../main.ts');

const { header, entries } = await readRecording(recording);
const empty = await mkdtemp(join(tmpdir(), 'quorate-story-'));
after(() => rm(empty, { recursive: true }));

/** There is neither Kubernetes nor a bus. */
const nowhere = { cwd: empty, env: { PATH: process.env['PATH'] } };

/** What a command prints in a pipe. */
async function printed(...args: string[]): Promise<string> {
  const line = [cli, ...args, '--from', recording];
  const { stdout } = await promisify(execFile)(process.execPath, line, nowhere);
  return stdout;
}

const asIs = { serializers: [(text: unknown) => String(text)] };
const snapshot = (name: string) =>
  join(import.meta.dirname, `../../../libs/inspect/timeline/testing/pod-replaced.${name}.txt`);

/** Update the snapshots with `npx node --test --test-update-snapshots`, and review the diff. */
test('the timeline of a recording matches its snapshot, offline', async (context) => {
  context.assert.fileSnapshot(await printed('events'), snapshot('facts'), asIs);
  context.assert.fileSnapshot(await printed('events', '-v'), snapshot('events'), asIs);
});

test('the facts of a timeline are printed in the order of their times', async () => {
  const times = (await printed('events')).match(/^\d\d:\d\d:\d\d\.\d+/gm) ?? assert.fail('no facts');
  assert.deepEqual(times, times.toSorted());
});

test('`why` matches its snapshots', async (context) => {
  context.assert.fileSnapshot(await printed('why', 'pod/db-4'), snapshot('why-pod'), asIs);
  context.assert.fileSnapshot(
    await printed('why', 'condition/Recovering', 'db'),
    snapshot('why-condition'),
    asIs,
  );
});

test('the names of steps are only behind -v', async () => {
  for (const args of [['events'], ['why', 'pod/db-4']]) {
    assert.doesNotMatch(await printed(...args), /createPod|addMember|recordIdentity/);
    assert.match(await printed(...args, '-v'), /createPod/);
  }
});

test('`why` explains a whole cluster', async () => {
  assert.match(await printed('why', 'db'), /Available became True/);
});

function tell(records: readonly RecordingEntry[]): TimelineEntry[] {
  const timelineOf = createTimeline();
  return inOrder(records).flatMap(timelineOf);
}

test('every event and reconcile appears once, each reconcile after its triggers, in any read order', () => {
  // Each stream is read in its own order, and any of them first.
  const reported = tell(entries.toSorted((a, b) => Number('event' in a) - Number('event' in b)));
  assert.deepEqual(reported, tell(entries));
  const changes = reported.flatMap((entry) => (entry.type === 'change' ? [entry.event] : []));
  assert.equal(changes.length, entries.filter((entry) => 'event' in entry).length);
  assert.equal(new Set(changes).size, changes.length);
  assert.equal(reported.length, entries.length);
  const place = (event: string) =>
    reported.findIndex((entry) => entry.type === 'change' && entry.event === event);
  for (const [index, entry] of reported.entries()) {
    if (entry.type !== 'pass') continue;
    for (const { event, object } of entry.wokenBy) if (object !== undefined) assert.ok(place(event) < index);
  }
});

test('repeated reconciles are one line, and lost records are reported', () => {
  const found = entries.flatMap((entry) => ('decision' in entry ? [entry.decision] : [])).at(-1);
  assert.ok(found);
  const pass = (hour: number, sequence: number, change: Partial<Decision> = {}): RecordingEntry => ({
    decision: { ...found, time: `2026-11-21T${hour}:00:00.000Z`, sequence, ...change },
  });
  const passes = tell([
    ...[pass(10, 1), pass(11, 2), pass(12, 1, { worker: 'other' }), pass(13, 3)],
    pass(14, 6, { spec: { size: 5 } }),
  ]).filter((entry) => entry.type === 'pass');
  assert.deepEqual(
    passes.map(({ same, missing }) => [same, missing]),
    [[false, undefined], ...[1, 2, 3].map(() => [true, undefined]), [false, 2]],
  );
  const repeated = passes.filter(({ same }) => same);
  assert.deepEqual(sameLines(repeated, plain), [
    '11:00:00.000  3 more reconciles until 13:00:00.000, nothing changed',
  ]);
  assert.deepEqual(sameLines(repeated.slice(0, 1), plain), [
    '11:00:00.000  one more reconcile, nothing changed',
  ]);
  assert.match(passes.flatMap((entry) => entryLines(entry, plain)).join('\n'), /missing +2 of the records/);
});

test('a step that keeps failing in the same way is printed once', async () => {
  const last =
    entries.flatMap((entry) => ('decision' in entry ? [entry.decision] : [])).at(-1) ?? assert.fail();
  const steps = [
    { step: 'createPod', why: 'pod db-5', outcome: 'failed' as const, detail: 'quota', durationMs: 1 },
  ];
  const attempts = [1, 2, 3, 4].map((size) => ({
    decision: { ...last, id: `id-${size}`, time: `2026-11-21T1${size}:00:00.000Z`, spec: { size }, steps },
  }));
  const file = join(empty, 'failing.quorate');
  await writeRecording(file, header, [...entries, ...attempts]);
  const { stdout } = await promisify(execFile)(process.execPath, [cli, 'events', '--from', file], nowhere);
  assert.equal(stdout.match(/pod db-5; failed: quota/g)?.length, 1);
});

test('a missing recording is an error that names the file', () =>
  assert.rejects(readRecording(join(empty, 'absent')), {
    code: 'RECORDING_REFUSED',
    message: /ENOENT.*absent/,
  }));

test('with --json every line is an entry', async () => {
  const lines = (await printed('events', '--json')).trimEnd().split('\n');
  assert.deepEqual(
    lines.map((line) => JSON.parse(line) as TimelineEntry),
    JSON.parse(JSON.stringify(tell(entries))),
  );
});

test('a timeline longer than the pipe buffer is printed in full', async () => {
  const message = 'a long word '.repeat(5000);
  const long = entries.map((entry) => {
    if (!('decision' in entry) || !entry.decision.plan) return entry;
    return { decision: { ...entry.decision, plan: { ...entry.decision.plan, message } } };
  });
  const file = join(empty, 'long.quorate');
  await writeRecording(file, header, long);
  const line = [cli, 'events', '--json', '--from', file];
  const { stdout } = spawn(process.execPath, line, { ...nowhere, stdio: ['ignore', 'pipe', 'inherit'] });
  await until('more is told than is read ahead', () => stdout.readableLength >= stdout.readableHighWaterMark);
  const lines = (await text(stdout)).trimEnd().split('\n');
  assert.deepEqual(
    lines.map((each) => JSON.parse(each) as TimelineEntry),
    JSON.parse(JSON.stringify(tell(long))),
  );
});
