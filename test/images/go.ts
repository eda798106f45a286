import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';

/**
 * Compiles programs from their upstream Go modules into an image: path in the image → `package@version`. Go verifies
 * the checksums.
 */
export async function buildGoPrograms(programs: Record<string, string>, root: string): Promise<void> {
  for (const [target, source] of Object.entries(programs)) {
    // `go install` refuses a module that has `replace` directives. As a dependency, it builds.
    const cwd = await mkdtemp(`${root}.go-`);
    const go = (...args: string[]) =>
      promisify(execFile)('go', args, { cwd, env: { ...process.env, CGO_ENABLED: '0' } });
    try {
      await go('mod', 'init', 'image');
      await go('get', source);
      await go('build', '-ldflags=-s -w', '-o', join(root, target), source.replace(/@.*/, ''));
    } finally {
      await rm(cwd, { recursive: true, force: true });
    }
  }
}
