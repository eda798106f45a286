import { labels } from '../../kube/object.ts';
import type { Step } from '../../reconciler/contract.ts';
import { selector } from '../objects/owned.ts';
import { beforeAnnotation } from '../spec/adoption.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';
import { endpointsSteps, headlessTarget, sliceSteps } from './headless.ts';
import { isPaused, type ServiceTarget, selectingNothing, servicePatch, sliceName } from './services.ts';
import { type Adopted, type Adoption, adoptionOf } from './stage.ts';
import { parseWorkload } from './workloads.ts';

/**
 * Keeps the Services and workloads in `spec.source.adopt` as the recorded stage of the adoption (stage.ts) wants them. Pure.
 *
 * 1. Before the cutover, and after one that failed, the Services lead to the source: `restoring`.
 * 2. During the cutover they select no pod, which pauses the clients: `pausing`.
 * 3. After the promotion they lead to this cluster's primary (`moving`), and the old workloads are scaled to zero (`retiring`).
 *
 * upkeep.ts adds these steps to every plan. So an interrupted change is finished, and one by Helm or a GitOps controller is reverted.
 */

export function adoptionSteps(world: World): Step[] {
  const adoption = adoptionOf(world);
  if (!adoption) return [];
  const { clients, services } = adoption;
  const stepsFor = { source: restoring, nowhere: pausing, cluster: moving }[clients];
  const steps = [
    ...services.flatMap((each) => stepsFor(world, each, adoption)),
    ...unusedSlices(adoption),
    ...(clients === 'cluster' ? retiring(world, adoption) : []),
  ];
  return steps.map((step) => ({ ...step, independent: true }));
}

/** Milliseconds until the next reconcile. The adopted objects are polled, because they are not watched. */
export function adoptionDueMs(world: World): number {
  const { services = [], slices = {}, endpoints = {} } = adoptionOf(world) ?? {};
  // With kube-dns, the name has no address until the Endpoints are written.
  if (services.some(({ name, service }) => endpoints[name] && service.leadsTo === undefined)) return 500;
  return services.length + Object.keys(slices).length > 0 ? 10_000 : Infinity;
}

/** No steps if the Service already matches `target`. The patch saves the original spec in an annotation, and a restore removes that. */
function patching(
  step: 'pauseService' | 'restoreService' | 'moveService',
  { name, service, before }: Adopted,
  target: ServiceTarget,
  why: string,
): Step[] {
  const patch = servicePatch(service, target, step === 'restoreService' ? null : before);
  const args = patch && ({ type: 'service', name, patch } as const);
  return args ? [sharedStep(step, { subject: name, why: `Service ${name}: ${why}`, args })] : [];
}

/**
 * Stage 1. Only a paused Service is restored, never one that leads to the cluster: the cluster may have writes that the source lacks.
 */
function restoring(world: World, each: Adopted, adoption: Adoption): Step[] {
  if (isPaused(each.service))
    return patching('restoreService', each, each.before, 'leads to the source again');
  // Draining is the phase in which a promotion begins, so the EndpointSlice that stage 3 needs is tried out here.
  const needsTrialSlice = each.service.isHeadless && world.notes?.source?.phase === 'Draining';
  return needsTrialSlice ? sliceSteps(world, each, adoption, { isTrial: true }) : [];
}

/**
 * Stage 2. A headless Service is left as it is, because resolvers would cache that it has no address. Its clients are stopped in the
 * old database itself, which Quorate's pod `<cluster>-source` fences.
 */
const pausing = ({ cluster }: World, each: Adopted): Step[] =>
  each.service.isHeadless
    ? []
    : patching(
        'pauseService',
        each,
        { ...each.before, selector: selectingNothing(cluster.name, 'paused') },
        'refuses connections until the promotion',
      );

/** Stage 3. An ordinary Service gets a selector for the primary. A headless one goes through the three steps of headless.ts. */
function moving(world: World, each: Adopted, adoption: Adoption): Step[] {
  const { rules, cluster, template } = world;
  const { service, before } = each;
  // The first role is the one that accepts writes.
  const [role] = template.roles ?? [];
  const why =
    service.before && !isPaused(service)
      ? `was changed, and leads to ${cluster.name} again`
      : `leads to ${cluster.name}`;
  if (role === undefined) return [];
  if (!service.isHeadless) {
    const target: ServiceTarget = {
      selector: { ...selector(rules, cluster), [labels.role]: role },
      // The cluster's own Service for that role has this setting too.
      publishNotReadyAddresses: true,
      targetPorts: Object.fromEntries(
        Object.keys(before.targetPorts).map((port) => [
          port,
          before.companionPorts?.[port] ?? template.ports.client,
        ]),
      ),
    };
    return patching('moveService', each, target, why);
  }
  if (adoption.primaryIp === null) return [];
  // Step 1 of headless.ts: the EndpointSlice.
  const writing = sliceSteps(world, each, adoption, { isTrial: false });
  if (writing.length > 0) return writing;
  const target = headlessTarget(world, each, adoption);
  // Step 2: the selector that matches no pod. `leadsTo` is set once Kubernetes has emptied its own EndpointSlices.
  if (target.leadsTo === undefined) return patching('moveService', each, target, why);
  // Step 3: no selector, and Quorate's own Endpoints.
  return [
    ...patching(
      'moveService',
      each,
      target,
      'gives up its selector, so that Quorate can write its Endpoints',
    ),
    ...endpointsSteps(world, each, adoption),
  ];
}

/**
 * Deletes Quorate's EndpointSlice of a Service that has left the adoption and has pods of its own again. Otherwise the Service would
 * resolve to both those pods and this cluster.
 */
const unusedSlices = ({ slices, services }: Adoption): Step[] =>
  Object.keys(slices)
    .sort()
    .flatMap((name) => {
      const { uid = '', isUsed } = slices[name] ?? {};
      if (isUsed || services.some((each) => each.name === name)) return [];
      const args = { type: 'endpointSlice', name: sliceName(name), uid } as const;
      return sharedStep('deleteEndpointSlice', {
        subject: name,
        why: `Service ${name}: is no longer adopted`,
        args,
      });
    });

/**
 * Scales the old workloads to zero, except one whose PVCs Kubernetes would delete with its pods.
 *
 * The first workload is the source. It runs until the phase Promoted, because the source pod has to clean up in it. The workloads of
 * its replicas stop at once: under the source's DNS name they would reach this cluster.
 */
const retiring = ({ notes }: World, { adopt, workloads }: Adoption): Step[] =>
  workloads.flatMap(([reference, { uid, resourceVersion, replicas, replicasBefore, deletesPvcs }]) => {
    const isNeeded = reference === adopt.workloads[0] && notes?.source?.phase !== 'Promoted';
    if (replicas === 0 || isNeeded || deletesPvcs) return [];
    const annotations = { [beforeAnnotation]: JSON.stringify({ replicas: replicasBefore ?? replicas }) };
    const patch = { metadata: { uid, resourceVersion, annotations }, spec: { replicas: 0 } };
    const why = `${reference}: is scaled to zero${replicasBefore === null ? '' : ' again'}, and keeps its PVCs`;
    return sharedStep('retireWorkload', {
      subject: reference,
      why,
      args: { ...parseWorkload(reference), patch },
    });
  });
