import { execFile } from 'node:child_process';
import { rm } from 'node:fs/promises';
import { promisify } from 'node:util';
import { type Image, writeOciArchive } from '../../deploy/image/oci.ts';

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

/** Imports an image into each node, in place of the image of that name. Without the digest of a `recipe` every run imports it again. */
export async function importImage(nodes: Ctr[], image: Image, recipe?: string): Promise<void> {
  const { reference, root } = image;
  const archive = `${root}.tar`;
  try {
    // The label keeps two images with the same content apart, so that replacing one leaves the other.
    await writeOciArchive(archive, { ...image, labels: { reference } });
    await Promise.all(
      nodes.map(async (ctr) => {
        await remove(ctr, reference);
        await images(ctr, 'import', archive);
        if (recipe) await images(ctr, 'label', reference, `${recipeLabel}=${recipe}`);
      }),
    );
  } finally {
    await rm(archive, { force: true });
  }
}

/** The CRI plugin also names each image by its id, which would keep a replaced image on the disk for ever. */
async function remove(ctr: Ctr, reference: string): Promise<void> {
  const rows = (await images(ctr, 'list')).split('\n').map((line) => line.split(/\s+/));
  const [, , target] = rows.find(([name]) => name === reference) ?? [];
  const names = rows.filter((row) => target && row[2] === target).flatMap(([name]) => name ?? []);
  if (names.length > 0) await images(ctr, 'remove', ...names);
}
