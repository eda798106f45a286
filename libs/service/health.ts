import { messageOf } from '../errors/catalogue.ts';

/** Whether a dependency is usable. A thrown error is the reason why not. */
export type Check = () => boolean | Promise<boolean>;

/** Liveness and readiness, each as a list of problems. */
export interface Health {
  /** From now on, the service is ready while all of these hold. Before the first call it is starting. */
  ready(checks: Record<string, Check>): void;
  /** Marks the service as not ready. */
  stopping(): void;
  unready(): Promise<string[]>;
  /** Tracks work that has its own timeouts. If it outlasts them, the process is stuck and liveness fails. */
  work<Result>(what: string, run: () => Promise<Result>): Promise<Result>;
  stuck(): string[];
}

/** More than the deadlines of an observation and a step together, see libs/reconciler/limits.ts. */
const stuckAfterMs = 10 * 60_000;

export function createHealth(nowMs: () => number = () => performance.now()): Health {
  const running = new Set<{ what: string; sinceMs: number }>();
  let phase: 'starting' | 'running' | 'stopping' = 'starting';
  let checks: Record<string, Check> = {};
  return {
    ready(given) {
      checks = given;
      if (phase === 'starting') phase = 'running';
    },
    stopping() {
      phase = 'stopping';
    },
    async unready() {
      if (phase !== 'running') return [phase];
      const found = await Promise.all(Object.entries(checks).map(([name, check]) => problemOf(name, check)));
      return found.flat();
    },
    async work(what, run) {
      const entry = { what, sinceMs: nowMs() };
      running.add(entry);
      try {
        return await run();
      } finally {
        running.delete(entry);
      }
    },
    stuck() {
      return [...running].flatMap(({ what, sinceMs }) => {
        const lastsMs = nowMs() - sinceMs;
        return lastsMs > stuckAfterMs ? [`${what} has been stuck for ${Math.round(lastsMs / 1000)} s`] : [];
      });
    },
  };
}

async function problemOf(name: string, check: Check): Promise<string[]> {
  try {
    return (await check()) ? [] : [`${name} is not reachable`];
  } catch (error) {
    return [`${name}: ${messageOf(error)}`];
  }
}
