import { isDeepStrictEqual } from 'node:util';
import type { KubeObject } from '../../kube/object.ts';
import type { Step } from '../../reconciler/contract.ts';
import { addressFor, bindingSecretName } from '../auth/binding.ts';
import type { OwnedFact, ShapedFact } from '../facts/facts.ts';
import { mendPassword } from '../situations/password.ts';
import { amountOf, isSameAmount } from '../spec/quantity.ts';
import type { ApplyBinding } from '../steps/binding.ts';
import { deletions } from '../steps/deletions.ts';
import type { ApplyObject, GrowClaim, NoteBegun, SetLabels } from '../steps/objects.ts';
import { certificateIn, certificateSteps, toldFiles } from '../tls/certificates.ts';
import { type Decided, highestNumber, type Situation, type World } from '../world.ts';
import { endExternalServices, externalServices, isCertified } from './external-services.ts';
import { claimSizeOf } from './made-with.ts';
import { templateOf } from './member-template.ts';
import { metadata, ownLabels } from './owned.ts';
import { budgetShape, disruptionBudget } from './pdb.ts';
import {
  clientService,
  externalFact,
  headlessService,
  lastNumberOn,
  roleService,
  serviceShape,
} from './services.ts';

/**
 * What stands in Kubernetes as long as the cluster does, whatever else is the matter: its services, and its
 * disruption budget from the time when it has formed; and the labels of all that it owns. What is missing or was changed
 * is put back.
 */

/** Steps for the labels that somebody has taken off or changed, of whatever kind the object is. */
export function mendLabels({ rules, cluster, pods, claims, services, budgets }: World): Step[] {
  const changed = (type: SetLabels['type'], facts: OwnedFact[]) =>
    facts
      .filter(({ labelled, deleting }) => !labelled && !deleting)
      .map(({ name, uid, group }): Step => {
        const args: SetLabels = { type, name, uid, labels: ownLabels(rules, cluster, name, group) };
        const why = `${type} ${name}: its labels are put back, because it is found by them`;
        return { step: 'setLabels', subject: name, why, args };
      });
  return [
    ...changed('pod', pods),
    ...changed('claim', claims),
    ...changed('service', services),
    ...changed('budget', budgets),
  ];
}

/** Steps for members that serve, and so have begun. */
const noteBegun = ({ pods }: World): Step[] =>
  pods
    .filter(({ mayBegin, ready, deleting }) => mayBegin && ready && !deleting)
    .map(({ name, uid }): Step => {
      const args: NoteBegun = { name, uid };
      return {
        step: 'noteBegun',
        subject: name,
        why: `pod ${name}: its member has begun, and never begins as a new one again`,
        args,
      };
    });

/**
 * Steps for the services that are missing or differ from what is wanted, and for the Secret that tells applications of them;
 * `formed`: whether clients may come.
 */
export function mendServices(world: World, formed: boolean): Step[] {
  const purposes: [KubeObject, string][] = [
    [
      // Notes of an earlier time may not know of a number that a member has.
      headlessService(world.rules, world.cluster, world.template, world.notes && highestNumber(world)),
      'it gives the members their names, and says which numbers were given',
    ],
    [
      clientService(world.rules, world.cluster, world.template, formed),
      `clients reach the ready members through it${formed ? '' : ' once the cluster has formed'}`,
    ],
    ...(world.template.roles ?? []).map((role): [KubeObject, string] => [
      roleService(world.rules, world.cluster, world.template, role),
      `clients reach the ${role} through it`,
    ]),
  ];
  const steps = purposes.flatMap(([service, purpose]) => {
    const { name } = service.metadata;
    const present = named(world.services, name);
    const isCounted = (present?.lastNumber ?? -1) >= (lastNumberOn(service) ?? -1);
    if (!needsMending(present, serviceShape(service)) && (isCounted || present?.deleting)) return [];
    const args: ApplyObject = { type: 'service', object: service };
    return [{ step: 'applyService', subject: name, why: `service ${name}: ${purpose}`, args }];
  });
  return [...steps, ...mendExternalServices(world, formed), ...mendBinding(world)];
}

/** Where a load balancer or a port cannot be had, all else goes on. */
function mendExternalServices(world: World, formed: boolean): Step[] {
  const missing = externalServices(world, formed).filter((service) => {
    const present = named(world.services, service.metadata.name);
    const { type, annotations } = externalFact(service) ?? {};
    const { external } = present ?? {};
    const isSame = type === external?.type && isDeepStrictEqual(annotations, external?.annotations);
    // Until members can be told another address, clients come by the one of before.
    const isOutdated = !isSame && !present?.deleting && isCertified(world);
    return needsMending(present, serviceShape(service)) || isOutdated;
  });
  const steps = missing.map((object): Step => {
    const { name } = object.metadata;
    const args: ApplyObject = { type: 'service', object };
    const why = `service ${name}: clients outside the Kubernetes cluster come through it`;
    return { step: 'applyService', subject: name, why, args };
  });
  return [...steps, ...endExternalServices(world)].map((step) => ({ ...step, independent: true }));
}

/** The same before a cluster has formed, with the labels of what it owns: it may be deleted before it ever does. */
export const mendUnformed = (world: World): Step[] => [...mendServices(world, false), ...mendLabels(world)];

function mendBinding(world: World): Step[] {
  const { rules, cluster, template, facts, pods, notes, nowMs } = world;
  const { binding, password } = facts;
  const state = binding?.ok && binding.value?.state;
  if (state !== 'missing' && state !== 'outdated') return [];
  // Clients come as members want them to, and while all of these are away nobody can tell.
  if (pods.length === 0 && notes?.formed && template.members > 0) return [];
  if (state === 'outdated' && template.portBefore?.areReady === false) return [];
  const isForClients = template.password?.members !== 'only';
  const passwordVersion = (isForClients && password?.ok && password.value?.version) || null;
  const authority = toldFiles(pods, template.tls?.clients?.own, template) ?? null;
  // Whoever finds it at all is to find all that it needs.
  if (template.password && isForClients && passwordVersion === null) return [];
  if (authority && !certificateIn(world, authority)) return [];
  const name = bindingSecretName(cluster.name);
  const address = addressFor(rules, cluster, template);
  const args: ApplyBinding = {
    metadata: metadata(rules, cluster, name),
    address,
    passwordVersion,
    authority,
    // Else a plan that fails for hours stays the same.
    ...(template.tls && { nowMs }),
  };
  const why = `secret ${name}: applications find in it how to connect`;
  return [{ step: 'applyBinding', subject: name, why, args, independent: true }];
}

/**
 * How many pods must stay ready: of all, or of each group. A drain takes one member of every group at once then. So that is for groups
 * that do not need each other's members, and not for racks or for shards that vote.
 */
export type Least = number | Record<string, number>;

function mendBudgets(world: World, least: Least): Step[] {
  const { drainable = [], pods } = world;
  if (typeof least !== 'number')
    return Object.entries(least).flatMap(([group, ofGroup]) => mendBudget(world, ofGroup, group));
  return drainable.length > 0
    ? mendBudget(world, pods.length - drainable.length, undefined, drainable)
    : mendBudget(world, least);
}

function mendBudget(world: World, least: number, group?: string, exempt?: string[]): Step[] {
  const budget = disruptionBudget(world.rules, world.cluster, least, group, exempt);
  const { name } = budget.metadata;
  const present = named(world.budgets, name);
  if (!needsMending(present, budgetShape(budget))) return [];
  // An apply adds our limit and leaves the other kind, and the API server refuses a budget with both.
  const others = present?.shape.maxUnavailable === undefined ? [] : [present];
  const why = `disruption budget ${name}: ${least} pods must stay ready when nodes are drained`;
  const args: ApplyObject = { type: 'budget', object: budget };
  return [
    ...deletions({ type: 'budget', objects: others }, 'it has another kind of limit, and is made again'),
    { step: 'applyBudget', subject: name, why, args },
  ];
}

/** Steps for claims that are smaller than the spec asks for by now. Nothing is lost by that, and no claim can shrink. */
function growClaims(world: World): Step[] {
  return world.claims.flatMap(({ name, uid, size, phase, deleting }): Step[] => {
    const wanted = claimSizeOf(templateOf(world, { name }));
    const amount = amountOf(wanted ?? '');
    if (wanted === undefined || amount === undefined || phase !== 'Bound' || deleting) return [];
    if ((amountOf(size ?? '') ?? amount) >= amount || isSameAmount(size ?? '', wanted)) return [];
    const args: GrowClaim = { name, uid, size: wanted };
    return [
      {
        step: 'growClaim',
        subject: name,
        why: `claim ${name}: grows from ${size} to ${wanted}`,
        args,
        independent: true,
      },
    ];
  });
}

const named = <Fact extends OwnedFact>(facts: Fact[], name: string): Fact | undefined =>
  facts.find((fact) => fact.name === name);

const needsMending = <Shape>(present: ShapedFact<Shape> | undefined, shape: Shape): boolean =>
  !present || (!present.deleting && !isDeepStrictEqual(present.shape, shape));

/**
 * Adds what a formed cluster lacks of all this to what was decided. `least` is how many pods must stay ready with that
 * done, so that no drain of nodes takes too many away; `undefined` where nobody can tell.
 */
export function withStanding(world: World, decided: Decided, least: Least | undefined): Decided {
  const { steps = [] } = decided;
  const services = mendServices(world, !world.notes?.loading);
  const certificates = certificateSteps(world);
  // Where the storage cannot grow, nothing else may wait for it.
  const last = growClaims(world);
  const rest = [
    ...(least === undefined ? [] : mendBudgets(world, least)),
    ...mendLabels(world),
    ...noteBegun(world),
    ...mendPassword(world),
  ];
  if (certificates.length + services.length + rest.length + last.length === 0) return decided;
  // Before a member is taken away, because that is what the budget guards; else last, so that it holds up no healing.
  const isFirst = steps.some((step) => step.disruptive);
  const all = isFirst ? [...rest, ...steps] : [...steps, ...rest];
  // No event tells of a Secret.
  const soon = certificates.length > 0 && { requeueAfterMs: 100 };
  return { ...decided, ...soon, steps: [...certificates, ...services, ...all, ...last] };
}

/**
 * These situations, with all this kept as it should be whatever they decide. One pod may be away at a time, so that no
 * drain of nodes takes more.
 */
export const standing = <Where extends World>(situations: Situation<Where>[]): Situation<Where>[] =>
  situations.map(({ reason, decide }) => ({
    reason,
    decide(world) {
      const decided = decide(world);
      return decided && withStanding(world, decided, Math.max(0, world.template.members - 1));
    },
  }));
