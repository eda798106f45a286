import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { finished, type Readable } from 'node:stream';
import { QuorateError } from '../../errors/catalogue.ts';
import { folders } from './job.ts';

/** Settings go into a file, to keep them out of the process list. */
export const settingsFile = join(folders.program, 'settings');

/** Maximum characters of error output to report. */
const maxWords = 1000;

/**
 * Streams the output of a binary copied from the database's image. It runs with its own loader and libraries, because
 * ours may be too old. The `settings` file exists while it runs, or it gets them as variables. Throws if the binary or its `input` fails.
 */
export async function* outputOf(
  program: string,
  args: string[],
  settings: string | Record<string, string>,
  signal: AbortSignal,
  input?: Readable,
): AsyncGenerator<Buffer> {
  const folder = folders.program;
  const path = join(folder, basename(program));
  if (!existsSync(path))
    throw new QuorateError('CONFIG_INVALID', `the members' image has no ${program}, or it is a script`);
  // A statically linked binary has no loader.
  const loader = readdirSync(folder).find((name) => /^ld-.*\.so/.test(name));
  const own = loader ? ['--library-path', folder, path] : [];
  const hasFile = typeof settings === 'string';
  if (hasFile) await writeFile(settingsFile, settings, { mode: 0o600 });
  const env = { ...process.env, ...(!hasFile && settings) };
  const running = spawn(loader ? join(folder, loader) : path, [...own, ...args], { signal, env });
  // A program that exits before reading all input reports its own error.
  running.stdin.on('error', () => undefined);
  // It must not mistake truncated input for complete input.
  if (input) finished(input, (error) => error && running.kill('SIGKILL'));
  if (input) input.pipe(running.stdin);
  else running.stdin.end();
  const ended = once(running, 'close');
  ended.catch(() => undefined);
  let words = '';
  running.stderr.setEncoding('utf8').on('data', (text: string) => {
    words = (words + text).slice(-maxWords);
  });
  try {
    yield* running.stdout;
    const [code] = await ended;
    if (input?.errored) throw input.errored;
    if (code !== 0) throw new Error(`${program} failed: ${words.trim()}`);
  } finally {
    running.kill();
    input?.destroy();
    if (hasFile) await rm(settingsFile, { force: true });
  }
}
