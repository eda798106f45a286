import type { Kube, ReadableKube } from '../kube/kube.ts';
import { withoutReadLimit } from './read-limit.ts';

/**
 * The client for one call of an engine. Every request ends with the call's signal, also if the engine passes none or another, so
 * an abandoned call can write nothing. The client has a size limit of its own, and its connections are shared.
 */
export function kubeForCall<Given extends ReadableKube | Kube>(given: Given, signal: AbortSignal): Given {
  const kube = given as Kube;
  async function send<Result>(
    passed: AbortSignal | undefined,
    request: (signal: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    signal.throwIfAborted();
    const both = passed === undefined || passed === signal ? signal : AbortSignal.any([signal, passed]);
    return withoutReadLimit(() => request(both));
  }
  const reading: Omit<ReadableKube, 'id'> = {
    get: (type, namespace, name, passed) => send(passed, (own) => kube.get(type, namespace, name, own)),
    list: (type, options) => send(options?.signal, (own) => kube.list(type, { ...options, signal: own })),
    exec: (pod, command, options) =>
      send(options.signal, (own) => kube.exec(pod, command, { ...options, signal: own })),
  };
  const writing: Omit<Kube, keyof ReadableKube | 'close'> = {
    create: (type, object, passed) => send(passed, (own) => kube.create(type, object, own)),
    dryRunCreate: (type, object, passed) => send(passed, (own) => kube.dryRunCreate(type, object, own)),
    apply: (type, object, passed) => send(passed, (own) => kube.apply(type, object, own)),
    patch: (type, namespace, name, patch, passed) =>
      send(passed, (own) => kube.patch(type, namespace, name, patch, own)),
    patchStatus: (type, namespace, name, patch, passed) =>
      send(passed, (own) => kube.patchStatus(type, namespace, name, patch, own)),
    delete: (type, namespace, name, preconditions, passed) =>
      send(passed, (own) => kube.delete(type, namespace, name, preconditions, own)),
  };
  return { ...given, ...reading, ...('create' in given && writing) };
}
