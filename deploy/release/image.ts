import { execFileSync } from 'node:child_process';
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { version } from '../../libs/service/version.ts';
import { architecture, configOf, writeOciArchive } from '../image/oci.ts';
import { assetName } from './assets.ts';
import { sbomOf } from './sbom.ts';

/** Writes the image for this machine's architecture, and its SBOM. `source` is the URL of the repository, by which a registry links to it. */
export async function writeImage(folder: string, repository: string, source?: string): Promise<void> {
  const root = join(folder, 'root');
  execFileSync(process.execPath, ['deploy/image/rootfs.ts', root], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const reference = `${repository}:${version}`;
  const config = configOf(readFileSync('deploy/Dockerfile', 'utf8'));
  const labels = {
    'org.opencontainers.image.version': version,
    'org.opencontainers.image.licenses': 'Apache-2.0',
    ...(source && { 'org.opencontainers.image.source': source }),
  };
  // services/worker/own-image.ts says why the image knows its name.
  const Env = [...config.Env, `QUORATE_PUBLISHED_IMAGE=${reference}`];
  const archive = join(folder, assetName(`-${architecture}.oci.tar`));
  await writeOciArchive(archive, { reference, root, config: { ...config, Env }, labels }, 'gzip');
  const sbom = JSON.stringify(sbomOf(root, version), undefined, 2);
  writeFileSync(join(folder, assetName(`-${architecture}.cdx.json`)), `${sbom}\n`);
  rmSync(root, { recursive: true });
}
