import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { version } from '../../libs/service/version.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { architecture, configOf, digestOf, writeOciArchive } from '../image/oci.ts';
import { writeBundle } from './olm.ts';
import { sbomOf } from './sbom.ts';

/** `npm run release -- DIR [IMAGE]`: writes all that a release consists of into a new folder. CONTRIBUTING.md lists it. */
const [dir, repository = 'docker.io/library/quorate'] = process.argv.slice(2);
if (dir === undefined || existsSync(dir)) {
  console.error(
    'usage: npm run release -- DIR [IMAGE]. DIR must not exist yet. IMAGE is where the OLM bundle finds the image, without the tag',
  );
  process.exit(2);
}
const out = resolve(dir);
const named = (ending: string): string => join(out, `quorate-${version}${ending}`);
const run = (program: string, ...args: string[]) =>
  execFileSync(program, args, { stdio: ['ignore', 'ignore', 'inherit'] });

process.chdir(join(import.meta.dirname, '../..'));
run(process.execPath, 'deploy/generate.ts', '--check');
mkdirSync(join(out, 'chart'), { recursive: true });
run('npm', 'pack', '--loglevel=error', '--pack-destination', out);

// Helm would give the chart the name of the npm package.
const { helm = '' } = await ensurePrograms(['helm'], console.error);
run(helm, 'package', 'deploy/helm/quorate', '--destination', join(out, 'chart'));
cpSync(join(out, 'chart', `quorate-${version}.tgz`), named('-chart.tgz'));
cpSync('deploy/manifests/quorate.yaml', named('.yaml'));

const bundle = join(out, 'bundle');
writeBundle(bundle, helm, repository);
run('tar', '--create', '--gzip', '--file', named('-olm.tgz'), '--directory', out, 'bundle');

const root = join(out, 'root');
run(process.execPath, 'deploy/image/rootfs.ts', root);
const image = {
  reference: `docker.io/library/quorate:${version}`,
  root,
  config: configOf(readFileSync('deploy/Dockerfile', 'utf8')),
  labels: { 'org.opencontainers.image.version': version, 'org.opencontainers.image.licenses': 'Apache-2.0' },
};
await writeOciArchive(named(`-${architecture}.oci.tar`), image, 'gzip');
writeFileSync(named(`-${architecture}.cdx.json`), `${JSON.stringify(sbomOf(root, version), undefined, 2)}\n`);
for (const folder of [root, bundle, join(out, 'chart')]) rmSync(folder, { recursive: true });

const sums = readdirSync(out).map(
  async (name) => `${(await digestOf(join(out, name))).replace('sha256:', '')}  ${name}\n`,
);
writeFileSync(join(out, 'SHA256SUMS'), (await Promise.all(sums)).join(''));
console.log(
  readdirSync(out)
    .map((name) => join(dir, name))
    .join('\n'),
);
