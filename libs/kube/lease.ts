import type { Kube } from './kube.ts';
import { apiVersionOf, type KubeObject, resourceTypes } from './object.ts';

/** A Lease of `coordination.k8s.io`, as leader election uses it. */

/** The candidate that asks the holder to release the Lease. */
const wantedAnnotation = 'quorate.io/wanted-by';

/** Members that a holder could not connect to, as `ip:port`. */
const unreachableAnnotation = 'quorate.io/unreachable';

/** The `renewTime` of a renewal, a space, and the addresses that it has named. See services/worker/lost-holder.ts. */
const addressesAnnotation = 'quorate.io/holder-addresses';

export interface LeaseState {
  /** Empty if it was released, or never held. */
  holder: string;
  /** Absent if it was never held. */
  renewTime: string | undefined;
  isWanted: boolean;
  unreachable: string[];
  /** Empty unless the last renewal has named them. An earlier release leaves the annotation as it finds it. */
  holderAddresses: string[];
  resourceVersion: string;
}

export function leaseStateOf({ metadata, spec }: KubeObject): LeaseState {
  const { holderIdentity = '', renewTime } = (spec ?? {}) as { holderIdentity?: string; renewTime?: string };
  const [namedAt, addresses] = metadata.annotations?.[addressesAnnotation]?.split(' ') ?? [];
  return {
    holder: holderIdentity,
    renewTime: renewTime ?? undefined,
    isWanted: metadata.annotations?.[wantedAnnotation] !== undefined,
    unreachable: metadata.annotations?.[unreachableAnnotation]?.split(',') ?? [],
    holderAddresses: addresses && namedAt === renewTime ? addresses.split(',') : [],
    resourceVersion: metadata.resourceVersion ?? '',
  };
}

/** Each method throws as the verbs of `Kube` do. */
export interface Lease {
  read(): Promise<LeaseState | undefined>;
  /** Takes, renews or (with an empty holder) releases it. Throws KUBE_CONFLICT or KUBE_EXISTS unless it is still as `seen`. */
  write(seen: LeaseState | undefined, holder: string, unreachable?: string[]): Promise<LeaseState>;
  want(by: string): Promise<void>;
}

/** `path`: `<namespace>/<name>`. Each renewal names `ownAddresses`. */
export function leaseAt(kube: Kube, path: string, durationMs: number, ownAddresses: string[] = []): Lease {
  const [namespace = '', name = ''] = path.split('/');
  const type = resourceTypes.lease;
  const soon = () => AbortSignal.timeout(durationMs / 2);
  return {
    async read() {
      const found = await kube.get(type, namespace, name, soon());
      return found && leaseStateOf(found);
    },
    async write(seen, holderIdentity, unreachable) {
      // The API requires microsecond precision.
      const renewTime = new Date().toISOString().replace('Z', '000Z');
      const spec = { holderIdentity, renewTime, leaseDurationSeconds: Math.ceil(durationMs / 1000) };
      if (!seen) {
        const metadata = { namespace, name, labels: { 'app.kubernetes.io/name': 'quorate' } };
        const lease = { apiVersion: apiVersionOf(type), kind: type.kind, metadata, spec };
        return leaseStateOf(await kube.create(type, lease, soon()));
      }
      const isWithdrawn = seen.unreachable.length > 0 && unreachable?.length === 0;
      const annotations = {
        [addressesAnnotation]:
          holderIdentity && ownAddresses.length > 0 ? `${renewTime} ${ownAddresses.join(',')}` : null,
        ...((seen.holder !== holderIdentity || isWithdrawn) && { [wantedAnnotation]: null }),
        ...(unreachable && { [unreachableAnnotation]: unreachable.join(',') || null }),
      };
      const metadata = { resourceVersion: seen.resourceVersion, annotations };
      return leaseStateOf(await kube.patch(type, namespace, name, { metadata, spec }, soon()));
    },
    async want(by) {
      await kube.patch(
        type,
        namespace,
        name,
        { metadata: { annotations: { [wantedAnnotation]: by } } },
        soon(),
      );
    },
  };
}
