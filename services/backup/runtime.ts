import { setFlagsFromString } from 'node:v8';

/**
 * Large buffers start a garbage collection every few chunks. The heap is small, so one in a single step is much cheaper.
 * The flag is not in the pod's command, because recorded decisions contain that.
 */
export function collectInOneStep(): void {
  setFlagsFromString('--no-incremental-marking');
}

/** Before the exit. Without incremental marking, a compiler thread often waits for a garbage collection. */
export function collectIncrementally(): void {
  setFlagsFromString('--incremental-marking');
}
