import { setTimeout as sleep } from 'node:timers/promises';
import type { Binding, Driver } from './driver.ts';
import { briefly } from './drivers/support/scope.ts';
import { textOf } from './writer.ts';

/** The applications of tenants. Each keeps its connection for a while, as a pool does. */

export interface TeamWrites {
  writes: number;
  errors: string[];
}

export function teamsOf({ session }: Driver) {
  const seen = new Map<string, TeamWrites>();
  const runAll = (
    binding: Binding,
    statements: string[],
    limitMs: number,
    after: () => unknown,
  ): Promise<void> =>
    briefly(async () => {
      const run = await session?.(binding);
      for (const statement of statements) await run?.(statement).then(after);
    }, limitMs);
  return {
    runAs: (binding: Binding, statements: string[]) => runAll(binding, statements, 300_000, () => undefined),
    async writeAsTeam(team: string, binding: Binding, statement: string): Promise<void> {
      if (seen.has(team)) return;
      const own: TeamWrites = { writes: 0, errors: [] };
      seen.set(team, own);
      async function write(): Promise<never> {
        for (;;)
          await runAll(binding, Array(50).fill(statement), 60_000, () => sleep(100, own.writes++)).catch(
            (error: unknown) => sleep(500, own.errors.push(textOf(error))),
          );
      }
      void write();
    },
    async writesOfTeam(team: string): Promise<TeamWrites> {
      const own = seen.get(team) ?? { writes: 0, errors: [] };
      const found = { ...own };
      Object.assign(own, { writes: 0, errors: [] });
      return found;
    },
  };
}
