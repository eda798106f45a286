import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { ImageConfig } from '../../libs/members/testing/image-recipe.ts';
import { version } from '../../libs/service/version.ts';
import { type Ctr, importImage } from './import.ts';

const run = promisify(execFile);

/** The image in the chart's defaults. */
export const quorateImage = `docker.io/library/quorate:${version}`;

/** The same with another version number, to upgrade to. */
const nextQuorateImage = 'docker.io/library/quorate:next';

/** Builds Quorate's image from the checkout in a new folder, as the Dockerfile does, and imports it. */
export async function importQuorate(nodes: Ctr[], root: string, withNext: boolean): Promise<void> {
  await run(process.execPath, ['deploy/image/rootfs.ts', root]);
  const config = configOf(await readFile('deploy/Dockerfile', 'utf8'));
  await importImage(nodes, { reference: quorateImage, root, config });
  if (!withNext) return;
  const path = join(root, 'app/package.json');
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), version: '9999.0.0' }));
  await importImage(nodes, { reference: nextQuorateImage, root, config });
}

/** What the last stage of the Dockerfile sets. */
function configOf(dockerfile: string): ImageConfig {
  const lines = dockerfile.slice(dockerfile.lastIndexOf('\nFROM ')).split('\n');
  const all = (instruction: string): string[] =>
    lines
      .filter((line) => line.startsWith(`${instruction} `))
      .map((line) => line.slice(instruction.length + 1));
  return {
    User: all('USER').at(-1) ?? '',
    Env: all('ENV').flatMap((line) => line.split(' ')),
    WorkingDir: all('WORKDIR').at(-1) ?? '/',
    Entrypoint: JSON.parse(all('ENTRYPOINT').at(-1) ?? '[]') as string[],
  };
}
