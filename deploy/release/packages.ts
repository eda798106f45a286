import { execFileSync } from 'node:child_process';
import { cpSync, globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { version } from '../../libs/service/version.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { assetName, unpublished } from './assets.ts';
import { writeBundle } from './olm.ts';

const run = (program: string, ...args: string[]) =>
  execFileSync(program, args, { stdio: ['ignore', 'ignore', 'inherit'] });

const pack = (archive: string, folder: string, ...paths: string[]) =>
  run(
    'tar',
    '--create',
    '--gzip',
    '--owner=0',
    '--group=0',
    '--file',
    archive,
    '--directory',
    folder,
    ...paths,
  );

/** Puts the published name into the chart's values and into the manifests of an unpacked npm package. */
function nameImage(root: string, repository: string): void {
  const replace = (path: string, old: string, text: string): boolean => {
    const before = readFileSync(path, 'utf8');
    writeFileSync(path, before.replaceAll(old, text));
    return before.includes(old);
  };
  const values = join(root, 'deploy/helm/quorate/values.yaml');
  if (!replace(values, '\n  repository: quorate\n', `\n  repository: ${repository}\n`))
    throw new Error("the chart's values have no image.repository to replace");
  for (const path of globSync(join(root, 'deploy/manifests/**/*.yaml')))
    replace(path, `"quorate:${version}"`, `"${repository}:${version}"`);
}

/** Writes what is the same for every architecture: the npm package, the chart, the manifests and the OLM bundle. */
export async function writePackages(folder: string, repository: string): Promise<void> {
  const named = (ending: string): string => join(folder, assetName(ending));
  const work = mkdtempSync(join(folder, 'work-'));
  run(process.execPath, 'deploy/generate.ts', '--check');
  // The npm package has the chart and the manifests too, so all three are made from one copy.
  run('npm', 'pack', '--loglevel=error', '--pack-destination', work);
  run('tar', '--extract', '--file', join(work, assetName('.tgz')), '--directory', work);
  const root = join(work, 'package');
  if (repository !== unpublished) nameImage(root, repository);
  pack(named('.tgz'), work, 'package');

  // Helm gives the chart the name of the npm package.
  const { helm = '' } = await ensurePrograms(['helm'], console.error);
  run(helm, 'package', join(root, 'deploy/helm/quorate'), '--destination', work);
  cpSync(join(work, assetName('.tgz')), named('-chart.tgz'));

  cpSync(join(root, 'deploy/manifests/quorate.yaml'), named('.yaml'));
  pack(named('-manifests.tgz'), root, 'deploy/crds', 'deploy/manifests', 'deploy/examples');

  writeBundle(join(work, 'bundle'), helm, repository);
  pack(named('-olm.tgz'), work, 'bundle');
  rmSync(work, { recursive: true });
}
