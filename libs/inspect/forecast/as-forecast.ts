import { isDeepStrictEqual } from 'node:util';
import { isError, QuorateError } from '../../errors/catalogue.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import type { Kube } from '../../kube/kube.ts';
import { plain } from '../text/paint.ts';
import { writeEdit } from './edit.ts';
import type { Foreseen } from './forecast.ts';
import type { Manifest } from './manifest.ts';
import { forecastLines } from './text.ts';

/** A status that is written in between changes no plan; after so many in a row something else is going on. */
const mostTries = 5;

/** Writes an edit, where it would still do the very same that was shown. Throws PLAN_OUTDATED. */
export async function applyAsForeseen(
  kube: Kube,
  foresee: () => Promise<Foreseen>,
  manifest: Manifest,
  shown: Foreseen,
): Promise<void> {
  const { engine, key } = manifest;
  for (let tries = 0; tries < mostTries; tries++) {
    // Read before the cluster is looked at, so that the write fails where anything of it has changed since.
    const present = await kube.get(resourceTypeOf(engine.resource), key.namespace, key.name);
    const foreseen = await foresee();
    if (!isDeepStrictEqual(forecastLines(foreseen, plain), forecastLines(shown, plain))) break;
    try {
      await writeEdit(kube, manifest, present);
      return;
    } catch (error) {
      if (!isError(error, 'KUBE_CONFLICT') && !isError(error, 'KUBE_EXISTS')) throw error;
    }
  }
  throw new QuorateError('PLAN_OUTDATED', shown.key);
}
