import { execFileSync } from 'node:child_process';
import {
  chmodSync,
  cpSync,
  globSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { compilingRuns } from './compile.ts';
import { installPage } from './console.ts';
import { user } from './system.ts';

const repository = dirname(dirname(dirname(fileURLToPath(import.meta.url))));

export const services = ['watcher', 'worker', 'observer'];

const programs = [...services, 'operator', 'backup', 'companion', 'cli', 'console', 'node-agent'];
const sources = ['package.json', 'LICENSE', 'libs', ...programs.map((name) => `services/${name}`)];
/** Test support and local tooling, which the image omits. */
const notOurs =
  /^services\/(cli\/(bin|processes|toolchain)|console\/page)(\/|$)|\/(testing|sandbox)(\/|$)|\.test\.ts$/;
/** Files of packages that no program reads: declarations, maps, documentation. */
const notRun = ['**/*.d.ts', '**/*.d.mts', '**/*.d.cts', '**/*.map', '**/*.md', '**/*.markdown'];

/** The services, the packages that they need at run time, and their compiled code, in `/app`; and `quorate`. */
export function installApp(root: string): void {
  const app = join(root, 'app');
  mkdirSync(app, { recursive: true });
  for (const source of sources) {
    cpSync(join(repository, source), join(app, source), {
      recursive: true,
      filter: (path) => !notOurs.test(path.slice(repository.length + 1)),
    });
  }
  installPage(repository, app);
  installPackages(app);
  compile(root);
  // The builder's umask may hide files from the image's user.
  execFileSync('chmod', ['-R', 'a+rX,go-w', app]);
  const commandLine = join(root, 'usr/local/bin/quorate');
  cpSync(join(import.meta.dirname, 'quorate.cjs'), commandLine);
  chmodSync(commandLine, 0o755);
}

function installPackages(app: string): void {
  const recipe = ['package-lock.json', '.npmrc'];
  for (const file of recipe) cpSync(join(repository, file), join(app, file));
  const options = ['--omit=dev', '--omit=optional', '--ignore-scripts', '--prefer-offline'];
  execFileSync('npm', ['ci', ...options], { cwd: app, stdio: ['ignore', 'ignore', 'inherit'] });
  for (const file of recipe) rmSync(join(app, file));
  const modules = join(app, 'node_modules');
  // koffi's binary is an optional package. `installPage` has ensured that the repository has it.
  const binary = `@koromix/koffi-linux-${process.arch}`;
  cpSync(join(repository, 'node_modules', binary), join(modules, binary), {
    recursive: true,
    filter: (path) => !/\/musl_\w+$/.test(path),
  });
  for (const name of ['.bin', '@types']) rmSync(join(modules, name), { recursive: true, force: true });
  for (const path of globSync(notRun, { cwd: modules })) {
    const file = join(modules, path);
    if (statSync(file).isFile()) rmSync(file);
  }
}

/** Starts every program once, to check that nothing is missing and to fill the compile cache. */
function compile(root: string): void {
  const compiled = join(root, 'app/compiled');
  for (const args of compilingRuns(join(root, 'app'), programs)) {
    execFileSync(join(root, 'usr/local/bin/node'), args, {
      env: { NODE_COMPILE_CACHE: compiled, NODE_COMPILE_CACHE_PORTABLE: '1' },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
  }
  // The name of Node's cache folder ends in the uid.
  for (const folder of readdirSync(compiled)) {
    const forUser = (id: number): string => folder.replace(/\d+$/, String(id));
    renameSync(join(compiled, folder), join(compiled, forUser(user.id)));
    // The node agent runs as root.
    symlinkSync(forUser(user.id), join(compiled, forUser(0)));
  }
}
