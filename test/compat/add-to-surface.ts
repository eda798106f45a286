import { writeFileSync } from 'node:fs';
import { promised, surface, surfaceFile } from './surface.ts';

/** `npm run surface`: adds to surface.txt what is new. It never removes a line. */
const lines = new Set([...promised(), ...(await surface())]);
writeFileSync(surfaceFile, `${[...lines].sort().join('\n')}\n`);
