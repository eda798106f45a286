import { existsSync, mkdirSync, readdirSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { repositoryProblem, unpublished, writeChecksums } from './assets.ts';

const usage = `usage: npm run release -- [options] DIR [IMAGE]

Writes the files of a release into DIR, which must not exist yet. docs/development/release.md lists them.
  IMAGE            where the image will be published, without the tag. The chart, the manifests and the OLM bundle then pull it from there
  --source URL     the repository's URL, for the image's label
  --only image     only the image of this machine's architecture, and its SBOM. This needs no "npm ci"
  --only packages  all the other files`;

function refuse(problem: string): never {
  console.error(`${problem}\n\n${usage}`);
  process.exit(2);
}

function readOptions() {
  try {
    return parseArgs({
      allowPositionals: true,
      options: { source: { type: 'string' }, only: { type: 'string' } },
    });
  } catch (error) {
    return refuse((error as Error).message);
  }
}

const { values, positionals } = readOptions();
const [dir = refuse('DIR is missing'), repository = unpublished] = positionals;
if (existsSync(dir)) refuse(`${dir} exists already`);
if (![undefined, 'image', 'packages'].includes(values.only)) refuse('--only takes image or packages');
const problem = repositoryProblem(repository);
if (problem) refuse(problem);

const folder = resolve(dir);
process.chdir(join(import.meta.dirname, '../..'));
mkdirSync(folder, { recursive: true });
// Imported late, because only the packages need the repository's dependencies.
if (values.only !== 'image') await (await import('./packages.ts')).writePackages(folder, repository);
if (values.only !== 'packages')
  await (await import('./image.ts')).writeImage(folder, repository, values.source);
if (values.only === undefined) await writeChecksums(folder);
for (const name of readdirSync(folder)) console.log(join(dir, name));
