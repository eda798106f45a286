import { execFileSync } from 'node:child_process';
import {
  cpSync,
  globSync,
  mkdirSync,
  readFileSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { movedModules } from '../../libs/sdk/moved.ts';

/**
 * `npm run prepare`: compiles the npm package into dist/, because Node runs no TypeScript under node_modules. npm calls it for
 * `npm pack` and for an installation from git. dist/ has the layout of the repository.
 */

process.chdir(join(import.meta.dirname, '../..'));
const { version, bin } = JSON.parse(readFileSync('package.json', 'utf8')) as {
  version: string;
  bin: Record<string, string>;
};

// A checkout runs from its sources. npm links the programs of dependencies, but not the project's own.
if (process.env['npm_command'] === 'exec') process.exit(0);
for (const [name, file] of Object.entries(bin)) {
  rmSync(`node_modules/.bin/${name}`, { force: true });
  symlinkSync(`../../${file}`, `node_modules/.bin/${name}`);
}
if (process.env['npm_command'] === 'ci') process.exit(0);

rmSync('dist', { recursive: true, force: true });
const run = (program: string, ...args: string[]) => execFileSync(program, args, { stdio: ['ignore', 2, 2] });
run('node_modules/.bin/tsc', '--project', 'deploy/package');
run(process.execPath, 'services/console/server/page.ts', 'dist/services/console/page.html');

const isAsset = (path: string): boolean => statSync(path).isFile() && !/\.ts$|\/testing\//.test(path);
for (const path of globSync(['libs/**', 'deploy/examples/**']).filter(isAsset))
  cpSync(path, join('dist', path));

for (const [old, current] of Object.entries(movedModules)) {
  // Test support is not in the package.
  if (current.includes('/testing/')) continue;
  const forward = `export * from './${relative(dirname(old), current).replace(/ts$/, 'js')}';\n`;
  for (const extension of ['js', 'd.ts']) write(`dist/libs/${old.replace(/ts$/, extension)}`, forward);
}

write('dist/package.json', JSON.stringify({ version, type: 'module' }));
// What the sandbox mounts as /app in place of Quorate's image, see `ownImage`.
for (const name of ['backup', 'companion'])
  write(
    `dist/app/services/${name}/main.ts`,
    `import '/node_modules/quorate/dist/services/${name}/main.js';\n`,
  );

function write(path: string, text: string): void {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
