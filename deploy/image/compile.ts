import { globSync } from 'node:fs';
import { join } from 'node:path';

/** Backup pods and companions load these on first use. One that is not in the compile cache starts Node's type stripper, which costs seconds of CPU. */
const loadedLater = [
  'libs/engines/*/{backup,contents,source}/index.ts',
  'libs/engines/*/contents.ts',
  'libs/engines/*/*/companion.ts',
  'libs/store/{azure,folder,gcs,s3}.ts',
  'services/backup/cipher.ts',
];

/** Node's arguments for the runs that fill the compile cache. `app` is where they find the sources. */
export function compilingRuns(app: string, programs: string[]): string[][] {
  const later = globSync(loadedLater, { cwd: join(import.meta.dirname, '../..') });
  const imports = later.map((path) => `import ${JSON.stringify(join(app, path))};`);
  return [
    ...programs.map((program) => [join(app, 'services', program, 'main.ts'), '--version']),
    ['--input-type=module', '--eval', imports.join('')],
  ];
}
