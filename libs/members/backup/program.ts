import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { finished, type Readable } from 'node:stream';
import { QuorateError } from '../../errors/catalogue.ts';
import { folders } from './job.ts';

/** What a program is told here is in no list of processes. */
export const settingsFile = join(folders.program, 'settings');

/** So much of what it complains about is told, in characters. */
const mostWords = 1000;

/**
 * What a program writes that was brought from the database's own image. Its own loader starts it, with its own libraries: those
 * of our image may be too old for it. `settings` are in their file while it runs. It throws where the program fails,
 * or its `input` does.
 */
export async function* outputOf(
  program: string,
  args: string[],
  settings: string,
  signal: AbortSignal,
  input?: Readable,
): AsyncGenerator<Buffer> {
  const folder = folders.program;
  const path = join(folder, basename(program));
  if (!existsSync(path))
    throw new QuorateError('CONFIG_INVALID', `the image of the members has no ${program}, or it is a script`);
  // One that is linked statically has none.
  const loader = readdirSync(folder).find((name) => /^ld-.*\.so/.test(name));
  const own = loader ? ['--library-path', folder, path] : [];
  await writeFile(settingsFile, settings, { mode: 0o600 });
  const running = spawn(loader ? join(folder, loader) : path, [...own, ...args], { signal });
  // One that ends before it has read all says why by itself.
  running.stdin.on('error', () => undefined);
  // It must not take a part of its input for all of it.
  if (input) finished(input, (error) => error && running.kill('SIGKILL'));
  if (input) input.pipe(running.stdin);
  else running.stdin.end();
  const ended = once(running, 'close');
  ended.catch(() => undefined);
  let words = '';
  running.stderr.setEncoding('utf8').on('data', (text: string) => {
    words = (words + text).slice(-mostWords);
  });
  try {
    yield* running.stdout;
    const [code] = await ended;
    if (input?.errored) throw input.errored;
    if (code !== 0) throw new Error(`${program} has failed: ${words.trim()}`);
  } finally {
    running.kill();
    input?.destroy();
    await rm(settingsFile);
  }
}
