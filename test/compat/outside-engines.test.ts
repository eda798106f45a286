import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { rightsTemplates } from '../../deploy/chart/rbac.ts';
import { backupDriverOf } from '../../libs/engines/backups.ts';
import { outsideEngines } from '../../libs/engines/outside.ts';
import { anyProgram } from '../../libs/members/simulator/any-program.ts';
import { simulatedNode } from '../../libs/members/simulator/node.ts';
import { scenarioWith } from '../../libs/members/testing/scenario.ts';
import { movedModules } from '../../libs/sdk/moved.ts';
import { watchedKinds } from '../../services/watcher/watcher.ts';
import { fixturesOf } from './fixtures.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-outside-'));
after(() => rmSync(folder, { recursive: true }));

const released = readFileSync('test/compat/fixtures/69c6756e/idler.engine.txt', 'utf8');
const documented =
  /^```js\n(.*?)^```$/ms.exec(readFileSync('docs/development/outside-engines.md', 'utf8'))?.[1] ?? '';

function written(name: string, code: string): string {
  const path = join(folder, `${name}.mjs`);
  writeFileSync(path, code);
  return path;
}

/** Runs a cluster of the engine in the simulator until it is idle. */
async function run(name: string, code: string): Promise<ReturnType<typeof scenarioWith>> {
  const [engine = assert.fail()] = await outsideEngines(written(name, code));
  const scenario = scenarioWith(
    engine,
    simulatedNode(engine.name, anyProgram()),
    engine.resource.spec.parse({}) as object,
  );
  await scenario.settle();
  return scenario;
}

for (const { release, name, path } of fixturesOf('engine.txt'))
  test(`${release} ${name}: the documented engine runs as it was released`, async () => {
    assert.equal((await run(`${name}-${release}`, readFileSync(path, 'utf8'))).pods().length, 2);
  });

for (const { release, path: archive } of fixturesOf('sources.json.gz'))
  test(`${release}: its ZooKeeper engine, with its unstable imports, runs as an outside engine`, async () => {
    const keeper = join(folder, `keeper-${release}`);
    const sources = gunzipSync(readFileSync(archive));
    for (const [path, text] of Object.entries<string>(JSON.parse(String(sources)))) {
      mkdirSync(join(keeper, dirname(path)), { recursive: true });
      writeFileSync(join(keeper, path), text.replace(/'((\.\.\/)+sdk\/\w+\.ts|zod)'/g, "'quorate/sdk'"));
    }
    writeFileSync(join(keeper, 'package.json'), '{"type":"module"}');
    // Only for the loader's resolution. It would refuse a second engine of that name.
    await outsideEngines(written('resolving', released));
    const { engine } = await import(join(keeper, 'index.ts'));
    const { zookeeperSimulator } = await import(join(keeper, 'simulator/simulator.ts'));
    const simulator = zookeeperSimulator(() => node.disks());
    const node = simulatedNode('zookeeper', simulator);
    const { settle, edit, pods, pass } = scenarioWith(engine.connectedTo(simulator.connect), node, {
      members: 5,
    });
    await settle();
    edit({ members: 3, pod: { priorityClassName: 'high' } });
    await settle();
    assert.deepEqual(
      pods().map(({ spec }) => Object(spec).priorityClassName),
      ['high', 'high', 'high'],
    );
    assert.partialDeepStrictEqual((await pass()).status?.conditions, [{ type: 'Available', status: 'True' }]);
  });

test('the loader resolves every moved module', async () => {
  const moved = Object.keys(movedModules).map((path) => `import 'quorate/libs/${path}';`);
  await outsideEngines(written('imports', [...moved, released].join('\n')));
  for (const path of Object.keys(movedModules)) assert.ok(!existsSync(`libs/${path}`), `${path} is shadowed`);
});

/** Counts to 3 in the persisted state, which it can only do if each reconcile reads what the last one wrote. */
const counting = `
  import { recordState as record } from 'quorate/sdk';
  const counting = {
    reason: 'Counting',
    decide(world) {
      const { notes = { seeds: 2, lastNumber: 1, formed: true, version: world.wantedVersion } } = world;
      const count = (notes.count ?? 0) + 1;
      if (count <= 3) return { message: 'counting', steps: [record(world, { ...notes, count }, 'counting')] };
    },
  };`;

for (const [name, code] of Object.entries({
  defineEngine: documented.replace("name: 'idler',", '$& state: z.object({ count: z.number().optional() }),'),
  engineFor: released,
}))
  test(`the own state of an engine made by ${name} survives`, async () => {
    const scenario = await run(name, counting + code.replace('const runbook = [', '$& counting,'));
    assert.equal(scenario.pods().length, 2);
  });

test('a backup pod finds the `copying` of an engine in QUORATE_ENGINES', async () => {
  await assert.rejects(backupDriverOf('idler'), /the engine idler does not support backups/);
  const code = documented.replace('defineEngine({', '$& copying: { smallest: { members: 1 } },');
  process.env['QUORATE_ENGINES'] = written('copying', code);
  assert.deepEqual((await backupDriverOf('idler')).smallest, { members: 1 });
});

test('a related kind from defineEngine is watched, and gets its RBAC rules', async () => {
  const related =
    "related: [{ resource: { ...rules.resource, kind: 'Chore', plural: 'chores' }, clusterOf: () => 'a' }],";
  const engines = await outsideEngines(
    written(
      'related',
      documented.replace('defineEngine({', (call) => call + related),
    ),
  );
  assert.equal(
    watchedKinds(engines).find(({ type }) => type.kind === 'Chore')?.related?.[0]?.engine,
    'idler',
  );
  const rules = rightsTemplates(engines);
  assert.match(rules, /resources: \[idlers, chores\]\n {2}verbs: \[list, watch\]/);
  assert.match(rules, /resources: \[chores\]\n {2}verbs: \[list\]/);
  assert.match(rules, /resources: \[chores\/status\]\n {2}verbs: \[patch\]/);
});

test('the loader resolves the pure entry', async () => {
  await outsideEngines(
    written('pure', ["import { stepBuilder } from 'quorate/sdk/plan';", documented].join('\n')),
  );
});

test('an engine of 0.2.0, and every name and type that 0.4.0 exported, type-check unchanged', () => {
  const files = fixturesOf('typed.txt').map(({ release, name, path }) => {
    const file = `${name}-${release}.mts`;
    writeFileSync(join(folder, file), readFileSync(path));
    return file;
  });
  symlinkSync(resolve('node_modules'), join(folder, 'node_modules'));
  const compilerOptions = { paths: { 'quorate/sdk': [resolve('libs/sdk/engine.ts')] } };
  writeFileSync(
    join(folder, 'tsconfig.json'),
    JSON.stringify({ extends: resolve('tsconfig.json'), compilerOptions, include: files }),
  );
  const { status, stdout } = spawnSync('node_modules/.bin/tsc', ['-p', folder], { encoding: 'utf8' });
  assert.equal(status, 0, stdout);
});
