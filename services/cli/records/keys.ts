import { engines } from '../../../libs/engines/index.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { readRecording } from '../../../libs/inspect/records/file.ts';
import { isRecorded } from '../../../libs/inspect/records/live.ts';
import { type ClusterKey, formatKey, parseKey } from '../../../libs/kube/key.ts';
import { didYouMean } from '../remote/inputs.ts';
import { kubeFrom, namespaceFrom } from './arguments.ts';
import { withBus } from './connection.ts';

/**
 * The clusters that an argument may mean: `<engine>/<namespace>/<name>`, `<engine>/<name>` in the given or current
 * namespace, or `<name>` of any engine. Empty if it is malformed.
 */
export function keysFrom(text: string, namespace: string | undefined): ClusterKey[] {
  const [first = '', second, ...rest] = text.split('/');
  if (rest.length > 0) return keysIn([text]);
  const within = namespaceFrom(namespace);
  if (second !== undefined) return keysIn([`${first}/${within}/${second}`]);
  return keysIn(engines.map(({ name }) => `${name}/${within}/${first}`));
}

const keysIn = (texts: string[]): ClusterKey[] => texts.flatMap((text) => parseKey(text) ?? []);

/**
 * Picks the key that exists. A single key is not checked, because its cluster may not exist yet. Throws KEY_UNCLEAR
 * unless exactly one of several exists. `suggest` ends its message if none does.
 */
export async function onlyKey(
  keys: readonly ClusterKey[],
  exists: (key: ClusterKey) => boolean | Promise<boolean>,
  suggest: () => Promise<string> = async () => '',
): Promise<ClusterKey | undefined> {
  if (keys.length < 2) return keys[0];
  const there = await Promise.all(keys.map(exists));
  const found = keys.filter((_key, index) => there[index]);
  if (found.length === 1) return found[0];
  if (found.length > 0) throw new QuorateError('KEY_UNCLEAR', `there are ${found.map(formatKey).join(', ')}`);
  const none = `namespace ${keys[0]?.namespace} has none named ${keys[0]?.name}`;
  throw new QuorateError('KEY_UNCLEAR', `${none}${await suggest()}`);
}

/** As `onlyKey`, among the clusters that have records. */
export async function recordedKey(
  text: string,
  { namespace, from, kube, dir }: { namespace?: string; from?: string; kube?: string; dir: string },
): Promise<ClusterKey | undefined> {
  const keys = keysFrom(text, namespace);
  if (keys.length < 2) return keys[0];
  if (from !== undefined) {
    const { header } = await readRecording(from);
    const recorded = keysIn(header.keys).map(({ name }) => name);
    const elsewhere = keysIn(header.keys).filter(({ name }) => name === keys[0]?.name);
    // A recording comes from another Kubernetes, so the kubeconfig's namespace says nothing about it.
    const isHere = keys.some((key) => header.keys.includes(formatKey(key)));
    if (namespace === undefined && !isHere && elsewhere.length === 1 && !text.includes('/'))
      return elsewhere[0];
    const suggest = async (): Promise<string> =>
      elsewhere.length > 0
        ? `. The recording has ${elsewhere.map(formatKey).join(', ')}`
        : didYouMean(text, recorded);
    return onlyKey(keys, (key) => header.keys.includes(formatKey(key)), suggest);
  }
  const { signal } = new AbortController();
  return withBus(dir, signal, (bus) =>
    onlyKey(keys, (key) => isRecorded(bus, { kube: kubeFrom(kube), key, signal })),
  );
}
