import { backupEngine } from '../controllers/backup/engine.ts';
import { withDefaults } from '../controllers/defaults/engine.ts';
import { presetEngine, withPresets } from '../controllers/preset/engine.ts';
import { restoreEngine } from '../controllers/restore/engine.ts';
import { withPartialRestores } from '../controllers/restore/partial/engine.ts';
import { stagingEngine } from '../controllers/staging/engine.ts';
import { upgradeEngine } from '../controllers/upgrade/engine.ts';
import type { Engine } from '../reconciler/contract.ts';
import { etcdRequests } from './etcd/compat/index.ts';
import { mysqlRequests } from './mysql/compat/index.ts';
import { engineNames } from './names.ts';
import { checkDistinct, outsideEngines } from './outside.ts';
import { withTenantResources } from './tenant-resources.ts';

/** The databases that Quorate runs. */
export const databases: Engine[] = await Promise.all(
  engineNames.map(async (name) => {
    const { engine } = (await import(`./${name}/index.ts`)) as { engine: Engine };
    return withTenantResources(withPresets(withDefaults(engine)));
  }),
);

databases.push(...(await outsideEngines(process.env['QUORATE_ENGINES'])).map(withDefaults).map(withPresets));

/** Everything that is reconciled: the databases and the controllers. */
export const engines: Engine[] = [
  ...databases,
  backupEngine(databases),
  withPartialRestores(restoreEngine(databases), databases),
  ...etcdRequests(databases),
  ...mysqlRequests(databases),
  presetEngine(databases),
  upgradeEngine(databases),
  stagingEngine(databases),
];

checkDistinct(engines);

/** The annotations that request a cluster-wide operator, for help texts. */
export const clusterWideAnnotations = [
  ...new Set(
    engines.flatMap(({ resource: { clusterWide } }) =>
      clusterWide ? `\`${clusterWide.annotation}: ${clusterWide.value}\`` : [],
    ),
  ),
].join(' or ');

export const engineOf = (name: string): Engine | undefined => engines.find((engine) => engine.name === name);
