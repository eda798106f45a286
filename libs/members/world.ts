import type { Answer, Blocked, Step } from '../reconciler/contract.ts';
import { passwordLine } from './auth/password.ts';
import {
  type BudgetShape,
  type ClaimFact,
  type Facts,
  isKept,
  type OwnedFact,
  type PodFact,
  type ResourceFact,
  type ServiceFact,
  type ShapedFact,
} from './facts/facts.ts';
import { type Cluster, memberName, memberNumber } from './names.ts';
import type { Rules, Template } from './rules.ts';
import type { Notes } from './state.ts';

/** Everything a situation may look at: the facts of a cluster that exists and whose objects could be read. */
// biome-ignore lint/suspicious/noExplicitAny: see `Rules`
export interface World<Spec = any, Said = any, Stored extends Notes = Notes> {
  rules: Rules<Spec, Said>;
  spec: Spec;
  /** As the spec asks for it, but for the version, which is the recorded one: a changed one is a decision of its own. */
  template: Template;
  wantedVersion: string;
  facts: Facts<Said>;
  resource: ResourceFact;
  cluster: Cluster;
  /** What is recorded; `undefined` before the first member. */
  notes: Stored | undefined;
  /** Pods, claims, services and disruption budgets that this very resource owns, sorted by name. */
  pods: PodFact[];
  claims: ClaimFact[];
  services: ServiceFact[];
  budgets: ShapedFact<BudgetShape>[];
  /** The names of the members that members tell of. */
  listed: string[];
  /** The members that the PDB does not cover, so that the drain of their node can end. */
  drainable?: string[];
  nowMs: number;
}

/** What a situation decides. Without steps it waits for an event or for `requeueAfterMs`. */
export interface Decided {
  message: string;
  /** The members and objects that the message is about, beside the subjects of the steps. */
  about?: string[];
  steps?: Step[];
  requeueAfterMs?: number;
  /** When something is to be done because of the time alone, in milliseconds since 1970. */
  dueAtMs?: number;
  blocked?: Blocked;
}

/** One named situation: decides, or answers `undefined` when the world is not in it. */
export interface Situation<Where = World> {
  reason: string;
  decide(world: Where): Decided | undefined;
}

/** Decides as the first one does; where that only waits, it does what the first of the others would that applies. */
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

export function worldOf<Spec, Said>(
  rules: Rules<Spec, Said>,
  spec: Spec,
  facts: Facts<Said>,
  resource: ResourceFact,
  nowMs: number,
): World<Spec, Said> {
  const notes = resource.notes.state === 'recorded' ? resource.notes.notes : undefined;
  const template = withPassword(rules.template(spec), facts);
  const { uid } = resource;
  return {
    rules,
    spec,
    facts,
    resource,
    notes,
    nowMs,
    template: notes ? { ...template, version: notes.version } : template,
    wantedVersion: template.version,
    cluster: { namespace: facts.namespace, name: facts.name, uid },
    pods: owned(facts.pods, uid),
    claims: owned(facts.claims, uid),
    services: owned(facts.services, uid),
    budgets: owned(facts.budgets, uid),
    listed: Object.values(facts.members).flatMap((said) => rules.listed?.(said) ?? []),
  };
}

/** Another password is taken as other settings are, so its version stands among them. */
function withPassword(template: Template, { password }: Facts): Template {
  const { config } = template;
  if (!config || !password?.ok || !password.value) return template;
  const text = `${config.text}${passwordLine}${password.value.version}\n`;
  return { ...template, config: { ...config, text } };
}

/** Sorted by name, so that nothing depends on the order of a list. */
export function owned<Fact extends OwnedFact>(answer: Answer<Fact[]>, uid: string): Fact[] {
  const facts = answer.ok ? answer.value.filter((fact) => fact.ownerUid === uid) : [];
  return facts.sort(byName);
}

export const byName = (a: { name: string }, b: { name: string }): number => (a.name < b.name ? -1 : 1);

/** The highest member number that was given or is seen anywhere. */
export function highestNumber(world: World): number {
  const { pods, facts, listed, cluster, notes, rules } = world;
  // Also claims that are put aside have their names.
  const claims = facts.claims.ok ? facts.claims.value : [];
  const names = [...pods.map(({ name }) => name), ...claims.map(({ name }) => name), ...listed];
  const numbers = names.flatMap((name) => memberNumber(cluster.name, name) ?? []);
  return Math.max(rules.firstNumber - 1, notes?.lastNumber ?? -1, lastNumberOfServices(world), ...numbers);
}

/** The numbers of the members that are wanted, where they are numbered without gaps. */
export const wantedNumbers = ({ rules, template }: World): number[] =>
  Array.from({ length: template.members }, (_, index) => rules.firstNumber + index);

/** Their names. Where numbers have gaps, those of all members that are here or have their data. */
export const wantedNames = (world: World): string[] =>
  world.rules.isGapless
    ? wantedNumbers(world).map((number) => memberName(world.cluster.name, number))
    : [...new Set([...world.pods, ...world.claims.filter(isKept)].map(({ name }) => name))];

/** Their numbers, in order. */
export const memberNumbers = (world: World): number[] =>
  wantedNames(world)
    .flatMap((name) => memberNumber(world.cluster.name, name) ?? [])
    .sort((a, b) => a - b);

/** The highest member number ever given, as the headless service says; -1 where it says none. */
export const lastNumberOfServices = ({ services }: Pick<World, 'services'>): number =>
  Math.max(-1, ...services.map(({ lastNumber = -1 }) => lastNumber));

export const podOf = (
  { pods, cluster }: Pick<World, 'pods' | 'cluster'>,
  number: number,
): PodFact | undefined => pods.find(({ name }) => name === memberName(cluster.name, number));

export const claimOf = (
  { claims, cluster }: Pick<World, 'claims' | 'cluster'>,
  number: number,
): ClaimFact | undefined => claims.find(({ name }) => name === memberName(cluster.name, number));

/** The claim of the member that runs in this pod, whether the pod uses it or not. */
export const claimOfPod = (world: Pick<World, 'claims' | 'cluster'>, pod: PodFact): ClaimFact | undefined =>
  claimOf(world, memberNumber(world.cluster.name, pod.name) ?? 0);

export interface Member<Value> {
  name: string;
  number: number;
  pod: PodFact | undefined;
  claim: ClaimFact | undefined;
  /** `undefined` if it does not answer. */
  said: Value | undefined;
}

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
      const said = answer?.ok ? answer.value : undefined;
      return { name, number, pod: podOf(world, number), claim: claimOf(world, number), said };
    });
}
