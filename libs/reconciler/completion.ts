import type { KubeObject } from '../kube/object.ts';
import type { ActContext, Engine, ObserveContext } from './contract.ts';

/** A resource with the fields that its manifest leaves out. */
export interface Completion {
  resource: KubeObject;
  /**
   * Writes the fields, and returns the resource as it is stored then. `moved` if it has changed since it was read. A cluster that
   * runs is reconciled even if the write fails, so only the others throw.
   */
  store(write: ActContext): Promise<KubeObject | 'moved'>;
}

/** The resource as a worker would complete it. Nothing is written. */
export const completed = async (
  engine: Engine,
  context: ObserveContext & { resource: KubeObject },
): Promise<KubeObject> => (await engine.complete?.(context))?.resource ?? context.resource;
