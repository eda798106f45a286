import { isError } from '../../../libs/errors/catalogue.ts';
import {
  type Foreseen,
  foreseeDeletion,
  foreseeEdit,
  type Looking,
} from '../../../libs/inspect/forecast/forecast.ts';
import type { Manifest } from '../../../libs/inspect/forecast/manifest.ts';
import type { ClusterKey } from '../../../libs/kube/key.ts';
import type { Engine } from '../../../libs/reconciler/contract.ts';
import { installed } from './connect.ts';

/**
 * A forecast queries the members, which a laptop cannot reach. So it runs in the installed Quorate, if the user may
 * exec there.
 */

export const planEdit = (looking: Looking, manifest: Manifest): Promise<Foreseen> =>
  thereOrHere(looking, manifest, () => foreseeEdit(looking, manifest));

export const planDeletion = (looking: Looking, engine: Engine, key: ClusterKey): Promise<Foreseen> =>
  thereOrHere(looking, key, () => foreseeDeletion(looking, engine, key));

async function thereOrHere(
  { signal }: Looking,
  asked: Manifest | ClusterKey,
  here: () => Promise<Foreseen>,
): Promise<Foreseen> {
  const there = await installed()
    ?.foresee(asked, signal)
    .catch((error: unknown) => {
      if (!isError(error, 'KUBE_FORBIDDEN')) throw error;
    });
  return there ?? here();
}
