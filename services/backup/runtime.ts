import { setFlagsFromString } from 'node:v8';

/**
 * Large buffers start a garbage collection every few chunks. The heap is small, so one in a single step is much cheaper.
 * The flag is not in the pod's command, because recorded decisions contain that.
 */
export function collectInOneStep(): void {
  setFlagsFromString('--no-incremental-marking');
}

/** How long a forgotten socket or timer may keep the process alive. */
const graceMs = 1000;

/**
 * `process.exit()` joins V8's compiler threads, and hangs forever if one of them waits for a garbage collection
 * (nodejs/node#54918). Without incremental marking that is common. A process that runs out of work ends safely.
 */
export function exitWhenIdle(code: number): void {
  setFlagsFromString('--incremental-marking');
  process.exitCode = code;
  setTimeout(() => process.exit(code), graceMs).unref();
}
