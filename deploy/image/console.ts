import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';

/** Builds the page of the console into the image, which has neither its sources nor their libraries. */
export function installPage(repository: string, app: string): void {
  const run = (program: string, ...args: string[]) =>
    execFileSync(program, args, { cwd: repository, stdio: ['ignore', 'ignore', 'inherit'] });
  // Docker's build context has no node_modules.
  if (!existsSync(join(repository, 'node_modules'))) run('npm', 'ci', '--ignore-scripts', '--prefer-offline');
  run(process.execPath, 'services/console/server/page.ts', join(app, 'services/console/page.html'));
}
