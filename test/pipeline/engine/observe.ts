import { request } from 'undici';
import type { z } from 'zod';
import { messageOf } from '../../../libs/errors/catalogue.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { type Answer, labelsOf, type ObserveContext } from '../../../libs/reconciler/contract.ts';
import { type choreSpec, choreType, configMapType, type ToySpec, toyOf } from './resource.ts';

export interface ToyFacts {
  namespace: string;
  name: string;
  /** The uid of the resource; `null` where there is none. */
  owner: string | null;
  configMaps: Answer<{ name: string; uid: string; resourceVersion: string; value: string }[]>;
  /** The member and what it says; `null` where the cluster has none. */
  member: { url: string; answer: Answer<string> } | null;
  /** What the member is to do, sorted by name. */
  chores: Answer<ChoreFact[]>;
}

export interface ChoreFact {
  name: string;
  uid: string;
  resourceVersion: string;
  takesMs: number;
  phase: 'Begun' | 'Done' | null;
  /** Of one that was noted as begun: where the member knows of it, and what it says. */
  url: string;
  progress: 'unknown' | 'under way' | 'done' | null;
}

/** In milliseconds; longer than any member of a test or a benchmark takes. */
const answerTimeoutMs = 5000;

/** What any engine does: a list of each kind that it owns, and a question to each member. */
export async function observe({ key, kube, resource, signal }: ObserveContext): Promise<ToyFacts> {
  const { memberUrl, hasChores } = (resource?.['spec'] ?? {}) as Partial<ToySpec>;
  const [configMaps, member, chores] = await Promise.all([
    answer(async () => {
      const { items } = await kube.list(configMapType, {
        namespace: key.namespace,
        labels: labelsOf(key),
        signal,
      });
      return items
        .map(({ metadata: { name, uid = '', resourceVersion = '' }, data }) => {
          const { value = '' } = (data ?? {}) as { value?: string };
          return { name, uid, resourceVersion, value };
        })
        .sort((one, other) => (one.name < other.name ? -1 : 1));
    }),
    memberUrl === undefined
      ? null
      : answer(() => askMember(memberUrl, signal)).then((said) => ({ url: memberUrl, answer: said })),
    answer(async () => {
      if (memberUrl === undefined || !hasChores) return [];
      const { items } = await kube.list(choreType, { namespace: key.namespace, signal });
      const own = items.filter((chore) => toyOf(chore) === key.name);
      own.sort((one, other) => (one.metadata.name < other.metadata.name ? -1 : 1));
      return Promise.all(own.map((chore) => choreFact(chore, memberUrl, signal)));
    }),
  ]);
  const { namespace, name } = key;
  return { namespace, name, owner: resource?.metadata.uid ?? null, configMaps, member, chores };
}

async function choreFact(chore: KubeObject, memberUrl: string, signal: AbortSignal): Promise<ChoreFact> {
  const { name, uid = '', resourceVersion = '' } = chore.metadata;
  const { takesMs } = chore['spec'] as z.infer<typeof choreSpec>;
  const { phase = null } = (chore['status'] ?? {}) as { phase?: 'Begun' | 'Done' };
  const url = `${memberUrl}/chores/${uid}`;
  const progress = phase === 'Begun' ? ((await askMember(url, signal)) as ChoreFact['progress']) : null;
  return { name, uid, resourceVersion, takesMs, phase, url, progress };
}

/** What the member says of itself. It is asked with as little ado as there can be: what asking costs is not measured here. */
export async function askMember(url: string, signal: AbortSignal): Promise<string> {
  const { statusCode, body } = await request(url, { signal, headersTimeout: answerTimeoutMs });
  if (statusCode !== 200) throw new Error(`the member answers ${statusCode}`);
  return await body.text();
}

async function answer<Value>(ask: () => Promise<Value>): Promise<Answer<Value>> {
  try {
    return { ok: true, value: await ask() };
  } catch (error) {
    return { ok: false, error: messageOf(error) };
  }
}
