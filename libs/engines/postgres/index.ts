import { askLog, observeLog } from '../../members/backup/observe.ts';
import { defineEngine, lookAt, timedClient } from '../../members/runtime.ts';
import { copying } from './backup/index.ts';
import { connectPostgres } from './client/client.ts';
import { example } from './example.ts';
import type { PostgresFacts } from './facts.ts';
import { planner } from './planner.ts';
import { postgresRules } from './rules.ts';
import { postgresLikeness } from './simulator/simulator.ts';
import { postgresSteps } from './steps/index.ts';

/** The PostgreSQL engine. Start reading at runbook.ts. */
export const engine = defineEngine({
  planner,
  rules: postgresRules,
  client: timedClient(connectPostgres),
  credentials: 'password',
  async observe(context, { observeMembers, isSimulated }): Promise<PostgresFacts> {
    const log = observeLog(isSimulated ? undefined : askLog, context);
    return { ...(await observeMembers()), log: await log };
  },
  look: (defaults) => lookAt({ ...defaults, watchesPrimary: true }),
  steps: postgresSteps,
  simulator: () => postgresLikeness(),
  copying,
  example,
});
