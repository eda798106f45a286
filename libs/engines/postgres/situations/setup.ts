import type { Situation } from '../../../members/index.ts';
import type { Cause } from '../../../members/status/degraded.ts';
import { digest } from '../../../reconciler/digest.ts';
import type { Setup } from '../setup.ts';
import { followsSource } from '../source/mode.ts';
import { postgresStep } from '../steps/builder.ts';
import { processOf } from '../steps/plan.ts';
import { isRunningPrimary, type World } from '../topology.ts';

/** The databases whose setup has not succeeded. A failed one is tried again with another spec or image. */
function unfinished(world: World): { setup: Setup; error: string | undefined }[] {
  const { spec, primary } = world;
  if (!isRunningPrimary(primary) || followsSource(world)) return [];
  const { access, setups = {} } = primary.report;
  const created = (spec.databases ?? []).filter(({ name, owner }) => access.databases[name] === owner);
  return [{ ...spec, name: 'app' }, ...created].flatMap(
    ({ name: database, extensions = [], initSql = [] }) => {
      const version = digest([extensions, initSql]);
      const stored = Object.hasOwn(setups, database) ? setups[database] : undefined;
      if (extensions.length + initSql.length === 0 || stored === version) return [];
      const attempt = digest([version, primary.pod.image, primary.report.version]);
      const error = stored?.startsWith(`${attempt} `) ? stored.slice(attempt.length + 1) : undefined;
      return [{ setup: { database, extensions, initSql, version, attempt }, error }];
    },
  );
}

export const settingUp: Situation<World> = {
  reason: 'DatabaseSetup',
  decide(world) {
    const { primary } = world;
    const { setup } = unfinished(world).find(({ error }) => error === undefined) ?? {};
    if (!setup || !isRunningPrimary(primary)) return undefined;
    const why = `database ${setup.database}: applying its extensions and init SQL`;
    const step = postgresStep('setUpDatabase', {
      subject: primary.name,
      why,
      args: { ...processOf(primary), setup },
    });
    return { message: why, steps: [step], requeueAfterMs: 100 };
  },
};

export const setupCauses = (world: World): Cause[] =>
  unfinished(world).flatMap(({ setup: { database }, error }) =>
    error === undefined
      ? []
      : {
          reason: 'DatabaseSetupFailed',
          object: `database ${database}`,
          sinceMs: 0,
          problem: `its extensions and init SQL were rolled back: ${error}`,
          action: `correct the spec or the image; or, to try again as it is, run: ALTER DATABASE ${database} RESET quorate.setup`,
        },
  );
