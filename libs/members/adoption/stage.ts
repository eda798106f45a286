import { type Adopt, adoptOf, consentFor, consentLabel } from '../spec/adoption.ts';
import type { SourceSpec } from '../spec/source.ts';
import type { World } from '../world.ts';
import {
  type AdoptionFact,
  type ForeignService,
  isSeen,
  type OtherPod,
  type ServiceBefore,
  type Workload,
  wrongHostIn,
} from './facts.ts';
import { beforeOf, serviceProblem } from './services.ts';

/**
 * In an adoption, a cluster copies a database that Quorate did not create (the source), and takes over its Services. This file tells
 * how far that is, and what stands in its way. Pure.
 *
 * The stage follows from the stored phase (state/source.ts), and from `pausedMs`, the time at which the cutover paused the clients:
 *
 *     phase                   pausedMs   the clients reach
 *     Following, Draining     unset      the source, while the cluster copies and compares it
 *     Draining, Detaching     set        nothing, while the cluster takes the last writes and is promoted
 *     CleaningUp, Promoted    set        the cluster
 *     Following               set        the source again, after a cutover that has failed
 */

export interface Adopted {
  name: string;
  service: ForeignService;
  /** The Service as it was before Quorate first changed it. */
  before: ServiceBefore;
}

export interface Adoption extends Omit<AdoptionFact, 'services' | 'workloads'> {
  adopt: Adopt;
  /** Where the Services must lead. `nowhere` is the pause: the time of the cutover in which clients reach neither side. */
  clients: 'source' | 'nowhere' | 'cluster';
  /** The Services and workloads that exist, and whose owner has set the consent label. */
  services: Adopted[];
  workloads: [reference: string, Workload][];
  /** The other objects that `adopt` lists, as kubectl names them. */
  lacking: [reference: string, why: 'missing' | 'unlabelled'][];
}

export const askedAdopt = ({ spec }: Pick<World, 'spec'>): Adopt | undefined =>
  (spec as { source?: SourceSpec }).source?.adopt;

/** `undefined` if the cluster adopts nothing, or if the adopted objects could not be read. */
export function adoptionOf(world: World): Adoption | undefined {
  const { facts, notes, spec, template } = world;
  const asked = (spec as { source?: SourceSpec }).source;
  const state = notes?.source;
  const adopt = adoptOf(asked, state);
  if (!adopt || !facts.adoption?.ok) return undefined;
  const { value } = facts.adoption;
  // From the pause on, the recorded copy of `spec.source` counts, and edits do not.
  const sourceInForce = state?.adoption?.pausedMs === undefined ? (asked ?? state?.spec) : state.spec;
  const port = sourceInForce?.port;
  const workloads = adopt.workloads.flatMap((reference): Adoption['workloads'] => {
    const workload = value.workloads[reference];
    return isSeen(workload) ? [[reference, workload]] : [];
  });
  const services = adopt.services.flatMap((name) => {
    const service = value.services[name];
    if (!isSeen(service)) return [];
    const before =
      service.before ??
      beforeOf(name, service, workloads, port ?? template.ports.client, template.companion?.port);
    return { name, service, before };
  });
  const lacking = [
    ...adopt.workloads.map((reference) => [reference, value.workloads[reference]] as const),
    ...adopt.services.map((name) => [`service/${name}`, value.services[name]] as const),
  ].flatMap(([reference, named = 'missing']): Adoption['lacking'] =>
    typeof named === 'string' ? [[reference, named]] : [],
  );
  return { ...value, adopt, clients: whereClientsGo(notes), services, workloads, lacking };
}

function whereClientsGo(notes: World['notes']): Adoption['clients'] {
  const state = notes?.source;
  // A promotion that has failed returns to Following, and keeps `pausedMs` until the source is reopened.
  if (state?.adoption?.pausedMs === undefined || state.phase === 'Following') return 'source';
  const isPromoted = state.phase === 'CleaningUp' || state.phase === 'Promoted';
  return isPromoted ? 'cluster' : 'nowhere';
}

/** The pods that must prove to be replicas of the source (own-data.ts). None during the pause, which may cut replicas off from it. */
export const otherPodsOf = (world: World): OtherPod[] =>
  (world.notes?.source?.adoption?.pausedMs === undefined && adoptionOf(world)?.otherPods) || [];

export const labelCommand = ({ rules, cluster }: World, reference: string): string =>
  `kubectl label ${reference} ${consentLabel}=${consentFor(rules.name, cluster.name)} -n ${cluster.namespace}`;

/** Why the clients cannot be moved, each with its remedy. */
export function obstaclesOf(world: World, adoption: Adoption): string[] {
  const { cluster, template, spec } = world;
  const { lacking, services, workloads } = adoption;
  const { host, port = template.ports.client } = (spec as { source?: SourceSpec }).source ?? {};
  const ports = { source: port, member: template.ports.client };
  return [
    ...lacking.map(([reference, why]) =>
      why === 'missing'
        ? `${reference} does not exist`
        : `${reference} lacks its owner's consent: ${labelCommand(world, reference)}`,
    ),
    ...[wrongHostIn(adoption, host)?.problem ?? []].flat(),
    ...services.flatMap(({ name, service, before }) => serviceProblem(name, service, before, ports) ?? []),
    ...(adoption.problems ?? []),
    ...workloads.flatMap(([reference, { deletesPvcs }]) =>
      deletesPvcs
        ? `${reference} would lose its PVCs: kubectl patch ${reference} -n ${cluster.namespace} -p '${JSON.stringify(retaining)}'`
        : [],
    ),
  ];
}

/** The patch with which a StatefulSet keeps its PVCs when it is scaled to zero or deleted. */
export const retaining = {
  spec: { persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Retain', whenScaled: 'Retain' } },
};
