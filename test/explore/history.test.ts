import assert from 'node:assert/strict';
import { globSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { Rule } from './checks/finding.ts';
import { drawHistory } from './draw/history.ts';
import { engineNames, merged } from './engines.ts';
import { historyText, readHistory } from './history.ts';
import { operations } from './operations/index.ts';
import { readOptions } from './options.ts';
import { hasPassed } from './report.ts';
import { Round } from './run/round.ts';
import { Spec } from './run/spec.ts';
import { historiesOf, scenarios } from './scenarios.ts';
import { shrink } from './shrink.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-history-'));
after(() => rmSync(folder, { recursive: true }));

function read(text: string) {
  writeFileSync(join(folder, 'history.yaml'), text);
  return readHistory(join(folder, 'history.yaml'));
}

test('a seed gives one history, which its file keeps', async () => {
  for (const engine of engineNames) {
    const history = await drawHistory(engine, 7, ['pod', 'nodes']);
    assert.deepEqual(read(historyText(history)), await drawHistory(engine, 7, ['pod', 'nodes']));
    assert.notDeepEqual(await drawHistory(engine, 8, ['pod', 'nodes']), history);
  }
});

test('for the sandbox, no fault of a node or disk is drawn', async () => {
  for (let seed = 0; seed < 50; seed++)
    for (const step of (await drawHistory('redis', seed, [])).steps)
      assert.equal(operations[step.do]?.reach, undefined);
});

test('the kept histories say what they are about, and exactly those in known/ are marked', () => {
  const paths = globSync('test/explore/histories/*/*.yaml');
  assert.notEqual(paths.length, 0);
  for (const path of paths) {
    const { about, knownFailure } = readHistory(path);
    assert.ok(about, path);
    assert.equal(knownFailure !== undefined, path.includes('/known/'), path);
  }
});

test('a wrong file or option is refused before anything starts', () => {
  assert.throws(() => read('engine: redis\nsteps: [{ do: explode }]'), /history\.yaml.*steps\[0\]\.do/s);
  assert.throws(() => read('engine: redis\nsteps: [{ do: edit }]'), /edit needs "spec"/);
  assert.throws(() => readOptions(['--engine', 'oracle']), /no engine oracle/);
  assert.throws(() => readOptions(['--minutes', 'long']), /--minutes must be a whole number/);
});

test('shrinking leaves the steps that the failure needs', async () => {
  const steps = [...'abcdefghijk'].map((name) => ({ do: name }));
  const left = await shrink(steps, async (fewer) => /c.*i/.test(fewer.map((step) => step.do).join()));
  assert.deepEqual(left, [{ do: 'c' }, { do: 'i' }]);
});

test('a known failure passes only while it is found, and covers no lost write', () => {
  const passes = (...rules: Rule[]) =>
    hasPassed({
      history: { engine: 'redis', steps: [], knownFailure: 'writes-stopped' },
      outcome: { steps: [], timeline: [], findings: rules.map((rule) => ({ rule, evidence: '' })) },
    });
  assert.ok(passes('available-untrue', 'writes-stopped'));
  assert.ok(!passes());
  assert.ok(!passes('available-untrue'));
  assert.ok(!passes('writes-stopped', 'write-lost'));
});

test('edits are reverted in any order, and a refused one leaves no trace', async () => {
  const first = { tls: {}, pod: { env: [1] } };
  let stored = merged(first);
  const spec = new Spec(first, async (patch) => {
    if ('members' in patch) throw new Error('refused');
    stored = merged(stored, patch);
  });
  await spec.add({ tls: null, pod: { labels: { a: 'b' } } }, true);
  await spec.add({ pod: { env: [2] } }, false);
  await assert.rejects(spec.add({ members: '3' }, true));
  await spec.revert(({ isBad }) => isBad);
  assert.deepEqual(stored, { tls: {}, pod: { env: [2] } });
  await spec.revert(() => true);
  assert.deepEqual(stored, first);
});

test('every scenario gives valid histories, and the smoke test one for each engine', () => {
  for (const name of Object.keys(scenarios))
    for (const { history } of historiesOf(name, engineNames))
      assert.deepEqual(read(historyText(history)), history);
  assert.deepEqual(
    new Set(historiesOf('smoke', engineNames).map(({ history }) => history.engine)),
    new Set(engineNames),
  );
  assert.throws(() => readOptions(['--scenario', 'fire']), /no scenario fire/);
});

test('what may be lost follows from the faults', () => {
  const roles = Object.fromEntries(
    ['a1', 'a2', 'a3', 'b1'].map((name) => [name, { leads: false, shard: name[0] }]),
  );
  const round = new Round([], roles);
  const write = (ageMs: number, more = {}) => ({ slot: '', value: '', atMs: Date.now() - ageMs, ...more });
  const writes = [write(0, { isVolatile: true }), write(0), write(600_000, { isVolatile: true })];
  const excused = () => writes.map((each) => round.mayLose(each));
  assert.deepEqual(excused(), [false, false, false]);
  round.addFaults(2, ['a1', 'b1']);
  for (const member of ['a1', 'a1', 'b1']) round.loseVolume(member, 3);
  assert.deepEqual(excused(), [true, false, false]);
  round.loseVolume('a2', 3);
  assert.deepEqual(excused(), [true, true, false]);
  round.loseVolume('a3', 3);
  assert.deepEqual(excused(), [true, true, true]);
});
