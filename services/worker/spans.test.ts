import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { type ReconcileSpan, reconcileSpans } from './spans.ts';

const startMs = Date.parse('2026-01-01T00:00:00.000Z');

const decision: Decision = {
  format: 1,
  id: 'd',
  kube: 'local',
  key: 'etcd/default/example',
  engine: { name: 'etcd', version: 1 },
  worker: 'w',
  wokenBy: [],
  traceId: '1'.repeat(32),
  time: new Date(startMs).toISOString(),
  spec: { size: 3 },
  facts: {},
  nowMs: startMs + 50,
  plan: { reason: 'Growing', message: 'one more', steps: [] },
  steps: [
    { step: 'addMember', why: '', outcome: 'done', durationMs: 30 },
    { step: 'createPod', why: '', outcome: 'failed', durationMs: 10 },
  ],
  durationMs: { observe: 50, plan: 5, act: 45 },
  error: { code: 'KUBE_BUSY', message: 'a text', retryable: true },
};

const times = (spans: ReconcileSpan[]): unknown[] =>
  spans.map(({ name, startMs: from, endMs: to, error, parts }) => [
    name,
    from - startMs,
    to - startMs,
    ...(error === undefined ? [] : [error]),
    ...(parts.length === 0 ? [] : [times(parts)]),
  ]);

test('the phases of a reconcile are consecutive, and its steps end with the last', () => {
  assert.deepEqual(times(reconcileSpans(decision, startMs + 101)), [
    ['observe', 0, 50],
    ['plan', 50, 55],
    [
      'act',
      ...[55, 100, 'KUBE_BUSY'],
      [
        ['step addMember', 60, 90],
        ['step createPod', 90, 100, 'KUBE_BUSY'],
      ],
    ],
  ]);
});

test('a failed phase ends with the reconcile, and is the last', () => {
  const none = { observe: 0, plan: 0, act: 0 };
  const { plan: _, ...undecided } = { ...decision, steps: [] };
  const unread = { ...undecided, facts: null, durationMs: none };
  assert.deepEqual(times(reconcileSpans(unread, startMs + 70)), [['observe', 0, 70, 'KUBE_BUSY']]);
  const unplanned = { ...undecided, durationMs: { ...none, observe: 50 } };
  assert.deepEqual(times(reconcileSpans(unplanned, startMs + 70)), [
    ['observe', 0, 50],
    ['plan', 50, 70, 'KUBE_BUSY'],
  ]);
});
