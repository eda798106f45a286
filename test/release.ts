import { engines } from '../libs/engines/index.ts';
import { chooseParts, runParts } from './parts.ts';
import { releaseParts } from './release-parts.ts';
import { installForTests } from './support/install.ts';

/** `npm run test:release -- [PART…]`. All parts together take hours. */

const parts = chooseParts(releaseParts);
const others = releaseParts.filter((part) => !parts.includes(part)).map(({ name }) => name);
const variables = await installForTests(engines.flatMap(({ example }) => example?.servers ?? []));
await runParts(parts, variables, others.length > 0 ? [`Not run: ${others.join(', ')}.`] : []);
