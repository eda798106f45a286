import type { Answer, Blocked, Reason, Step } from '../reconciler/contract.ts';
import {
  type Facts,
  isKept,
  type OwnedFact,
  type PdbShape,
  type PodFact,
  type PvcFact,
  type ResourceFact,
  type ServiceFact,
  type ShapedFact,
} from './facts/facts.ts';
import type { Rollout } from './lifecycle/target.ts';
import { type Cluster, memberName, memberNumber } from './names.ts';
import type { Obstacle, WorkClass } from './precedence/table.ts';
import type { Rules, Template } from './rules.ts';
import type { SharedSpec } from './spec/cluster-fields.ts';
import type { DiskState } from './state/disks.ts';
import type { StoredState } from './state/stored.ts';

/** The input of every situation: the state of an existing cluster whose objects could be read. */
// biome-ignore lint/suspicious/noExplicitAny: see `Rules`
export interface World<Spec = any, MemberStatus = any, Stored extends StoredState = StoredState> {
  rules: Rules<Spec, MemberStatus>;
  spec: Spec;
  /** From the spec, but with the recorded version. A version change is a separate decision. */
  template: Template;
  /** The spec fields that every kind has. */
  shared?: SharedSpec;
  wantedVersion: string;
  facts: Facts<MemberStatus>;
  resource: ResourceFact;
  cluster: Cluster;
  /** The persisted state. `undefined` before the first member. */
  notes: Stored | undefined;
  /** Pods, PVCs, Services and PDBs owned by this resource's uid, sorted by name. */
  pods: PodFact[];
  claims: PvcFact[];
  services: ServiceFact[];
  budgets: ShapedFact<PdbShape>[];
  /** The names in the members' own membership lists. */
  listed: string[];
  /** The members that the PDB does not cover, so that the drain of their node can end. */
  drainable?: string[];
  /** Whether the other members provably hold all data of this one. */
  isReplaceable?(name: string): boolean;
  /** Why they do not. */
  whyIrreplaceable?(name: string): string | undefined;
  /** The member that is replaced next for its storage, see departure/storage-move.ts. */
  outgoing?: string;
  /** The member whose successor counts in `template.members`, see storage/surge.ts. */
  surgeFor?: string;
  /** The member that a scale-in removes first. */
  draining?: string;
  /** Planned disruptions must wait for a maintenance window, see maintenance/hold.ts. */
  isHeld?: true;
  /** The version that all members run. `undefined` during an upgrade. */
  runningVersion?: string | undefined;
  /** @deprecated Always false. A record of any release is planned like a live cluster. */
  isOldRecord?: boolean;
  /** An edit of the pods that has not worked on all members yet. */
  rollout?: Rollout;
  /** The members whose disks take no writes. */
  disks?: DiskState;
  /** The extra volume that stands in the place of the data volume, see storage/extra-volumes/view.ts. */
  volume?: string;
  nowMs: number;
}

/** A decision without steps waits for an event or for `requeueAfterMs`. */
export interface Decided {
  message: string;
  /** Affected members and objects, in addition to the steps' subjects. */
  about?: string[];
  steps?: Step[];
  requeueAfterMs?: number;
  /** When the next time-based action is due, in Unix milliseconds. */
  dueAtMs?: number;
  blocked?: Blocked;
  /** Overrides the class of its situation. */
  class?: WorkClass;
  /** It can only wait, and the situations after it do not depend on it. So it is reported, and they go on. */
  waitsFor?: Obstacle | 'user';
  /** All its steps were added by `amending`. */
  hasOnlyUpkeep?: boolean;
  /** Gives another decision the upkeep that `amending` has given this one. */
  withUpkeep?(other: Decided): Decided;
  /** Its steps skip the gate, because waiting would be worse, or the user has asked for it. */
  acceptsDowntime?: boolean;
  /** The gate has taken its steps away. */
  isRefused?: boolean;
  /** An edit has caused it, and no repair is possible with that edit. So the last accepted spec is reconciled instead. */
  refusesSpec?: boolean;
  /** It is blocked by a loss of data that waiting cannot undo. A throw-away cluster starts again empty instead. */
  isDataLost?: boolean;
  /** It records the first members of a new cluster. */
  bootstraps?: true;
}

export const hasOwnSteps = ({ steps = [], hasOnlyUpkeep }: Decided): boolean =>
  steps.length > 0 && !hasOnlyUpkeep;

/** A decision with the reason of its situation. */
export type Choice = [reason: Reason, decided: Decided];

/** One runbook rule. It returns `undefined` if it does not apply. */
export interface Situation<Where = World> {
  reason: Reason;
  /** Declared in the runbook, see precedence/classes.ts. */
  class?: WorkClass;
  decide(world: Where): Decided | undefined;
}

/** Adds upkeep, such as role labels, to whatever these situations decide. */
export const amending = <Where>(
  situations: Situation<Where>[],
  amend: (world: Where, decided: Decided) => Decided,
): Situation<Where>[] =>
  situations.map((situation) => ({
    ...situation,
    decide(world) {
      const decided = situation.decide(world);
      if (!decided) return undefined;
      const amended = (own: Decided): Decided => ({ ...amend(world, own), hasOnlyUpkeep: !hasOwnSteps(own) });
      return { ...amended(decided), withUpkeep: (other) => amended(decided.withUpkeep?.(other) ?? other) };
    },
  }));

/** The situation applies only while `holds`. */
export const onlyIf = <Where>(
  holds: (world: Where) => unknown,
  situation: Situation<Where>,
): Situation<Where> => ({
  ...situation,
  decide: (world) => (holds(world) ? situation.decide(world) : undefined),
});

/**
 * Uses the first situation's decision. If that only waits, it takes the steps of the first other situation that
 * applies.
 */
export const meanwhile = <Where>(
  { reason, decide }: Situation<Where>,
  ...others: Situation<Where>[]
): Situation<Where> => ({
  reason,
  decide(world) {
    const decided = decide(world);
    if (!decided || decided.steps?.length) return decided;
    for (const other of others) {
      const found = other.decide(world);
      if (found) return { ...decided, steps: found.steps ?? [] };
    }
    return { ...decided, steps: [] };
  },
});

/** Sorted by name, so that nothing depends on the order of a list. */
export function owned<Fact extends OwnedFact>(answer: Answer<Fact[]>, uid: string): Fact[] {
  const facts = answer.ok ? answer.value.filter((fact) => fact.ownerUid === uid) : [];
  return facts.sort(byName);
}

export const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1);

/** The highest ordinal ever assigned or observed. */
export function highestNumber(world: World): number {
  const { pods, facts, listed, cluster, notes, rules } = world;
  // Retained PVCs still occupy their names.
  const claims = facts.claims.ok ? facts.claims.value : [];
  const names = [
    ...pods.map(({ name }) => name),
    ...claims.map(({ name }) => name),
    ...(facts.volumes ?? []).map(({ member }) => member),
    ...listed,
    ...(facts.retained ?? []),
  ];
  const numbers = names.flatMap((name) => memberNumber(cluster.name, name) ?? []);
  return Math.max(rules.firstNumber - 1, notes?.lastNumber ?? -1, lastNumberOfServices(world), ...numbers);
}

/** The desired ordinals, for gapless numbering. */
export const wantedNumbers = ({ rules, template }: World): number[] =>
  Array.from({ length: template.members }, (_, index) => rules.firstNumber + index);

/** The desired member names. If ordinals can have gaps, all members that exist or have data. */
export const wantedNames = (world: World): string[] =>
  world.rules.isGapless
    ? wantedNumbers(world).map((number) => memberName(world.cluster.name, number))
    : [...new Set([...world.pods, ...world.claims.filter(isKept)].map(({ name }) => name))];

/** Their ordinals, sorted. */
export const memberNumbers = (world: World): number[] =>
  wantedNames(world)
    .flatMap((name) => memberNumber(world.cluster.name, name) ?? [])
    .sort((a, b) => a - b);

/** The highest ordinal ever assigned, as recorded on the headless Service. -1 if there is none. */
export const lastNumberOfServices = ({ services }: Pick<World, 'services'>): number =>
  Math.max(-1, ...services.map(({ lastNumber = -1 }) => lastNumber));

/** Facts are never changed, and situations look up every member several times. */
const indexes = new WeakMap<object, Map<string, unknown>>();

function named<Fact extends { name: string }>(facts: Fact[], name: string): Fact | undefined {
  const index = indexes.get(facts) ?? new Map(facts.map((fact) => [fact.name, fact]));
  indexes.set(facts, index);
  return index.get(name) as Fact | undefined;
}

export const podOf = (
  { pods, cluster }: Pick<World, 'pods' | 'cluster'>,
  number: number,
): PodFact | undefined => named(pods, memberName(cluster.name, number));

export const pvcOf = (
  { claims, cluster }: Pick<World, 'claims' | 'cluster'>,
  number: number,
): PvcFact | undefined => named(claims, memberName(cluster.name, number));

/** The member's PVC, whether or not the pod mounts it. */
export const pvcOfPod = (world: Pick<World, 'claims' | 'cluster'>, pod: PodFact): PvcFact | undefined =>
  pvcOf(world, memberNumber(world.cluster.name, pod.name) ?? 0);

export const numberIn = ({ cluster }: Pick<World, 'cluster'>, name: string): number =>
  memberNumber(cluster.name, name) ?? 0;

/** The member has a pod, or a PVC that will get one. */
export const hasData = (world: World, name: string): boolean =>
  world.pods.some((pod) => pod.name === name) || isKept(pvcOf(world, numberIn(world, name)));

export interface Member<Value> {
  name: string;
  number: number;
  pod: PodFact | undefined;
  claim: PvcFact | undefined;
  /** `undefined` if it does not answer. */
  report: Value | undefined;
  /** @deprecated Use `report`. */
  said?: Value | undefined;
}

/** Identifies a member's data: the uid of its PVC, or of a pod that has the data in an emptyDir. */
export const dataUidOf = ({ pod, claim }: Pick<Member<unknown>, 'pod' | 'claim'>): string | undefined =>
  claim?.uid ?? (pod?.claimName === null ? pod.uid : undefined);

/** In a throw-away cluster: why this pod may have data that the other members lack. */
export const whyLastCopy = (world: World, { name, hasRun }: PodFact): string | undefined =>
  world.template.isThrowAway && hasRun ? world.whyIrreplaceable?.(name) : undefined;

/** Every member that has a pod or a PVC, sorted by number. */
export function membersOf<Value>(
  world: Pick<World<unknown, Answer<Value>>, 'facts' | 'cluster' | 'pods' | 'claims'>,
): Member<Value>[] {
  const { facts, cluster, pods, claims } = world;
  const numbers = [...pods, ...claims].flatMap(({ name }) => memberNumber(cluster.name, name) ?? []);
  return [...new Set(numbers)]
    .sort((a, b) => a - b)
    .map((number) => {
      const name = memberName(cluster.name, number);
      const answer = facts.members[name];
      const report = answer?.ok ? answer.value : undefined;
      return { name, number, pod: podOf(world, number), claim: pvcOf(world, number), report, said: report };
    });
}

/** @deprecated Use `pvcOf`. */
export const claimOf = pvcOf;
