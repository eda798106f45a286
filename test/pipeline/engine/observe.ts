import { request } from 'undici';
import { messageOf } from '../../../libs/errors/catalogue.ts';
import { type Answer, labelsOf, type ObserveContext } from '../../../libs/reconciler/contract.ts';
import { configMapType, type ToySpec } from './resource.ts';

export interface ToyFacts {
  namespace: string;
  name: string;
  /** The uid of the resource; `null` where there is none. */
  owner: string | null;
  configMaps: Answer<{ name: string; uid: string; resourceVersion: string; value: string }[]>;
  /** The member and its response; `null` if the cluster has none. */
  member: { url: string; answer: Answer<string> } | null;
}

/** In milliseconds; longer than any member of a test or a benchmark takes. */
const answerTimeoutMs = 5000;

/** Like any engine, lists each owned kind and queries each member. */
export async function observe({ key, kube, resource, signal }: ObserveContext): Promise<ToyFacts> {
  const { memberUrl } = (resource?.['spec'] ?? {}) as Partial<ToySpec>;
  const [configMaps, member] = await Promise.all([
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
      : answer(() => askMember(memberUrl, signal)).then((report) => ({ url: memberUrl, answer: report })),
  ]);
  const { namespace, name } = key;
  return { namespace, name, owner: resource?.metadata.uid ?? null, configMaps, member };
}

/** Queries the member as cheaply as possible, since that cost is not what is measured. */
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
