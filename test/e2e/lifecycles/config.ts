import assert from 'node:assert/strict';
import { addressesOf, type RunningCluster } from './running-cluster.ts';

/** A change of the database's own settings. */
export interface ConfigChange {
  config: object;
  /** Asks one member whether it runs with them. */
  isIn(endpoint: string): Promise<boolean>;
}

/** The phase for engines with `spec.config`: each member must report the new settings. */
export async function appliesConfig({
  lifecycle,
  patch,
  pods,
  settles,
  until,
  oneByOne,
}: RunningCluster): Promise<void> {
  const { config, isIn } = lifecycle.configChange ?? assert.fail('there is no setting to change');
  const count = pods().length;
  const having = new Set<string>();
  const ask = async () => {
    // A restarting member does not respond.
    for (const pod of pods())
      for (const endpoint of addressesOf([pod], lifecycle.port))
        if (await isIn(endpoint).catch(() => false)) having.add(pod.metadata.name);
    return having.size;
  };
  assert.equal(await ask(), 0, 'no member has them before');
  await patch({ config });
  await Promise.all([
    until('each member says that it has them', async () => (await ask()) === count),
    oneByOne('has the new settings', ({ metadata }) => having.has(metadata.name)),
  ]);
  await settles(count);
}
