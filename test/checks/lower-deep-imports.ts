import { writeFileSync } from 'node:fs';
import { countDeepImports } from './boundary.ts';
import limits from './deep-imports.json' with { type: 'json' };
import { readSources } from './sources.ts';

/** `npm run ratchet`: lowers each engine's limit to its present count. It never raises one. */
const files = readSources();
const lowered = Object.entries(limits).map(([engine, limit]) => [
  engine,
  Math.min(limit, countDeepImports(files, engine)),
]);
writeFileSync('test/checks/deep-imports.json', `${JSON.stringify(Object.fromEntries(lowered), null, 2)}\n`);
