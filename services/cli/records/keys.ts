import { engines } from '../../../libs/engines/index.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { readRecording } from '../../../libs/inspect/records/file.ts';
import { isRecorded } from '../../../libs/inspect/records/live.ts';
import { type ClusterKey, formatKey, parseKey } from '../../../libs/kube/key.ts';
import { kubeFrom, namespaceFrom } from './arguments.ts';
import { withBus } from './connection.ts';

/**
 * The clusters that a person may mean by what they typed: `<engine>/<namespace>/<name>`; `<engine>/<name>` in the namespace
 * given, or else in the present one; or `<name>`, which may be of any engine. Empty where it is none of these.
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
 * The one of these clusters that there is. A single one is taken as it is, since it may be yet to come. Throws
 * KEY_UNCLEAR where there are several, or none of several.
 */
export async function onlyKey(
  keys: readonly ClusterKey[],
  exists: (key: ClusterKey) => boolean | Promise<boolean>,
): Promise<ClusterKey | undefined> {
  if (keys.length < 2) return keys[0];
  const there = await Promise.all(keys.map(exists));
  const found = keys.filter((_key, index) => there[index]);
  if (found.length === 1) return found[0];
  const [what, named] = found.length > 0 ? ['there are', found] : ['there is none of', keys];
  throw new QuorateError('KEY_UNCLEAR', `${what} ${named.map(formatKey).join(', ')}`);
}

/** The cluster that a person means, of those with records where the command reads them. */
export async function recordedKey(
  text: string,
  { namespace, from, kube, dir }: { namespace?: string; from?: string; kube?: string; dir: string },
): Promise<ClusterKey | undefined> {
  const keys = keysFrom(text, namespace);
  if (keys.length < 2) return keys[0];
  if (from !== undefined) {
    const { header } = await readRecording(from);
    return onlyKey(keys, (key) => header.keys.includes(formatKey(key)));
  }
  const { signal } = new AbortController();
  return withBus(dir, signal, (bus) =>
    onlyKey(keys, (key) => isRecorded(bus, { kube: kubeFrom(kube), key, signal })),
  );
}
