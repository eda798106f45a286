import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { engines } from '../../libs/engines/index.ts';
import { readManifests } from '../../libs/inspect/forecast/manifest.ts';

/** The CLI and the real kubectl read the same files. */

const folder = await mkdtemp(join(tmpdir(), 'quorate-manifests-'));
after(() => rm(folder, { recursive: true }));

const head = 'apiVersion: quorate.io/v1alpha1\nkind: Postgres\nmetadata: {name: db}\nspec:\n';
let count = 0;

async function fileOf(content: string | Buffer): Promise<string> {
  const file = join(folder, `${++count}.yaml`);
  await writeFile(file, content);
  return file;
}

const byQuorate = async (file: string) =>
  (await readManifests(file, 'default', engines)).manifests[0]?.object['spec'];

async function byKubectl(file: string): Promise<unknown> {
  const args = ['label', '--local', '--filename', file, '--output=json', 'a=b'];
  const env = { ...process.env, KUBECONFIG: join(folder, 'none') };
  return JSON.parse((await promisify(execFile)(process.env['KUBECTL'] ?? 'kubectl', args, { env })).stdout)
    .spec;
}

const scalars = `yes No on OFF y n True tRue ~ null Null nULL 0640 0o640 089 -0x1F 0b11 1_000 1_0.5 +7 1e3 1.e3 .5 17.10 1:30 2026-12-28 1Gi 0x _1 "yes" '0640' !!str=12`;

const cases = {
  scalars: `${head}  values:\n${scalars
    .split(' ')
    .map((each) => `  - ${each.replace('=', ' ')}\n`)
    .join('')}  empty:\n`,
  'keys that are no texts': `${head}  {yes: 1, 0x10: 2, off: 3}\n`,
  'merge keys': `${head}  a: &a {tls: {}, members: 1}\n  b: &b {members: 2, paused: no}\n  c: {<<: *a, members: 3}\n  d: {<<: [*a, *b]}\n`,
  'a key twice': `${head}  members: 1\n  members: 2\n`,
  'an anchor that is used 150 times': `${head}  a: &a {b: [1]}\n  c: [${Array(150).fill('*a')}]\n`,
  'CRLF and a byte order mark': `\ufeff${head}  text: |\n    a\n    b\n`.replaceAll('\n', '\r\n'),
  'UTF-16': Buffer.from(`\ufeff${head}  text: grüß\n`, 'utf16le'),
  'UTF-16, big-endian': Buffer.from(`\ufeff${head}  text: grüß\n`, 'utf16le').swap16(),
};

for (const [name, content] of Object.entries(cases))
  test(name, async () => {
    const file = await fileOf(content);
    assert.deepEqual(await byQuorate(file), await byKubectl(file));
  });

const levels = Array.from(
  { length: 40 },
  (_, level) =>
    `  l${level + 1}: &l${level + 1} {<<: [*l${level}, *l${level}], a${level}: [*l${level}, *l${level}]}\n`,
);

for (const [name, content] of Object.entries({
  'an alias that leads nowhere': `${head}  a: *none\n`,
  'an anchor that contains itself': `${head}  a: &a [*a]\n`,
  'aliases that double forty times': `${head}  l0: &l0 {x: 1}\n${levels.join('')}`,
  tabs: `${head}\tmembers: 1\n`,
}))
  test(`both refuse ${name}`, async () => {
    const file = await fileOf(content);
    await assert.rejects(byKubectl(file));
    await assert.rejects(byQuorate(file), { code: 'MANIFEST_INVALID' });
  });

test('a file of 50 MB is refused by its size', async () => {
  await assert.rejects(byQuorate(await fileOf(Buffer.alloc(50e6, head))), /larger than 8 MiB/);
});
