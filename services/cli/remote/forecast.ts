import { isError } from '../../../libs/errors/catalogue.ts';
import {
  type EditForecast,
  type ForecastContext,
  forecastDeletion,
  forecastEdit,
} from '../../../libs/inspect/forecast/forecast.ts';
import type { Manifest } from '../../../libs/inspect/forecast/manifest.ts';
import type { ClusterKey } from '../../../libs/kube/key.ts';
import type { Engine } from '../../../libs/reconciler/contract.ts';
import { installed } from './connect.ts';

/**
 * A forecast queries the members, which a laptop cannot reach. So it runs in the installed Quorate, if the user may
 * exec there.
 */

export const planEdit = (looking: ForecastContext, manifest: Manifest): Promise<EditForecast> =>
  thereOrHere(looking, manifest, () => forecastEdit(looking, manifest));

export const planDeletion = (
  looking: ForecastContext,
  engine: Engine,
  key: ClusterKey,
): Promise<EditForecast> => thereOrHere(looking, key, () => forecastDeletion(looking, engine, key));

async function thereOrHere(
  { signal }: ForecastContext,
  asked: Manifest | ClusterKey,
  here: () => Promise<EditForecast>,
): Promise<EditForecast> {
  const there = await installed()
    ?.forecastEdit(asked, signal)
    .catch((error: unknown) => {
      if (!isError(error, 'KUBE_FORBIDDEN')) throw error;
    });
  return there ?? here();
}
