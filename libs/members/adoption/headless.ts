import type { KubeObject } from '../../kube/object.ts';
import type { Step } from '../../reconciler/contract.ts';
import { digest, sortedJson } from '../../reconciler/digest.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import { ownerReference } from '../objects/owned.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';
import { clusterOf, type ServiceTarget, selectingNothing, sliceName } from './services.ts';
import type { Adopted, Adoption } from './stage.ts';

/**
 * Makes an adopted headless Service, and the DNS names of its pods, resolve to the cluster IP of the primary's Service. A selector for
 * the primary could not keep a name such as `db-0.db`, and a failover would wait for DNS caches. Pure.
 *
 * objects.ts takes these steps in order:
 *
 * 1. Quorate writes an EndpointSlice, which CoreDNS reads.
 * 2. The Service gets a selector that matches no pod, so Kubernetes empties its own EndpointSlices. Kubernetes would leave them stale
 *    if the selector were just removed.
 * 3. The selector is removed, so that Kubernetes leaves the Endpoints object alone. Quorate writes that object for kube-dns, which
 *    reads nothing else.
 */

/** The hostnames and database ports to publish. If no pod had a DNS name under the Service, there is one endpoint without a hostname. */
function contentOf({ template }: World, { service, before }: Adopted) {
  return {
    names: before.hosts.length > 0 ? before.hosts.map((hostname) => ({ hostname })) : [{}],
    ports: service.ports
      .filter(({ port }) => port in before.targetPorts)
      .map((each) => ({
        name: each.name ?? '',
        port: before.companionPorts?.[each.port] ?? template.ports.client,
      })),
  };
}

/** A trial EndpointSlice is labelled with this name, which no Service has. */
const noService = 'quorate-adoption-trial';

function sliceFor(world: World, each: Adopted, ip: string, isTrial: boolean): KubeObject {
  const { rules, cluster } = world;
  const { names, ports } = contentOf(world, each);
  const content = {
    addressType: ip.includes(':') ? 'IPv6' : 'IPv4',
    endpoints: names.map((named) => ({ addresses: [ip], conditions: { ready: true }, ...named })),
    ports,
  };
  const metadata = {
    name: sliceName(each.name),
    namespace: cluster.namespace,
    labels: {
      'kubernetes.io/service-name': isTrial ? noService : each.name,
      'endpointslice.kubernetes.io/managed-by': 'quorate.io',
    },
    annotations: { [madeForAnnotation]: digest(isTrial ? [content] : content) },
    ownerReferences: [ownerReference(rules, cluster)],
  };
  return { apiVersion: 'discovery.k8s.io/v1', kind: 'EndpointSlice', metadata, ...content };
}

/**
 * Step 1. No steps if the EndpointSlice is current.
 *
 * `isTrial`: the EndpointSlice has the real addresses, but belongs to no Service. It is written before the source's clients are
 * paused, so that a refusal by an admission policy shows while it costs no downtime.
 */
export function sliceSteps(
  world: World,
  each: Adopted,
  { primaryIp, slices }: Adoption,
  { isTrial }: { isTrial: boolean },
): Step[] {
  if (primaryIp === null) return [];
  const { name } = each;
  const object = sliceFor(world, each, primaryIp, isTrial);
  if (slices[name]?.madeFor === object.metadata.annotations?.[madeForAnnotation]) return [];
  const why = `Service ${name}: ${isTrial ? 'trying an EndpointSlice with' : 'resolves to'} ${primaryIp}`;
  return [sharedStep('applyEndpointSlice', { subject: name, why, args: { type: 'endpointSlice', object } })];
}

/**
 * Whether step 2 has taken effect: Kubernetes' own EndpointSlices list no pod. The Endpoints object must exist too, because step 3
 * only patches it.
 */
function isEmptied({ cluster }: World, { name, service }: Adopted, { endpoints }: Adoption): boolean {
  const found = endpoints?.[name];
  return clusterOf(service) === cluster.name && found !== undefined && !found.hasPods;
}

/** What the Service must be next: that of step 2, or that of step 3 once it is emptied. Only the latter has `leadsTo`. */
export function headlessTarget(world: World, each: Adopted, adoption: Adoption): ServiceTarget {
  const { name } = world.cluster;
  const moved = selectingNothing(name, 'moved');
  // The selector is that of step 2 or 3, unless the move has not begun or another tool has put the old one back.
  const hasMovedSelector = [moved, {}].some(
    (selector) => sortedJson(selector) === sortedJson(each.service.selector),
  );
  return hasMovedSelector && isEmptied(world, each, adoption)
    ? { ...each.before, selector: {}, leadsTo: name }
    : { ...each.before, selector: moved };
}

/** The second half of step 3: writes the Endpoints object. The caller removes the Service's selector first. */
export function endpointsSteps(world: World, each: Adopted, { primaryIp: ip, endpoints }: Adoption): Step[] {
  const { name } = each;
  const found = endpoints?.[name];
  if (ip === null || !found) return [];
  const { names, ports } = contentOf(world, each);
  const wanted = names.map(({ hostname = '' }: { hostname?: string }) => `${hostname}=${ip}`).sort();
  if (wanted.join() === found.addresses.join() && found.ownerUid === world.cluster.uid) return [];
  const metadata = {
    uid: found.uid,
    // Kubernetes need not mirror these Endpoints into an EndpointSlice, because step 1 has written one.
    labels: { 'endpointslice.kubernetes.io/skip-mirror': 'true' },
    // The Endpoints must be deleted with the cluster, because its cluster IP may then be given to another Service.
    ownerReferences: [ownerReference(world.rules, world.cluster)],
  };
  const subsets = [{ addresses: names.map((named) => ({ ip, ...named })), ports }];
  const args = { type: 'endpoints', name, patch: { metadata, subsets } } as const;
  return [
    sharedStep('writeEndpoints', { subject: name, why: `Service ${name}: its Endpoints have ${ip}`, args }),
  ];
}
