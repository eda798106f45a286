import { isError, messageOf } from '../../../libs/errors/catalogue.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { ActContext, Engine, StepOutcome } from '../../../libs/reconciler/contract.ts';
import { askMember, observe, type ToyFacts } from './observe.ts';
import { engineName, plan, type WriteConfigMap } from './plan.ts';
import { configMapType, type ToySpec, toyResource } from './resource.ts';

/**
 * A minimal engine, to test and measure everything but a database. It is triggered, reads, plans and writes like any
 * other, and manages one ConfigMap.
 */
export const toyEngine: Engine<ToySpec, ToyFacts> = {
  name: engineName,
  version: 1,
  resource: toyResource,
  owned: [configMapType],
  observe,
  plan,
  look: {
    answers({ name, member }) {
      if (member === null) return {};
      return member.answer.ok ? { [name]: { address: member.url, answer: member.answer.value } } : undefined;
    },
    ask: askMember,
  },
  steps: { writeConfigMap },
};

/** Creates the ConfigMap, or updates it unless it has changed since it was observed. */
async function writeConfigMap({ object, seen }: WriteConfigMap, context: ActContext): Promise<StepOutcome> {
  const { kube, key, signal } = context;
  const change = { metadata: seen, data: object['data'] };
  try {
    const { kind, metadata }: KubeObject =
      seen === undefined
        ? await kube.create(configMapType, object, signal)
        : await kube.patch(configMapType, key.namespace, key.name, change, signal);
    return { outcome: 'done', object: { kind, name: metadata.name, uid: metadata.uid ?? '' } };
  } catch (error) {
    if (isError(error, 'KUBE_EXISTS') || isError(error, 'KUBE_CONFLICT'))
      return { outcome: 'moved', detail: messageOf(error) };
    throw error;
  }
}
