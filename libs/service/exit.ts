/** How long a forgotten socket or timer may keep the process alive. */
const graceMs = 20;

/** Ends the process, if possible by letting it run out of work. */
export function exitWhenIdle(code: number): void {
  process.exitCode = code;
  setTimeout(() => exitNow(code), graceMs).unref();
}

/**
 * `process.exit()` joins Node's threads. It hangs if a compiler thread waits for a garbage collection (nodejs/node#54918),
 * or if a file operation blocks. execve(2) ends all threads. Unlike SIGKILL, it keeps the exit code and works as PID 1.
 */
export function exitNow(code: number): never {
  const { NODE_OPTIONS: _, ...env } = process.env;
  const { execPath } = process;
  // As the last listener, so that the others clean up first.
  process.once('exit', () =>
    process.execve?.(execPath, [execPath, '--eval', `process.exitCode = ${code}`], env),
  );
  return process.exit(code);
}
