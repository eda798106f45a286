import { execFileSync } from 'node:child_process';
import { engines } from '../libs/engines/index.ts';
import { chooseParts, runParts } from './parts.ts';
import { releaseParts } from './release-parts.ts';
import { installForTests } from './support/install.ts';

/** `npm run test:release -- [PART…]`. `--plan` only prints the parts. */

const total = releaseParts.reduce((sum, { minutes }) => sum + minutes, 0);
for (const { name, minutes, about } of [...releaseParts, { name: 'all', minutes: total, about: '' }])
  console.log(`${name.padEnd(12)}${String(minutes).padStart(4)} min  ${about}`);
if (process.argv[2] === '--plan') process.exit(0);

const commit = (): string =>
  execFileSync('git', ['describe', '--always', '--dirty'], { encoding: 'utf8' }).trim();
const [parts, tested] = [chooseParts(releaseParts), commit()];
const others = releaseParts.filter((part) => !parts.includes(part)).map(({ name }) => name);
const variables = await installForTests(engines.flatMap(({ example }) => example?.servers ?? []));
await runParts(parts, variables, [
  ...(others.length > 0 ? [`Not run: ${others.join(', ')}.`] : []),
  `Commit: ${tested}.`,
]);
if (commit() !== tested) {
  console.error(`FAILED: the checkout has changed to ${commit()} meanwhile.`);
  process.exitCode = 1;
}
