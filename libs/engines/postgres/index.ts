import { observeArchiver, pollArchiver } from '../../members/backup/observe.ts';
import { defineEngine, pollMembers, timedClient } from '../../members/runtime.ts';
import { script } from '../../members/scripts/load.ts';
import { backupDriver } from './backup/index.ts';
import { connectPostgres } from './client/client.ts';
import { example } from './example.ts';
import type { PostgresFacts } from './facts.ts';
import { observeCollations } from './observe-collations.ts';
import { observeUpgrade } from './observe-upgrade.ts';
import { planner } from './planner.ts';
import { observePoolers } from './pooler/observe.ts';
import { postgresRules } from './rules.ts';
import { postgresSimulator } from './simulator/simulator.ts';
import { postgresSteps } from './steps/index.ts';

/** The PostgreSQL engine. Start reading at runbook.ts. */
export const engine = defineEngine({
  planner,
  rules: postgresRules,
  client: timedClient(connectPostgres),
  credentials: 'password',
  checksDrift: true,
  async observe(context, { observeMembers, connect, isSimulated }): Promise<PostgresFacts> {
    // The gate needs only the members, and the other pods may be on the lost node.
    if (context.isRecheck) return observeMembers();
    const log = observeArchiver(isSimulated ? undefined : pollArchiver, context);
    const facts = await observeMembers();
    return {
      ...facts,
      ...(await observePoolers(context, facts, isSimulated)),
      ...(await observeUpgrade(context, facts, connect, isSimulated)),
      ...(await observeCollations(facts, connect, context.signal)),
      log: await log,
    };
  },
  look(defaults) {
    const poll = pollMembers({ ...defaults, watchesPrimary: true });
    // A paused pooler triggers no event, and the members' answers do not show it.
    const isPaused = ({ poolers }: PostgresFacts): boolean =>
      poolers !== undefined &&
      (!poolers.ok || poolers.value.some(({ target }) => typeof target !== 'number'));
    return { ...poll, answers: (facts) => (isPaused(facts) ? undefined : poll.answers(facts)) };
  },
  steps: postgresSteps,
  simulator: ({ facts }) => postgresSimulator({ blockers: facts.upgradeBlockers }),
  copying: backupDriver,
  example,
  shell: { script: script('libs/engines/postgres/pod/shell.sh') },
});
