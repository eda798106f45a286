import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { ImageRecipe } from '../../libs/members/testing/image-recipe.ts';
import { createTurns } from '../../libs/service/turns.ts';
import { runProgram } from '../program.ts';
import { buildRoot, digestOf } from './build.ts';
import { type Ctr, hasImage, importImage } from './import.ts';
import { importQuorate } from './quorate.ts';
import { recipes } from './recipes.ts';

const usage = `node test/images/main.ts [--gate] CTR…

Builds Quorate's image, and the stand-ins for the official images that a node lacks, and imports them. Needs root.
  CTR     for each node, a shell command that runs ctr against its containerd
  --gate  only the images of the smoke test`;

interface Options {
  nodes: Ctr[];
  isGate: boolean;
}

function readOptions(): Options {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { gate: { type: 'boolean' } },
  });
  if (positionals.length === 0) throw new Error('no node is named');
  return { nodes: positionals, isGate: values.gate === true };
}

async function provide(all: Ctr[], recipe: ImageRecipe, root: string): Promise<string> {
  const { reference, config } = recipe;
  const digest = digestOf(recipe);
  const present = await Promise.all(all.map((ctr) => hasImage(ctr, reference, digest)));
  const nodes = all.filter((_, index) => !present[index]);
  if (nodes.length === 0) return 'cached';
  await buildRoot(recipe, root);
  await importImage(nodes, { reference, root, config, recipe: digest });
  return 'built';
}

async function main({ nodes, isGate }: Options): Promise<boolean> {
  // Not /tmp, which may be in memory.
  const work = await mkdtemp('/var/tmp/quorate-images-');
  const limited = createTurns(3);
  const job = (name: string, provide: (root: string) => Promise<string>): Promise<boolean> =>
    limited(async () => {
      const [startedMs, root] = [performance.now(), join(work, name.replace(/\W/g, '-'))];
      try {
        console.log(
          `${name}: ${await provide(root)}, ${((performance.now() - startedMs) / 1000).toFixed(0)} s`,
        );
        return true;
      } catch (error) {
        console.error(`${name}: FAILED`, error);
        return false;
      } finally {
        await rm(root, { recursive: true, force: true });
      }
    });
  const wanted = recipes.filter(({ isInGate }) => isInGate || !isGate);
  const results = await Promise.all([
    job('quorate', (root) => importQuorate(nodes, root, !isGate).then(() => 'built')),
    ...wanted.map((recipe) => job(recipe.reference, (root) => provide(nodes, recipe, root))),
  ]);
  await rm(work, { recursive: true, force: true });
  return results.every(Boolean);
}

await runProgram(usage, readOptions, main);
