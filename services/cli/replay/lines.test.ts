import assert from 'node:assert/strict';
import { test } from 'node:test';
import { plain } from '../../../libs/inspect/text/paint.ts';
import { readDecision } from '../../../libs/reconciler/decision.ts';
import { detailLines, reportLines } from './lines.ts';
import { type Result, replayAll } from './results.ts';

function result(id: string, second: number, change: { version?: number } = {}): Result {
  const { version = 3 } = change;
  const decision = readDecision({
    format: 1,
    id,
    kube: 'local',
    key: 'etcd/default/a',
    engine: { name: 'etcd', version },
    worker: 'worker-1',
    wokenBy: ['u/1/added'],
    traceId: 't',
    time: `2026-01-01T00:00:0${second}.000Z`,
    nowMs: 1,
    spec: { size: 3 },
    facts: { pods: ['a-1'] },
    durationMs: { observe: 0, plan: 0, act: 0 },
    plan: { reason: 'ScaleOut', message: '2 of 3 members', steps: [] },
    steps: [
      { step: 'addMember', why: 'member a-3: added', outcome: 'moved', detail: 'no quorum', durationMs: 1 },
    ],
  });
  return { decision, replayed: { outcome: 'equal' }, presentVersion: 3 };
}

test('a report shows the differences, the versions and the counts', () => {
  const differences = [{ part: 'steps', recorded: 'addMember a-3', replayed: 'none' }];
  const results = [
    result('first-pass', 1),
    { ...result('second-pass', 2), replayed: { outcome: 'different' as const, differences } },
    result('fifth-pass', 5),
    { ...result('sixth-pass', 6, { version: 2 }), replayed: { outcome: 'different' as const, differences } },
    { ...result('seventh-pass', 7), replayed: { outcome: 'undecided' as const } },
  ];
  assert.deepEqual(reportLines(results, plain), [
    '2026-01-01T00:00:02.000Z  second-p  ScaleOut              different',
    '    steps',
    '      recorded  addMember a-3',
    '      replayed  none',
    '2026-01-01T00:00:06.000Z  sixth-pa  ScaleOut              different: recorded by version 2 of the etcd planner, replayed by version 3',
    ...['    steps', '      recorded  addMember a-3', '      replayed  none'],
    '5 reconciles replayed: 2 equal, 2 different, 1 with nothing to compare',
  ]);
});

test('a reconcile is shown in full', () => {
  assert.deepEqual(detailLines(result('abc-1', 1), plain, true).slice(1), [
    '  etcd/default/a, decision abc-1 by worker-1, engine etcd 3',
    '  triggered by u/1/added',
    '  2 of 3 members',
    '  moved    member a-3: added (no quorum)',
    ...['  spec:', '    size: 3', '  facts:', '    pods:', '      - a-1'],
  ]);
});

test('a record of an engine that is not known here is refused', () => {
  const { decision } = result('abc-1', 1);
  const foreign = { ...decision, engine: { name: 'oracle', version: 1 } };
  assert.throws(() => replayAll([foreign]), /it needs the engine oracle/);
});
