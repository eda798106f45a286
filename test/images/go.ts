import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

/** Runs `go` without cgo, and returns its output. */
export async function go(cwd: string, ...args: string[]): Promise<string> {
  const env = { ...process.env, CGO_ENABLED: '0' };
  return (await promisify(execFile)('go', args, { cwd, env })).stdout.trim();
}

/**
 * Compiles programs from their upstream Go modules into an image: path in the image → `package@version`. Go verifies
 * the checksums.
 */
export async function buildGoPrograms(programs: Record<string, string>, root: string): Promise<void> {
  for (const [target, source] of Object.entries(programs)) {
    // `go install` refuses a module that has `replace` directives. As a dependency, it builds.
    const cwd = await mkdtemp(`${root}.go-`);
    try {
      await go(cwd, 'mod', 'init', 'image');
      await go(cwd, 'get', source);
      await go(cwd, 'build', '-ldflags=-s -w', '-o', join(root, target), source.replace(/@.*/, ''));
    } finally {
      await rm(cwd, { recursive: true, force: true });
    }
  }
}

export interface GoModule {
  /** `PATH@VERSION`. */
  module: string;
  /** Its packages, relative to its root. */
  programs: string[];
  tags?: string;
}

/** Downloads `PATH@VERSION`, and returns the folder of its source. */
export async function goSourceOf(module: string): Promise<string> {
  return JSON.parse(await go(tmpdir(), 'mod', 'download', '-json', module)).Dir;
}

/** Compiles programs into `folder`, with the dependencies that their own module pins. */
export async function buildGoModule(
  { module, programs, tags = '' }: GoModule,
  folder: string,
): Promise<void> {
  const flags = ['-mod=readonly', `-tags=${tags}`, '-ldflags=-s -w', '-o', `${folder}/`];
  await go(await goSourceOf(module), 'build', ...flags, ...programs.map((program) => `./${program}`));
}
