import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { promisify } from 'node:util';
import type { ImageConfig } from '../../libs/members/testing/image-recipe.ts';

const run = promisify(execFile);

/** A shell command that runs `ctr` against the containerd of one node. */
export type Ctr = string;

/** On an image in containerd: the digest of its recipe. */
const recipeLabel = 'quorate.io/recipe';

async function images(ctr: Ctr, ...args: string[]): Promise<string> {
  return (await run('sh', ['-c', `${ctr} -n k8s.io images "$@"`, 'ctr', ...args])).stdout;
}

/** Whether the node has the image, built from this very recipe. */
export async function hasImage(ctr: Ctr, reference: string, recipe: string): Promise<boolean> {
  const found = await images(ctr, 'list', '--quiet', `labels."${recipeLabel}"==${recipe}`);
  return found.split('\n').includes(reference);
}

export interface Image {
  reference: string;
  root: string;
  config: ImageConfig;
  /** The digest of its recipe. Without one it is imported again by every run. */
  recipe?: string;
}

/** Packs a root file system as `docker save` would, and imports it into each node in place of the image of that name. */
export async function importImage(nodes: Ctr[], { reference, root, config, recipe }: Image): Promise<void> {
  const work = await mkdtemp(`${root}.archive-`);
  try {
    const [layer, archive] = [join(work, 'layer.tar'), join(work, 'image.tar')];
    await run('tar', ['--sort=name', '--mtime=@0', '--numeric-owner', '-C', root, '-cf', layer, '.']);
    const hash = createHash('sha256');
    await pipeline(createReadStream(layer), hash);
    const rootfs = { type: 'layers', diff_ids: [`sha256:${hash.digest('hex')}`] };
    const architecture = process.arch === 'x64' ? 'amd64' : process.arch;
    // The name keeps two images with the same content apart, so that replacing one leaves the other.
    const described = { architecture, os: 'linux', config: { ...config, Labels: { reference } }, rootfs };
    await writeFile(join(work, 'config.json'), JSON.stringify(described));
    const manifest = [{ Config: 'config.json', RepoTags: [reference], Layers: ['layer.tar'] }];
    await writeFile(join(work, 'manifest.json'), JSON.stringify(manifest));
    await run('tar', ['-C', work, '-cf', archive, 'manifest.json', 'config.json', 'layer.tar']);
    for (const ctr of nodes) {
      await remove(ctr, reference);
      await images(ctr, 'import', archive);
      if (recipe) await images(ctr, 'label', reference, `${recipeLabel}=${recipe}`);
    }
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** The CRI plugin also names each image by its id, which would keep a replaced image on the disk for ever. */
async function remove(ctr: Ctr, reference: string): Promise<void> {
  const rows = (await images(ctr, 'list')).split('\n').map((line) => line.split(/\s+/));
  const [, , target] = rows.find(([name]) => name === reference) ?? [];
  const names = rows.filter((row) => target && row[2] === target).flatMap(([name]) => name ?? []);
  if (names.length > 0) await images(ctr, 'remove', ...names);
}
