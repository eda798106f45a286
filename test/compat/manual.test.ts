import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';
import { changedEntries, refusedCommands, refusedManifests } from './manual/breaks.ts';
import { commandsIn, type Manual } from './manual/read.ts';
import { referenceOf } from './manual/reference.ts';
import { unnamed, upgradeSteps } from './manual/upgrade-steps.ts';

const last: Manual = JSON.parse(String(gunzipSync(readFileSync('test/compat/manual/last-release.json.gz'))));
const steps = upgradeSteps(readFileSync('CHANGELOG.md', 'utf8'), last.version);
const advice =
  'Keep these working, or name each as code in an entry under "### Upgrade steps" in CHANGELOG.md';

test("the manifests of the last release's manual are accepted, or the changelog has the upgrade step", () => {
  assert.ok(last.manifests.length > 100);
  assert.deepEqual(unnamed(refusedManifests(last.manifests), steps), [], advice);
});

test("the commands of the last release's manual parse, or the changelog has the upgrade step", () => {
  assert.ok(last.commands.length > 50);
  assert.deepEqual(unnamed(refusedCommands(last.commands), steps), [], advice);
});

test("the last release's reference still holds, or the changelog has the upgrade step", () => {
  assert.ok(last.reference.length > 1000);
  assert.deepEqual(unnamed(changedEntries(last.reference, referenceOf('.')), steps), [], advice);
});

test('an unknown field, a refused value and a refused chart value are found', () => {
  const redis = (spec: object) => ({ apiVersion: 'quorate.io/v1alpha1', kind: 'Redis', spec });
  const objects = [redis({}), redis({ slices: 3 }), redis({ shards: -1 }), { size: 'huge' }];
  assert.deepEqual(
    refusedManifests(objects.map((object) => ({ file: 'page.md', object }))).map(({ names }) => names),
    [['spec.slices'], ['spec.shards'], ['size']],
  );
});

test('an unknown command, an unknown flag and a missing argument are found', () => {
  const script = [
    '$ quorate status -n shop  # a comment',
    'quorate shell shop -- -c "SELECT 1 > 0" > out',
    'kubectl quorate -n shop state',
    'cat a | npx quorate status \\\n  --every',
    'quorate new',
  ].join('\n');
  const commands = commandsIn(script).map((args) => ({ file: 'page.md', args }));
  assert.deepEqual(commands[1]?.args, ['shell', 'shop', '--', '-c', 'SELECT 1 > 0']);
  assert.deepEqual(
    refusedCommands(commands).map(({ names }) => names),
    [['state'], ['status', '--every'], ['new']],
  );
});

test('what has gone or has another default needs one upgrade step of a later release that names it', () => {
  const earlier = [
    { where: 'Redis', names: ['spec.tls'] },
    { where: 'Redis', names: ['spec.tls.issuer'] },
    { where: 'Redis', names: ['spec.shards'], default: '3' },
    { where: 'cli', names: ['report', '--since'], default: '1h' },
  ];
  const breaks = changedEntries(earlier, [{ where: 'Redis', names: ['spec.shards'], default: '1' }]);
  const missing = (...lines: string[]) =>
    unnamed(
      breaks,
      upgradeSteps(['', '## 2', ...lines, '## 1', '### Upgrade steps', '- `tls`'].join('\n'), '1'),
    );
  assert.deepEqual(missing('### New', '- `shards`', '### Upgrade steps', '- `report`, tls', '- `--since`'), [
    'Redis: spec.tls has gone',
    'Redis: spec.shards: the default has changed from 3 to 1',
    'cli: report --since has gone',
  ]);
  assert.deepEqual(
    missing('### Upgrade steps', '- `spec.tls`', '- Set `shards: 3`,', '  and drop `quorate report --since`'),
    [],
  );
});
