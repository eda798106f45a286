import { request } from 'undici';
import { isError, messageOf } from '../../../libs/errors/catalogue.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import type { ActContext, Engine, StepOutcome } from '../../../libs/reconciler/contract.ts';
import { askMember, observe, type ToyFacts } from './observe.ts';
import {
  type BeginChore,
  choreUnderWay,
  engineName,
  type NoteChore,
  plan,
  type WriteConfigMap,
} from './plan.ts';
import { choreResource, choreType, configMapType, type ToySpec, toyOf, toyResource } from './resource.ts';

/**
 * The smallest engine there can be, for what is true of every engine and for what everything but an application costs:
 * it reads, decides, writes and is woken as any other, and what it runs is one ConfigMap.
 */
export const toyEngine: Engine<ToySpec, ToyFacts> = {
  name: engineName,
  version: 1,
  resource: toyResource,
  owned: [configMapType],
  related: [{ resource: choreResource, clusterOf: toyOf }],
  observe,
  plan,
  look: {
    answers({ name, member, chores }) {
      // How far a Chore is, the member does not say by itself.
      if (choreUnderWay(chores)) return undefined;
      if (member === null) return {};
      return member.answer.ok ? { [name]: { address: member.url, answer: member.answer.value } } : undefined;
    },
    ask: askMember,
  },
  steps: { writeConfigMap, noteChore, beginChore },
};

/** Makes the ConfigMap, or changes the one that was seen, unless somebody has done so since. */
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

/** Notes how far the Chore is, unless anybody has changed it since it was seen. */
async function noteChore(args: NoteChore, { kube, key, signal }: ActContext): Promise<StepOutcome> {
  const { name, uid, resourceVersion, phase } = args;
  const change = { metadata: { uid, resourceVersion }, status: { phase } };
  try {
    await kube.patchStatus(choreType, key.namespace, name, change, signal);
    return { outcome: 'done', object: { kind: choreType.kind, name, uid } };
  } catch (error) {
    if (isError(error, 'KUBE_CONFLICT')) return { outcome: 'moved', detail: messageOf(error) };
    throw error;
  }
}

/** Has the member begin, and does not wait for the end. */
async function beginChore({ url, takesMs }: BeginChore, { signal }: ActContext): Promise<StepOutcome> {
  const { statusCode, body } = await request(url, {
    method: 'PUT',
    body: JSON.stringify({ takesMs }),
    signal,
  });
  await body.dump();
  if (statusCode !== 200) throw new Error(`the member answers ${statusCode}`);
  return { outcome: 'done' };
}
