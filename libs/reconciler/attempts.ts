import type { KubeObject } from '../kube/object.ts';

/** On a cluster: each new value lets work run again that was held back because it had ended its worker. */
export const retryAnnotation = 'quorate.io/retry';

/**
 * Runs work that might end the process, or throws WORKER_CRASHED if it has done so too often. `what` names it for a person.
 * Deaths are counted by `id`.
 */
export type Attempt = <Result>(what: string, work: () => Promise<Result>, id?: string) => Promise<Result>;

export const unrecorded: Attempt = (_what, work) => work();

/** The count starts again with an edit of the spec, which may have removed the cause. */
export function attemptsOn(resource: KubeObject | undefined, attempt: Attempt): Attempt {
  const { uid, generation, annotations } = resource?.metadata ?? {};
  return (what, work) => attempt(what, work, [uid, generation, annotations?.[retryAnnotation], what].join());
}
