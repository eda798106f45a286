import type { ActContext, StepAction, StepOutcome } from '../../engine/contract.ts';
import { sortedJson } from '../../engine/digest.ts';
import { resourceTypes } from '../../kube/object.ts';
import { configAnnotation } from '../objects/pod.ts';
import { type MemberTls, tlsAnnotation } from '../tls.ts';
import { patchSeen } from './objects.ts';

export interface TakeConfig {
  name: string;
  uid: string;
  /** `null` where its process does not run. */
  ip: string | null;
  text: string;
  /** How it speaks TLS from then on, where it can turn to that while it runs. */
  tls?: MemberTls;
}

/**
 * Gives a member other settings: first its process, by `take`, and then its pod, for every later start. Cut off between the
 * two, the pod still tells that it is to be done. `take` is told what the pod has had, and may answer another text for it.
 */
export function takeConfig(
  take: (ip: string, text: string, signal: AbortSignal, before: string) => Promise<void> | Promise<string>,
): StepAction {
  return async ({ name, uid, ip, text, tls }: TakeConfig, context: ActContext): Promise<StepOutcome> => {
    const { key, kube, signal } = context;
    const pod = await kube.get(resourceTypes.pod, key.namespace, name, signal);
    if (pod?.metadata.uid !== uid || pod.metadata.deletionTimestamp !== undefined)
      return { outcome: 'moved', detail: 'the pod is another one by now, or is being deleted' };
    const before = pod.metadata.annotations?.[configAnnotation] ?? '';
    const taken = ip === null ? undefined : await take(ip, text, signal, before);
    const annotations = {
      [configAnnotation]: taken ?? text,
      ...(tls && { [tlsAnnotation]: sortedJson(tls) }),
    };
    return patchSeen('pod', name, { metadata: { uid, annotations } }, context);
  };
}
