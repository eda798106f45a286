import { QuorateError } from '../errors/catalogue.ts';
import type { Copying } from '../reconciler/backup.ts';
import { engineNames } from './names.ts';

/**
 * How clusters of a database are copied. Of all engines only this is loaded: a pod that copies begins in a third of the time
 * that the rest would take.
 */
export async function copyingOf(name: string): Promise<Copying> {
  if (engineNames.some((known) => known === name))
    return ((await import(`./${name}/backup/index.ts`)) as { copying: Copying }).copying;
  // The pod's spec does not set the variable: the image that has the package does.
  const { outsideEngines } = await import('./outside.ts');
  const outside = await outsideEngines(process.env['QUORATE_ENGINES']);
  const copying = outside.find((engine) => engine.name === name)?.copying;
  if (!copying) throw new QuorateError('CONFIG_INVALID', `there is no way to copy a cluster of ${name}`);
  return copying;
}
