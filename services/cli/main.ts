#!/usr/bin/env node
import { enableCompileCache } from 'node:module';
import { compileCache } from '../../libs/service/cache.ts';
import { exitWhenIdle } from '../../libs/service/exit.ts';

/** The `quorate` CLI. Everything else is imported after the compile cache is enabled. */
enableCompileCache(compileCache());
const { runProgram } = await import('./program.ts');
const exitCode = await runProgram(process.argv);
// Output that a pipe has not accepted yet would be lost on exit.
await Promise.all([process.stdout, process.stderr].map(written));
// A pending connection must not keep the process alive.
exitWhenIdle(exitCode);

/** Resolves when the stream is flushed, or its reader has gone. */
async function written(stream: NodeJS.WriteStream): Promise<void> {
  stream.on('error', () => {});
  await new Promise<void>((resolve) => {
    stream.write('', () => resolve());
  });
}
