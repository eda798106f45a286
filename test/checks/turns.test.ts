import assert from 'node:assert/strict';
import { globSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import { engineNames } from '../../libs/engines/names.ts';
import { nameOf } from '../e2e/run/files.ts';

const turns = readFileSync('.ci/turns', 'utf8')
  .split('\n')
  .filter((line) => /^\w/.test(line))
  .map((line) => line.split('|').map((names) => names.trim().split(',')));

const namedIn = (...columns: number[]) =>
  new Set(turns.flatMap((turn) => columns.flatMap((column) => turn[column] ?? [])));

test('each end-to-end file has its turn in CI, and each life', () => {
  const files = globSync(['test/e2e/*.test.ts', 'test/e2e/real/*.test.ts']).map(nameOf);
  assert.deepEqual(namedIn(0, 2).add('life'), new Set(files));
  assert.deepEqual(namedIn(1, 3), new Set(engineNames));
});
