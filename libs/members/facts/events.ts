import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { withoutSecrets } from '../../reconciler/quoted-secrets.ts';
import { answer } from './answer.ts';

/** Only Events say why a pod does not start or a volume does not expand. */

const timeOf = (event: KubeObject): string => String(event['lastTimestamp'] ?? event['eventTime'] ?? '');

/** The latest Warning about this object. `undefined` also where Events cannot be read: they only explain. */
export async function lastWarning(
  { kube, key, resource, signal }: ObserveContext,
  uid: string,
): Promise<string | undefined> {
  const { namespace, name } = key;
  const fields = { 'involvedObject.uid': uid, type: 'Warning' };
  const listed = await answer(() => kube.list(resourceTypes.event, { namespace, fields, signal }));
  const last = listed.ok
    ? listed.value.items.toSorted((a, b) => timeOf(a).localeCompare(timeOf(b))).at(-1)
    : undefined;
  // A probe's Event quotes its output.
  return (
    last &&
    withoutSecrets(`${last['reason']}: ${last['message']}`, resource?.['spec'], [namespace, name])
      .slice(0, 500)
      .trim()
  );
}

/** A shorter wait needs no explanation. */
const usualMs = 20_000;

/** By the uid of each object that has been waiting for a while, its latest Warning. */
export async function readWarnings(
  context: ObserveContext,
  waiting: { uid: string; sinceMs: number }[],
): Promise<{ warnings?: Record<string, string> }> {
  const late = waiting.filter(({ sinceMs }) => Date.now() - sinceMs > usualMs);
  const read = await Promise.all(
    late.map(async ({ uid }) => [uid, await lastWarning(context, uid)] as const),
  );
  const found = read.flatMap(([uid, warning]) => (warning ? [[uid, warning] as const] : []));
  return found.length > 0 ? { warnings: Object.fromEntries(found) } : {};
}
