import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isError } from '../errors/catalogue.ts';
import { decisionFormat, readDecision } from './decision.ts';

const record = {
  format: decisionFormat,
  id: 'pass-1',
  kube: 'local',
  key: 'etcd/default/example',
  engine: { name: 'etcd', version: 1 },
  worker: 'worker-a',
  wokenBy: [],
  traceId: 't',
  time: '2026-01-01T00:00:00.000Z',
  spec: { size: 3 },
  facts: { pods: [] },
  nowMs: 1,
  steps: [],
  durationMs: { observe: 0, plan: 0, act: 0 },
};

test('a record is read with all its fields', () => {
  assert.deepEqual(readDecision(record), record);
});

test('a malformed or newer record is rejected with the reason', () => {
  const wrong: [unknown, RegExp][] = [
    [null, /expected object/],
    [[], /format/],
    [{ ...record, format: decisionFormat + 1 }, /format/],
    [
      { ...record, steps: [{ step: 'createPod', why: '', outcome: 'maybe', durationMs: 1 }] },
      /steps\.0\.outcome/,
    ],
  ];
  for (const [given, named] of wrong) {
    assert.throws(
      () => readDecision(given),
      (error: Error) => isError(error, 'DECISION_UNREADABLE') && named.test(error.message),
      JSON.stringify(given),
    );
  }
});
