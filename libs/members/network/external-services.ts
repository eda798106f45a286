import type { Step } from '../../reconciler/contract.ts';
import type { PodFact } from '../facts/facts.ts';
import { addressOf, externalServiceName, memberName, memberNumber } from '../names.ts';
import { isForClients } from '../objects/groups.ts';
import { addressAnnotation, externalService } from '../objects/services.ts';
import type { Template } from '../rules.ts';
import { advertisedBy, externalNames } from '../spec/external-access.ts';
import { seedNumbers } from '../state/stored.ts';
import { deletions } from '../steps/deletions.ts';
import { certificateIn } from '../tls/certificates.ts';
import { ownCertificate } from '../tls/files.ts';
import { highestNumber, type World, wantedNames } from '../world.ts';

/**
 * The Services of `spec.externalAccess`: one for the cluster, and one for each member if clients connect to particular members. The
 * template has that part of the spec as `external` if the database advertises addresses to its clients, and otherwise as `exposed`.
 *
 * A member that advertises its address learns it at start. The address is usable once the certificate covers it and, unless the
 * Service is a LoadBalancer, a node port is assigned. A member without a known address serves internal clients, and is not restarted
 * for external access until there is one.
 */

/** The key of the external address in a pod's settings. A pod that records this part of the spec was created with such an address. */
export const externalPath = 'spec.externalAccess';

const tellsAddress = ({ madeWith }: PodFact): boolean => madeWith?.parts[externalPath] !== undefined;

/** Whether the certificate covers the external names in the spec. */
export function isCertified(world: World): boolean {
  if (!advertisedBy(world.template)) return true;
  const certificate = certificateIn(world, ownCertificate(world.cluster.name));
  return externalNames(world.template).every((name) => certificate?.names.includes(name));
}

const serviceOf = ({ services, cluster }: World, number: number) =>
  services.find(({ name, deleting }) => name === externalServiceName(cluster.name, number) && !deleting);

/** The member's external address according to the spec, once it is usable. */
function newAddress(world: World, number: number): string | undefined {
  const { template, cluster } = world;
  const advertised = advertisedBy(template);
  if (!advertised || !isCertified(world)) return undefined;
  const { type, host, port } = advertised;
  if (type === 'LoadBalancer') return addressOf(`${memberName(cluster.name, number)}.${host}`, port);
  const { nodePort } = serviceOf(world, number)?.external ?? {};
  return nodePort === undefined ? undefined : addressOf(host, nodePort);
}

/** Falls back to the previous address, so that a member that restarts meanwhile stays reachable. */
export const externalAddressOf = (world: World, number: number): string | undefined =>
  advertisedBy(world.template) &&
  (newAddress(world, number) ?? serviceOf(world, number)?.external?.annotations[addressAnnotation]);

/** Why the member is not externally reachable as specified, if so. */
export function whyNotExposed(world: World, number: number): string | undefined {
  const { cluster, template } = world;
  const advertised = advertisedBy(template);
  if (!advertised || !isForClients(world, number) || newAddress(world, number) !== undefined)
    return undefined;
  return isCertified(world)
    ? `Service ${externalServiceName(cluster.name, number)} has no port yet`
    : `the certificate in Secret ${ownCertificate(cluster.name).secret} does not cover ${advertised.host} yet`;
}

/** The template with the member's external address, once known. */
export function withAddress(world: World, number: number): Template {
  const { template } = world;
  const address = externalAddressOf(world, number);
  if (address === undefined) return template;
  // A change of `settings` restarts the pod. An engine that gives running members their address needs no restart.
  if (world.rules.advertisesOnline) return { ...template, externalAddress: address };
  return {
    ...template,
    externalAddress: address,
    settings: { ...template.settings, [externalPath]: address },
  };
}

/** This part of the spec cannot be compared while the member's address is unknown. */
export const isAddressAwaited = (template: Template, part: string): boolean =>
  part === externalPath && advertisedBy(template) !== undefined && template.externalAddress === undefined;

/** The ordinals of the members that get an external Service of their own. */
function servedNumbers(world: World): number[] {
  const { external, exposed, hasMemberAddresses } = world.template;
  if (!external && !(exposed && hasMemberAddresses)) return [];
  return clientMemberNumbers(world);
}

/** The ordinals of the members that clients connect to, including those to be created next. */
export const clientMemberNumbers = (world: World): number[] =>
  expectedNumbers(world).filter((number) => isForClients(world, number));

/** The ordinals of the existing members and of those to be created next, so that each has its Service and address when it starts. */
function expectedNumbers(world: World): number[] {
  const { cluster, notes, rules, template } = world;
  const here = wantedNames(world).flatMap((name) => memberNumber(cluster.name, name) ?? []);
  if (rules.isGapless) return here;
  if (notes && !notes.formed) return [...new Set([...here, ...seedNumbers(notes)])];
  const next = highestNumber(world) + 1;
  const missing = Math.max(0, template.members - here.length);
  return [...here, ...Array.from({ length: missing }, (_, index) => next + index)];
}

/** The desired external Services: one for the cluster, and one per member. */
export function externalServices(world: World, formed: boolean) {
  const { rules, cluster, template } = world;
  if (!template.external && !template.exposed) return [];
  const numbers = servedNumbers(world);
  return [
    externalService(rules, cluster, template, formed, undefined),
    ...numbers.map((number) => externalService(rules, cluster, withAddress(world, number), formed, number)),
  ];
}

/** Deletes unused external Services. A Service stays while a member's pod still advertises its address. */
export function deleteExternalServices(world: World): Step[] {
  const { cluster, services, pods, template } = world;
  const all = externalServiceName(cluster.name);
  const wanted = servedNumbers(world);
  const isUnused = ({ name }: { name: string }): boolean => {
    if (name === all) return !template.external && !template.exposed && !pods.some(tellsAddress);
    const number = memberNumber(all, name);
    if (number === undefined || wanted.includes(number)) return false;
    return !pods.some((pod) => pod.name === memberName(cluster.name, number) && tellsAddress(pod));
  };
  return deletions({ type: 'service', objects: services.filter(isUnused) }, 'no member needs it any more');
}
