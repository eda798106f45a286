import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { versions } from '../../libs/engines/versions.ts';
import type { ImageRecipe } from '../../libs/members/testing/image-recipe.ts';
import { createLimiter } from '../../libs/service/limiter.ts';
import { checkoutOf, releases } from '../compat/releases.ts';
import { runProgram } from '../support/program.ts';
import { buildRoot, digestOf } from './build.ts';
import { buildGoPrograms } from './go.ts';
import { type Ctr, hasImage, importImage } from './import.ts';
import { monitoringImages } from './monitoring.ts';
import { importQuorate, importRelease } from './quorate.ts';
import { bundledImages, currentRecipes, engineRecipes, recipes } from './recipes.ts';

const usage = `node test/images/main.ts [--only SET] CTR…

Builds Quorate's image, and the stand-ins for the official images that a node lacks, and imports them. Needs root.
  CTR         for each node, a shell command that runs ctr against its containerd
  --only SET  gate: the images of the smoke test. current: those of today's versions.
              monitoring: those of the gate, and the exporters. explore: those of the gate, and the versions to upgrade between.
              production: those of monitoring, and the default versions.
              The commit of a release: those of the gate, and that release's own`;

interface Options {
  nodes: Ctr[];
  only: string | undefined;
}

function readOptions(): Options {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { only: { type: 'string' } },
  });
  if (positionals.length === 0) throw new Error('no node is named');
  return { nodes: positionals, only: values.only };
}

async function provide(all: Ctr[], recipe: ImageRecipe, root: string): Promise<string> {
  const { reference, config } = recipe;
  const digest = digestOf(recipe);
  const present = await Promise.all(all.map((ctr) => hasImage(ctr, reference, digest)));
  const nodes = all.filter((_, index) => !present[index]);
  if (nodes.length === 0) return 'cached';
  await buildRoot(recipe, root);
  await buildGoPrograms(recipe.go ?? {}, root);
  await importImage(nodes, { reference, root, config }, digest);
  return 'built';
}

const isDefault = ({ reference }: ImageRecipe): boolean =>
  Object.values(versions).some(
    (each) => 'default' in each && RegExp(`:v?${each.default}(-alpine)?$`).test(reference),
  );

/** The first recipe for a name wins: the chart's NATS may have the same tag as a tested version. */
function recipesOf(only: string | undefined): ImageRecipe[] {
  const gate = recipes.filter(({ isInGate }) => isInGate);
  const sets: Record<string, ImageRecipe[]> = {
    gate,
    explore: [...engineRecipes, ...gate],
    monitoring: [...gate, ...monitoringImages],
    production: [...recipes.filter(isDefault), ...gate, ...monitoringImages],
    current: [...currentRecipes, ...bundledImages('.')],
  };
  const all = only === undefined ? recipes : (sets[only] ?? [...gate, ...bundledImages(checkoutOf(only))]);
  return all.filter(
    ({ reference }, index) => all.findIndex((each) => each.reference === reference) === index,
  );
}

async function main({ nodes, only }: Options): Promise<boolean> {
  // Not /tmp, which may be in memory.
  const work = await mkdtemp('/var/tmp/quorate-images-');
  const limited = createLimiter(3);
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
  const wanted = recipesOf(only);
  const results = await Promise.all([
    job('quorate', (root) => importQuorate(nodes, root, only === undefined)),
    ...releases
      .filter((commit) => commit === only)
      .map((commit) => job(commit, (root) => importRelease(nodes, root, commit))),
    ...wanted.map((recipe) => job(recipe.reference, (root) => provide(nodes, recipe, root))),
  ]);
  await rm(work, { recursive: true, force: true });
  return results.every(Boolean);
}

await runProgram(usage, readOptions, main);
