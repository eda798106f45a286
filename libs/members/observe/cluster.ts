import { type KubeObject, labels, type ResourceType, resourceTypes } from '../../kube/object.ts';
import { type Answer, labelsOf, type ObserveContext } from '../../reconciler/contract.ts';
import { readBinding } from '../auth/binding.ts';
import { isSlow, isUnresponsive, queryUnlessUnresponsive } from '../client/silence.ts';
import { answer } from '../facts/answer.ts';
import { readWarnings } from '../facts/events.ts';
import { type Facts, isFinished, type OwnedFact, type PodFact, type PvcFact } from '../facts/facts.ts';
import { ownInstallation } from '../facts/installation.ts';
import { splitVolumes } from '../facts/volumes.ts';
import { inertOf } from '../inert/parts.ts';
import { memberName, memberNumber, volumePvcName } from '../names.ts';
import { observeNodes } from '../nodes/observe.ts';
import { ownerOf } from '../objects/owned.ts';
import { shapedFact } from '../objects/owned-fact.ts';
import { pdbShape } from '../objects/pdb.ts';
import type { Rules } from '../rules.ts';
import type { StateFact } from '../state/stored.ts';
import { readEgressPolicy, readNetworkPolicy } from '../steps/actions/network-policy.ts';
import { pvcFact, resourceFact, serviceFact } from './objects.ts';
import { podFact } from './pod.ts';
import { findRetained } from './retained.ts';

/** How to query members and interpret their answers. */
export interface MemberQueries<MemberStatus> {
  /** The member's answer, as a fact. Rejects only if the signal was aborted. */
  ask(
    pod: Pick<PodFact, 'name' | 'tls' | 'config'> & { ip: string },
    context: ObserveContext,
  ): Promise<MemberStatus>;
  /** Whether it answered. */
  isAnswer(report: MemberStatus): boolean;
  /** The current client password, if any. */
  password?: string | undefined;
  /** The CA of the members' server certificates, in PEM. `undefined` without TLS. */
  authority?(pods: PodFact[]): Promise<string | undefined>;
}

/** In characters (Kubernetes, "Labels and Selectors"). */
const longestLabelValue = 63;

/**
 * Lists each kind consistently, then queries all running members in parallel. A missing pod or PVC is then looked up
 * by name, in case it lost its labels.
 */
export async function observe<MemberStatus>(
  rules: Rules,
  questions: MemberQueries<MemberStatus>,
  context: ObserveContext,
): Promise<Facts<MemberStatus>> {
  const { key, resource } = context;
  const listedPods = list(rules, context, resourceTypes.pod, podFact);
  const [labelledPods, labelledPvcs, services, budgets, binding] = await Promise.all([
    listedPods,
    list(rules, context, resourceTypes.claim, pvcFact),
    list(rules, context, resourceTypes.service, serviceFact),
    list(rules, context, resourceTypes.budget, shapedFact(pdbShape)),
    answer(async () => {
      const { password } = questions;
      const authority = await questions.authority?.(factsIn(await listedPods));
      return readBinding(rules, context, { password, authority });
    }),
  ]);
  const ofResource = resource ? resourceFact(rules, resource) : null;
  const isNew = ofResource?.notes.state === 'absent' && factsIn(labelledPods).length === 0;
  const formerPods = isNew ? await formerPodsOf(rules, context) : undefined;
  // A deletion needs no answers. And the resource named the members' login, so healthy ones would seem to fail.
  const isDeleted = ofResource === null || ofResource.deleting;
  const ask = (pods: PodFact[]) => askAll(questions, context, isDeleted ? [] : pods);
  const answers = await ask(factsIn(labelledPods));
  const lists = Object.values(answers).flatMap((report) => {
    const list = rules.listed?.(report);
    return list ? [list] : [];
  });
  const left = [
    ...factsIn(labelledPods).map(({ name }) => name),
    ...factsIn(labelledPvcs).map(({ name, member }) => member ?? name),
  ];
  const found = [...left, ...lists.flat(), ...expectedNames(rules, key.name, left)];
  const isKnown = found.length > 0 && (rules.listed === undefined || lists.length > 0);
  // When adopting a deleted cluster's data, every PVC counts, with or without labels.
  const leftPvc = factsIn(labelledPvcs).find(
    ({ ownerUid, volume }) => !volume && ownerUid !== null && ownerUid !== ofResource?.uid,
  );
  const noted = leftPvc?.afterDelete?.notes ?? ofResource?.notes;
  // So it does for a restore in place: one that is not set aside would join the restored cluster.
  const names = memberNames(rules, key.name, noted, found, isKnown && !leftPvc && !ofResource?.replacement);
  const pods = await withUnlabelled(rules, context, resourceTypes.pod, podFact, labelledPods, names);
  const podless = names.filter((name) => !factsIn(pods).some((pod) => pod.name === name));
  const pvcNames = [...factsIn(pods).flatMap(({ claimName }) => claimName ?? []), ...podless];
  const dataPvcs = await withUnlabelled(
    ...([rules, context, resourceTypes.claim, pvcFact, labelledPvcs, pvcNames] as const),
  );
  const allPvcs = await withUnlabelled(
    rules,
    context,
    resourceTypes.claim,
    pvcFact,
    dataPvcs,
    extraNames(factsIn(pods), factsIn(dataPvcs)),
  );
  const { claims, volumes } = splitVolumes(allPvcs);
  const members = { ...answers, ...(await ask(factsIn(pods).filter(({ name }) => !(name in answers)))) };
  const those = (is: (member: string) => boolean): string[] =>
    factsIn(pods).flatMap((pod) => (pod.name in members && is(silenceKey(pod)) ? pod.name : []));
  const [slow, unresponsive] = [those(isSlow), those(isUnresponsive)];
  const ofNodes = await observeNodes(context, factsIn(pods));
  return {
    namespace: key.namespace,
    name: key.name,
    resource: ofResource,
    pods: pods.ok ? { ...pods, value: pods.value.map((pod) => withNodeLoss(pod, ofNodes)) } : pods,
    claims,
    ...(volumes && { volumes }),
    services,
    budgets,
    binding,
    members,
    ...(slow.length > 0 && { slow: slow.sort() }),
    ...(unresponsive.length > 0 && { unresponsive: unresponsive.sort() }),
    installation: ownInstallation(),
    ...(await readNetworkPolicy(rules, context)),
    ...(inertOf({ resource: ofResource, claims }) && (await readEgressPolicy(context))),
    ...(formerPods && { formerPods }),
    ...(isNew && (await findRetained(rules, context, left))),
    ...ofNodes,
    ...(await readWarnings(context, waitingOf(factsIn(pods), factsIn(allPvcs)))),
  };
}

const extraNames = (pods: PodFact[], claims: PvcFact[]): string[] => [
  ...new Set([
    ...pods.flatMap(({ name, volumes = [] }) => volumes.map((each) => volumePvcName(name, each))),
    ...claims.flatMap(({ name, needs = [], ownerUid }) =>
      ownerUid === null ? [] : needs.map((each) => volumePvcName(name, each)),
    ),
  ]),
];

/** Kubernetes marks the pods of a lost node unready. That does not show on one that a sidecar has made unready already. */
function withNodeLoss(pod: PodFact, { nodes }: Pick<Facts, 'nodes'>): PodFact {
  const node = nodes[pod.nodeName ?? ''];
  const isLost = pod.sidecar && node?.ok && !node.value?.ready;
  return isLost ? { ...pod, ready: false, unreadySinceMs: node.value?.sinceMs ?? 0 } : pod;
}

const waitingOf = (pods: PodFact[], claims: PvcFact[]): { uid: string; sinceMs: number }[] => [
  ...pods.flatMap(({ uid, startingSinceMs: sinceMs, hindrance, nodeResetAtMs }) => {
    // A reboot has ended the container. That does not explain why no other starts, as when its volume cannot be mounted.
    if (nodeResetAtMs !== undefined && hindrance?.runsSinceMs === null)
      return { uid, sinceMs: nodeResetAtMs };
    return sinceMs === undefined || hindrance ? [] : { uid, sinceMs };
  }),
  ...claims.flatMap(({ uid, growing }) => (growing ? { uid, sinceMs: growing.sinceMs } : [])),
];

const factsIn = <Fact>(facts: Answer<Fact[]>): Fact[] => (facts.ok ? facts.value : []);

type ToFact<Fact> = (rules: Rules, object: KubeObject) => Fact;

/** Objects with the cluster's labels, except those owned by another cluster. */
function list<Fact>(
  rules: Rules,
  { key, kube, signal }: ObserveContext,
  type: ResourceType,
  toFact: ToFact<Fact>,
): Promise<Answer<Fact[]>> {
  return answer(async () => {
    // Such a name is not a valid label value, and the API server rejects the selector.
    if (key.name.length > longestLabelValue) return [];
    const { items } = await kube.list(type, { namespace: key.namespace, labels: labelsOf(key), signal });
    return items
      .filter((object) => (ownerOf(rules, object)?.name ?? key.name) === key.name)
      .sort((a, b) => (a.metadata.name < b.metadata.name ? -1 : 1))
      .map((object) => toFact(rules, object));
  });
}

/** Pods created by the original operator of this API. Quorate's pods have its labels too, plus their own. */
function formerPodsOf(
  { formerLabels }: Rules,
  { key, kube, signal }: ObserveContext,
): Promise<Answer<string[]>> | undefined {
  const ofAnother = formerLabels?.(key);
  if (!ofAnother || key.name.length > longestLabelValue) return undefined;
  return answer(async () => {
    const { namespace } = key;
    const { items } = await kube.list(resourceTypes.pod, { namespace, labels: ofAnother, signal });
    const others = items.filter(
      ({ metadata }) => metadata.labels?.[labels.managedBy] !== labels.managedByValue,
    );
    return others.map(({ metadata }) => metadata.name).sort();
  });
}

/** For gapless numbering: all names up to the next ordinal, since any unlisted one may have lost its labels. */
function expectedNames({ isGapless, firstNumber }: Rules, cluster: string, left: string[]): string[] {
  if (!isGapless) return [];
  const numbers = left.flatMap((name) => memberNumber(cluster, name) ?? []);
  const next = Math.max(firstNumber - 1, ...numbers) + 1;
  return Array.from({ length: next - firstNumber + 1 }, (_, index) =>
    memberName(cluster, firstNumber + index),
  );
}

/**
 * The members that should have pods: those in membership lists, with leftover objects, or in the persisted state. The
 * most recently assigned ordinals are added if the cluster has not formed, nothing of it is found, or no member
 * reports a list.
 */
function memberNames(
  { firstNumber, mostMembers, membersInState }: Rules,
  cluster: string,
  noted: StateFact | undefined,
  found: string[],
  isKnown: boolean,
): string[] {
  const notes = noted?.state === 'recorded' ? noted.notes : undefined;
  const leader = notes?.leader;
  const followed = leader ? [leader.name, ...Object.keys(leader.followers)] : [];
  const names = [
    ...found,
    ...followed,
    ...(notes?.voters ?? []),
    ...((notes && membersInState?.(notes)) ?? []),
  ];
  if (noted?.state === 'recorded' && (!noted.notes.formed || !isKnown)) {
    const { lastNumber } = noted.notes;
    const first = Math.max(firstNumber, lastNumber - mostMembers + 1);
    for (let number = lastNumber; number >= first; number--) names.push(memberName(cluster, number));
  }
  return [...new Set(names)].filter((name) => memberNumber(cluster, name) !== undefined);
}

/**
 * Adds objects that lost their labels but are owned by this resource or an earlier one of its name. A changed label
 * must not make a member look lost.
 */
function withUnlabelled<Fact extends OwnedFact>(
  rules: Rules,
  { key, kube, resource, signal }: ObserveContext,
  type: ResourceType,
  toFact: ToFact<Fact>,
  labelled: Answer<Fact[]>,
  names: string[],
): Promise<Answer<Fact[]>> | Answer<Fact[]> {
  const missing = names.filter((name) => !factsIn(labelled).some((fact) => fact.name === name));
  if (!labelled.ok || !resource || missing.length === 0) return labelled;
  return answer(async () => {
    const objects = await Promise.all(missing.map((name) => kube.get(type, key.namespace, name, signal)));
    const owned = objects.filter((object) => object && ownerOf(rules, object)?.name === key.name);
    return [...labelled.value, ...owned.flatMap((object) => (object ? toFact(rules, object) : []))];
  });
}

const silenceKey = ({ uid, ip }: PodFact): string => `${uid} ${ip}`;

/** The members' answers, by name. */
async function askAll<MemberStatus>(
  { ask, isAnswer }: MemberQueries<MemberStatus>,
  context: ObserveContext,
  pods: PodFact[],
): Promise<Record<string, MemberStatus>> {
  const answers = pods.map(async (pod) => {
    const { name, ip, tls, config } = pod;
    if (ip === null || isFinished(pod)) return [];
    const question = () => ask({ name, ip, ...(tls && { tls }), ...(config && { config }) }, context);
    const report = await queryUnlessUnresponsive(silenceKey(pod), question, isAnswer);
    return [[name, report] as const];
  });
  return Object.fromEntries((await Promise.all(answers)).flat());
}
