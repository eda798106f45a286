import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { checkoutOf, releases } from '../releases.ts';
import { readManual } from './read.ts';

/** `npm run release:manual` stores what the manual of the last release shows, because a clone may lack that commit. */
const manual = readManual(checkoutOf(releases.at(-1) ?? ''));
writeFileSync(
  join(import.meta.dirname, 'last-release.json.gz'),
  gzipSync(JSON.stringify(manual), { level: 9 }),
);
const { version, manifests, commands, reference } = manual;
console.log(
  `${version}: ${manifests.length} manifests, ${commands.length} commands, ${reference.length} names`,
);
