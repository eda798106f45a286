import type { Step } from '../../reconciler/contract.ts';
import type { PodFact } from '../facts/facts.ts';
import { addressOf, externalServiceName, memberName, memberNumber } from '../names.ts';
import type { Template } from '../rules.ts';
import { externalNames } from '../spec/external-access.ts';
import { isForClients } from '../spec/groups.ts';
import { seedNumbers } from '../state.ts';
import { deletions } from '../steps/deletions.ts';
import { certificateIn, ownCertificate } from '../tls/certificates.ts';
import { highestNumber, type World, wantedNames } from '../world.ts';
import { addressAnnotation, externalService } from './services.ts';

/**
 * Clients outside the Kubernetes cluster, where members send clients to each other: so each member has a service of its own, and tells its
 * address there. It learns that when it starts. A member whose address nobody knows yet serves those inside, and never restarts in vain.
 */

/** How a pod says that it was made with an address outside. */
export const externalPath = 'spec.externalAccess';

const tellsAddress = ({ madeWith }: PodFact): boolean => madeWith?.parts[externalPath] !== undefined;

/** Whether clients would trust members by the names that the spec asks for. */
export function isCertified(world: World): boolean {
  const certificate = certificateIn(world, ownCertificate(world.cluster.name));
  return externalNames(world.template).every((name) => certificate?.names.includes(name));
}

const serviceOf = ({ services, cluster }: World, number: number) =>
  services.find(({ name, deleting }) => name === externalServiceName(cluster.name, number) && !deleting);

/** Where the spec wants clients outside to reach this member, if they can. */
function newAddress(world: World, number: number): string | undefined {
  const { template, cluster } = world;
  if (!template.external || !isCertified(world)) return undefined;
  const { type, host, port } = template.external;
  if (type === 'LoadBalancer') return addressOf(`${memberName(cluster.name, number)}.${host}`, port);
  const { nodePort } = serviceOf(world, number)?.external ?? {};
  return nodePort === undefined ? undefined : addressOf(host, nodePort);
}

/** The same; or as long as they cannot, where they did before, so that a member that restarts meanwhile is still found. */
const externalAddress = (world: World, number: number): string | undefined =>
  world.template.external &&
  (newAddress(world, number) ?? serviceOf(world, number)?.external?.annotations[addressAnnotation]);

/** Why clients outside do not reach this member as the spec asks for, if so. */
export function whyUnreached(world: World, number: number): string | undefined {
  const { cluster, template } = world;
  if (!template.external || !isForClients(world, number) || newAddress(world, number) !== undefined)
    return undefined;
  return isCertified(world)
    ? `the service ${externalServiceName(cluster.name, number)} has no port yet`
    : `the certificate in the secret ${ownCertificate(cluster.name).secret} is not good for ${template.external.host} yet`;
}

/** The template with this member's own address outside, as soon as that is known. */
export function withAddress(world: World, number: number): Template {
  const { template } = world;
  const address = externalAddress(world, number);
  if (address === undefined) return template;
  return {
    ...template,
    externalAddress: address,
    settings: { ...template.settings, [externalPath]: address },
  };
}

/** Whether this part of the spec cannot be compared, since the address of the member is not known. */
export const isAddressAwaited = ({ external, externalAddress: known }: Template, part: string): boolean =>
  part === externalPath && external !== undefined && known === undefined;

const servedNumbers = (world: World): number[] =>
  expectedNumbers(world).filter((number) => isForClients(world, number));

/** All members that are there, and those that come next: each begins with its address. */
function expectedNumbers(world: World): number[] {
  const { cluster, notes, rules, template } = world;
  const here = wantedNames(world).flatMap((name) => memberNumber(cluster.name, name) ?? []);
  if (rules.isGapless) return here;
  if (notes && !notes.formed) return [...new Set([...here, ...seedNumbers(notes)])];
  const next = highestNumber(world) + 1;
  const missing = Math.max(0, template.members - here.length);
  return [...here, ...Array.from({ length: missing }, (_, index) => next + index)];
}

/** The services by which clients outside come to all members, and to each: as they should be. */
export const externalServices = (world: World, formed: boolean) =>
  world.template.external
    ? [undefined, ...servedNumbers(world)].map((number) =>
        externalService(
          ...([world.rules, world.cluster] as const),
          number === undefined ? world.template : withAddress(world, number),
          ...([formed, number] as const),
        ),
      )
    : [];

/** Steps for those that nobody needs any more. As long as a member sends clients to its service, that stays. */
export function endExternalServices(world: World): Step[] {
  const { cluster, services, pods, template } = world;
  const all = externalServiceName(cluster.name);
  const wanted = template.external ? servedNumbers(world) : [];
  const isLeft = ({ name }: { name: string }): boolean => {
    if (name === all) return !template.external && !pods.some(tellsAddress);
    const number = memberNumber(all, name);
    if (number === undefined || wanted.includes(number)) return false;
    return !pods.some((pod) => pod.name === memberName(cluster.name, number) && tellsAddress(pod));
  };
  return deletions({ type: 'service', objects: services.filter(isLeft) }, 'no member needs it any more');
}
