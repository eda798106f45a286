import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { fill } from '../../libs/controllers/defaults/complete.ts';
import { engineOf as productOf } from '../../libs/engines/index.ts';
import { engineNames as builtIn } from '../../libs/engines/names.ts';
import { createProgram } from '../../services/cli/program.ts';
import { commandLines, excusedCommands } from './draw/commands.ts';
import { editsOf, fieldsOf, undrawnFields } from './draw/edits.ts';
import { drawHistory } from './draw/history.ts';
import { excusedFields, valuesFor } from './draw/values.ts';
import { engineNames, engineOf, merged } from './engines.ts';
import { operations } from './operations/index.ts';

/** A new engine, field, command or fault fails here until the explorer draws it. */

const engines = engineNames.map(engineOf);
const histories = await Promise.all(
  Array.from({ length: 400 }, (_, seed) => drawHistory('postgres', seed, ['pod', 'nodes'])),
);
const ofKafka = await Promise.all(Array.from({ length: 40 }, (_, seed) => drawHistory('kafka', seed, [])));
const drawn = [...histories, ...ofKafka].flatMap(({ steps }) => steps);

test('every engine is explored', () => assert.deepEqual(engineNames.toSorted(), builtIn.toSorted()));

for (const engine of engines) {
  test(`${engine.name}: every field of the CRD is drawn or excused`, () => {
    const fields = undrawnFields(engine);
    assert.deepEqual(fields, [], `give ${fields} values or an excuse in test/explore/draw/values.ts`);
  });

  test(`${engine.name}: its schema accepts the good edits`, () => {
    const { spec: schema, protections = [] } = productOf(engine.name)?.resource ?? assert.fail();
    const refused = editsOf(engine)
      .filter(({ isBad }) => !isBad)
      .flatMap(
        ({ field, spec }) =>
          schema
            .safeParse(fill(protections, merged(engine.spec, spec), { off: [], filled: {} }, undefined).spec)
            .error?.issues.map(({ message }) => `${field}: ${message}`) ?? [],
      );
    assert.deepEqual(refused, []);
  });
}

test('a new field joins by its schema, or is reported', () => {
  const properties = { durability: { type: 'string', enum: ['strict'] }, motto: { type: 'string' } };
  const engine = { ...engineOf('postgres'), schema: { properties } };
  assert.deepEqual(editsOf(engine), [{ field: 'durability', spec: { durability: 'strict' }, isBad: false }]);
  assert.deepEqual(undrawnFields(engine), ['motto']);
});

test('every value and excuse is for a field that exists', () => {
  const fields = new Set(engines.flatMap(({ schema }) => fieldsOf(schema).map(([field]) => field)));
  const named = new Set([excusedFields, ...engines.map(valuesFor)].flatMap(Object.keys));
  assert.deepEqual([...named.difference(fields)], []);
});

test('every command is drawn or excused', () => {
  // A line is picked evenly from its list. The sample is too small to have each.
  const lines = Object.values(commandLines).flatMap((list) =>
    drawn.some(({ command = '' }) => list.includes(command)) ? list : [],
  );
  const used = new Set(
    [...lines, ...drawn.map((step) => step.command ?? step.do)].map((line) => line.split(' ')[0]),
  );
  const others = createProgram(false)
    .commands.map((command) => command.name())
    .filter((name) => !used.has(name));
  assert.deepEqual(others.sort(), Object.keys(excusedCommands).sort());
});

test('the drawn command lines have only flags that exist', () => {
  const { commands } = createProgram(false);
  for (const line of Object.values(commandLines).flat()) {
    const options = commands.find((command) => line.split(' ')[0] === command.name())?.options ?? [];
    for (const [flag] of line.replace(/ -- .*/, '').matchAll(/--\S+/g))
      assert.ok(
        options.some(({ long }) => long === flag),
        `${flag} in ${line}`,
      );
  }
});

test('every operation is drawn, but for the expectations of written histories', () => {
  assert.deepEqual(
    [...new Set(drawn.map((step) => step.do)), 'expect', 'await-ready'].sort(),
    Object.keys(operations).sort(),
  );
});

test('every fault of the four nodes is used', () => {
  const source = ['faults', 'node-pool']
    .map((name) => readFileSync(`test/explore/operations/${name}.ts`, 'utf8'))
    .join();
  const verbs = ['node', 'disk', 'cpu', 'memory', 'control'].flatMap((name) =>
    [...readFileSync(`test/kubernetes/nodes/${name}.sh`, 'utf8').matchAll(/^# +\w+\.sh (\w+)/gm)].map(
      ([, verb]) => verb,
    ),
  );
  assert.deepEqual(
    verbs.filter((verb) => !source.includes(`'${verb}'`)),
    ['run'],
  );
});

test('the checks that need a round of their own get a tenth of all rounds', async (t) => {
  const all = await Promise.all(
    engineNames.flatMap((name) =>
      Array.from({ length: 40 }, (_, seed) => drawHistory(name, seed, ['pod', 'nodes'])),
    ),
  );
  const text = all.map(({ steps }) => `new ${steps.map((step) => step.do).join(' ')}`).join('\n');
  const alone = (steps: string) =>
    `(?<=(new|compare|verify|restore-copy|check-\\w+) )(change-schema )?${steps} watch`;
  const rounds = {
    'disk-unnamed': alone('(hang|fail)-disk'),
    'ready-untrue': alone('isolate-from-peers'),
    'outside-window': alone('close-window edit backup'),
    'copy-differs': 'change-schema[^\n]*? verify',
    'copy-acts': 'drill',
  };
  for (const [rule, pattern] of Object.entries(rounds)) {
    const percent = (100 * [...text.matchAll(RegExp(pattern, 'g'))].length) / (3 * all.length);
    t.diagnostic(`${rule}: ${percent.toFixed(1)} %`);
    assert.ok(percent >= 10, rule);
  }
});
