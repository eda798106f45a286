import { databaseSetup } from '../../../sdk/internal/plan.ts';
import { followsSource } from '../source/mode.ts';
import { postgresStep } from '../steps/builder.ts';
import { processOf } from '../steps/plan.ts';
import { isRunningPrimary, type World } from '../topology.ts';

export const setups = databaseSetup<World>(
  (world) => {
    const { spec, primary } = world;
    if (!isRunningPrimary(primary) || followsSource(world)) return undefined;
    const { extensions, initSql, initSqlFrom, initSqlAsSuperuser } = spec;
    return {
      access: primary.report.access,
      outcomes: primary.report.setups ?? {},
      server: [primary.pod.image, primary.report.version],
      own: { name: 'app', owner: 'app', extensions, initSql, initSqlFrom, initSqlAsSuperuser },
      stepFor: (setup, why) =>
        postgresStep('setUpDatabase', { subject: primary.name, why, args: { ...processOf(primary), setup } }),
    };
  },
  (database) => `ALTER DATABASE "${database}" RESET quorate.setup`,
);
