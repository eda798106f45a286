import { isDeepStrictEqual } from 'node:util';
import type { KubeObject } from '../../kube/object.ts';
import type { Step } from '../../reconciler/contract.ts';
import { counted } from '../../reconciler/counted.ts';
import { addressFor, bindingSecretName } from '../auth/binding.ts';
import type { OwnedFact, PodFact, ShapedFact } from '../facts/facts.ts';
import { leads } from '../facts/nodes.ts';
import { evictionsAllowed, isTooSmall } from '../gate/spare.ts';
import { kindName } from '../names.ts';
import { deleteExternalServices, externalServices, isCertified } from '../network/external-services.ts';
import { metadata, ownLabels } from '../objects/owned.ts';
import { pdbShape, podDisruptionBudget } from '../objects/pdb.ts';
import {
  clientService,
  externalFact,
  headlessService,
  lastNumberOn,
  roleService,
  serviceShape,
} from '../objects/services.ts';
import type { ApplyBinding } from '../steps/actions/binding.ts';
import type { ApplyObject, MarkBootstrapped, SetLabels } from '../steps/actions/objects.ts';
import { sharedStep } from '../steps/builder.ts';
import { deletions } from '../steps/deletions.ts';
import { followSpec } from '../storage/growth.ts';
import { certificateIn } from '../tls/certificates.ts';
import { publishedFiles } from '../tls/files.ts';
import { certificateSteps } from '../tls/issuing.ts';
import { amending, type Decided, highestNumber, type Situation, type World, whyLastCopy } from '../world.ts';
import { mayHaveEmptyPassword, whyLoginPending } from './login.ts';
import { ensurePassword } from './password.ts';
import { labelledAsServing, withServingLabels } from './serving-labels.ts';

/**
 * Ensures the objects that a cluster always has: its Services, its binding Secret, its PDB once it has formed, and the labels of all
 * its objects. Each function compares what exists with what should, and returns steps only for the differences. Pure.
 *
 * These steps are no situation of their own. `ensuringObjects` adds them to whatever the wrapped situations decide.
 */

/** Restores removed or changed labels on objects of any kind. */
export function ensureLabels({ rules, cluster, pods, claims, services, budgets }: World): Step[] {
  const changed = (type: SetLabels['type'], facts: OwnedFact[]) =>
    facts
      .filter(({ labelled, deleting }) => !labelled && !deleting)
      .map(({ name, uid, group }): Step => {
        const args: SetLabels = { type, name, uid, labels: ownLabels(rules, cluster, name, group) };
        const why = `${kindName(type)} ${name}: restoring the labels that Quorate selects it by`;
        return sharedStep('setLabels', { subject: name, why, args });
      });
  return [
    ...changed('pod', pods),
    ...changed('claim', claims),
    ...changed('service', services),
    ...changed('budget', budgets),
  ];
}

/** Marks ready members as bootstrapped, so that one whose volume is wiped later does not start as a new member (`mayBegin`). */
const markBootstrapped = ({ pods }: World): Step[] =>
  pods
    .filter(({ mayBegin, ready, deleting }) => mayBegin && ready && !deleting)
    .map(({ name, uid }): Step => {
      const args: MarkBootstrapped = { name, uid };
      return sharedStep('noteBegun', {
        subject: name,
        why: `pod ${name}: marking its member as bootstrapped`,
        args,
      });
    });

/** Ensures the Services and the connection Secret. `formed`: whether clients may connect. */
export function ensureServices(given: World, formed: boolean): Step[] {
  // While pod readiness would give the wrong endpoints, the Services select by a label instead, see serving-labels.ts.
  const isByLabel = labelledAsServing(given).length > 0 && !given.template.leadsToUnready;
  const world = isByLabel ? { ...given, template: { ...given.template, selectsServing: true } } : given;
  const purposes: [KubeObject, string][] = [
    [
      // Stale state may not know an existing member's ordinal.
      headlessService(world.rules, world.cluster, world.template, world.notes && highestNumber(world)),
      'gives the members their DNS names, and records the last member number',
    ],
    [
      clientService(world.rules, world.cluster, world.template, formed),
      `routes clients to the ready members${formed ? '' : ' after the bootstrap'}`,
    ],
    ...(world.template.roles ?? []).map((role): [KubeObject, string] => [
      roleService(world.rules, world.cluster, world.template, role),
      `routes clients to the ${role}`,
    ]),
  ];
  const steps = purposes.flatMap(([service, purpose]) => {
    const { name } = service.metadata;
    const present = named(world.services, name);
    // The headless Service records the highest ordinal. That record is raised, and never lowered.
    const hasLastNumber = (present?.lastNumber ?? -1) >= (lastNumberOn(service) ?? -1);
    if (!needsUpdate(present, serviceShape(service)) && (hasLastNumber || present?.deleting)) return [];
    const args: ApplyObject = { type: 'service', object: service };
    return [sharedStep('applyService', { subject: name, why: `Service ${name}: ${purpose}`, args })];
  });
  const extra = world.rules.extraEndpoints?.ensure(world, formed) ?? [];
  return [
    ...withServingLabels(world, [...steps, ...ensureExternalServices(world, formed), ...extra]),
    ...ensureBinding(world),
  ];
}

/** The Services of `spec.externalAccess`. Their steps are `independent`, so an unobtainable load balancer or port blocks no other. */
function ensureExternalServices(world: World, formed: boolean): Step[] {
  // A database is exposed only once its password is in force.
  const awaitsPassword =
    world.template.exposed && (whyLoginPending(world) !== undefined || mayHaveEmptyPassword(world));
  const missing = (awaitsPassword ? [] : externalServices(world, formed)).filter((service) => {
    const present = named(world.services, service.metadata.name);
    const { type, annotations } = externalFact(service) ?? {};
    const { external } = present ?? {};
    const isSame = type === external?.type && isDeepStrictEqual(annotations, external?.annotations);
    // A changed Service waits until the certificate has the new external names. Clients use the old address until then.
    const isOutdated = !isSame && !present?.deleting && isCertified(world);
    return needsUpdate(present, serviceShape(service)) || isOutdated;
  });
  const steps = missing.map((object): Step => {
    const { name } = object.metadata;
    const args: ApplyObject = { type: 'service', object };
    const why = `Service ${name}: routes clients from outside the Kubernetes cluster`;
    return sharedStep('applyService', { subject: name, why, args });
  });
  return [...steps, ...deleteExternalServices(world)].map((step) => ({ ...step, independent: true }));
}

/** Ensures Services and labels before the cluster has formed, because it may be deleted before then. */
export const ensureUnformed = (world: World): Step[] => [
  ...ensureServices(world, false),
  ...ensureLabels(world),
];

/** Writes the binding Secret, from which applications read how to connect. */
function ensureBinding(world: World): Step[] {
  const { rules, cluster, template, facts, pods, notes, nowMs } = world;
  const { binding, password } = facts;
  const state = binding?.ok && binding.value?.state;
  if (state !== 'missing' && state !== 'outdated') return [];
  // The connection details depend on the members, so they are unknown while there is no pod.
  if (pods.length === 0 && notes?.formed && template.members > 0) return [];
  // Applications keep the old port until the members are ready on the new one.
  if (state === 'outdated' && template.portBefore?.areReady === false) return [];
  const isForClients = template.password?.members !== 'only';
  const passwordVersion = (isForClients && password?.ok && password.value?.version) || null;
  const authority = publishedFiles(pods, template.tls?.clients?.own, template) ?? null;
  // Never publish an incomplete Secret.
  if (template.password && isForClients && passwordVersion === null) return [];
  if (authority && !certificateIn(world, authority)) return [];
  const name = bindingSecretName(cluster.name);
  const address = addressFor(rules, cluster, template);
  const args: ApplyBinding = {
    metadata: metadata(rules, cluster, name),
    address,
    passwordVersion,
    authority,
    // The time makes each plan differ. Otherwise a plan that fails for hours would never change.
    ...(template.tls && { nowMs }),
  };
  const why = `Secret ${name}: holds the connection details for applications`;
  return [sharedStep('applyBinding', { subject: name, why, args, independent: true })];
}

/**
 * Minimum ready pods, overall or per group. Per group, a drain can evict one member of each group at once, so use it
 * only for independent groups, not for racks or voting shards.
 */
export type MinAvailable = number | Record<string, number>;

/**
 * The PDB's minimum. In a cluster that is too small to spare a member, `spec.drainPolicy` overrides the engine's: a drain either
 * waits, or evicts one pod.
 */
function byDrainPolicy(world: World, least: number, group?: string): number {
  const policy = world.shared?.drainPolicy;
  const pods = world.pods.filter((pod) => group === undefined || pod.group === group);
  if (policy !== 'AllowDowntime' && evictionLosesData(world, pods)) return Math.max(least, pods.length);
  // A minimum above the pods is for a member that is missing or being added.
  if (!policy || least > pods.length || !isTooSmall(world, pods)) return least;
  return policy === 'Wait' ? pods.length : pods.length - 1;
}

/**
 * In a throw-away cluster an eviction is a replacement. A primary gives up its role first. A single member is left to the engine's
 * minimum, because no wait would save its data.
 */
const evictionLosesData = (world: World, pods: PodFact[]): boolean =>
  world.pods.length > 1 &&
  pods.some(
    (pod) => pod.ready && whyLastCopy(world, pod) && !(world.rules.switchesOver && leads(world, pod)),
  );

function ensurePdbs(world: World, least: MinAvailable): Step[] {
  const { drainable = [], pods } = world;
  if (typeof least !== 'number')
    return Object.entries(least).flatMap(([group, ofGroup]) =>
      ensurePdb(world, byDrainPolicy(world, ofGroup, group), group),
    );
  // The PDB leaves out the `drainable` pods, and requires all others. See nodes/survival.ts.
  return drainable.length > 0
    ? ensurePdb(world, pods.length - drainable.length, undefined, drainable)
    : ensurePdb(world, byDrainPolicy(world, least));
}

function ensurePdb(world: World, least: number, group?: string, exempt?: string[]): Step[] {
  const budget = podDisruptionBudget(world.rules, world.cluster, least, group, exempt);
  const { name } = budget.metadata;
  const present = named(world.budgets, name);
  if (!needsUpdate(present, pdbShape(budget))) return [];
  // An apply would keep the other limit, and the API server rejects a PDB with both.
  const others = present?.shape.maxUnavailable === undefined ? [] : [present];
  const why = `PDB ${name}: ${counted(least, 'pod')} must stay ready during a drain`;
  const args: ApplyObject = { type: 'budget', object: budget };
  return [
    ...deletions({ type: 'budget', objects: others }, 'it has another kind of limit, and is recreated'),
    sharedStep('applyBudget', { subject: name, why, args }),
  ];
}

const named = <Fact extends OwnedFact>(facts: Fact[], name: string): Fact | undefined =>
  facts.find((fact) => fact.name === name);

const needsUpdate = <Shape>(present: ShapedFact<Shape> | undefined, shape: Shape): boolean =>
  !present || (!present.deleting && !isDeepStrictEqual(present.shape, shape));

/**
 * Adds the steps that ensure these objects to a formed cluster's decision. `least` is the PDB's minimum after that
 * decision, or `undefined` if unknown.
 */
export function withEnsuredObjects(world: World, decided: Decided, least: MinAvailable | undefined): Decided {
  const { steps = [] } = decided;
  const services = ensureServices(world, !world.notes?.loading);
  const certificates = certificateSteps(world);
  const last = followSpec(world);
  const rest = [
    ...(least === undefined ? [] : ensurePdbs(world, least)),
    ...ensureLabels(world),
    ...markBootstrapped(world),
    ...ensurePassword(world),
  ];
  if (certificates.length + services.length + rest.length + last.length === 0) return decided;
  // Update the PDB before a disruptive step, which it guards. Otherwise do it last, so that it delays no repair.
  const isDisruptive = steps.some((step) => step.disruptive);
  const all = isDisruptive ? [...rest, ...steps] : [...steps, ...rest];
  // A change of a Secret triggers no reconcile.
  const soon = certificates.length > 0 && { requeueAfterMs: 100 };
  return { ...decided, ...soon, steps: [...certificates, ...services, ...all, ...last] };
}

/** Wraps situations so that these objects are ensured whatever they decide. The PDB allows one pod to be down if it can be spared. */
export const ensuringObjects = <Where extends World>(situations: Situation<Where>[]): Situation<Where>[] =>
  amending(situations, (world, decided) =>
    withEnsuredObjects(world, decided, Math.max(0, world.template.members - evictionsAllowed(world))),
  );

/** @deprecated Use `ensuringObjects`. */
export const standing = ensuringObjects;
