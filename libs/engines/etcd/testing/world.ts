import type { KubeObject } from '../../../kube/object.ts';
import type { PdbShape, PodFact, PvcFact, ServiceFact, ShapedFact } from '../../../members/facts/facts.ts';
import { memberName } from '../../../members/names.ts';
import { pdbShape, podDisruptionBudget } from '../../../members/objects/pdb.ts';
import { clientService, headlessService, serviceShape } from '../../../members/objects/services.ts';
import { podFact } from '../../../members/observe/pod.ts';
import { firstStartAnnotation, memberPod } from '../../../members/provision/pod.ts';
import { formatState, parseState, type StateFact } from '../../../members/state/stored.ts';
import type { Plan, Step } from '../../../reconciler/contract.ts';
import type { EtcdFacts, MemberFact } from '../facts.ts';
import { clientUrl, peerUrl } from '../names.ts';
import { type EtcdSpec, etcdSpec, maxMembers } from '../resource.ts';
import { etcdRules } from '../rules.ts';
import { plan } from '../runbook.ts';
import type { State } from '../state.ts';
import { etcdState } from '../state.ts';
import { quorumOf } from '../topology.ts';

/** A member fixture. By default a healthy, started voter. */
export interface MemberFixture {
  number: number;
  pod?: 'none' | 'deleting' | 'ended';
  /** The kubelet's error. Such a member does not respond. */
  trouble?: string;
  /** Defaults to `kept` if the cluster has PVCs, otherwise `none`. */
  claim?: 'kept' | 'deleting' | 'lost' | 'none';
  /** Runs, but does not respond. */
  silent?: true;
  learner?: true;
  /** etcd lists it, but it has never run. */
  unstarted?: true;
  /** Kubernetes has it, but etcd does not list it. */
  unlisted?: true;
  leads?: true;
  /** Overrides for the pod and PVC facts. */
  podFact?: Partial<PodFact>;
  claimFact?: Partial<PvcFact>;
  /** The pod's version. Defaults to the cluster's. */
  version?: string;
  /** The version that the process reports. Defaults to the pod's. */
  runs?: string;
  /** Its pod was changed, and its container has not been restarted yet. */
  changing?: true;
}

export interface WorldFixture {
  size?: number;
  spec?: Record<string, unknown>;
  claims?: true;
  /** PVC retention after deletion. Defaults to a day. */
  keep?: string;
  version?: string;
  /** `null` for no stored state, or a string for the raw annotation. */
  notes?: Partial<State> | string | null;
  members?: MemberFixture[];
  /** The members respond without quorum. By default a responding majority has it. */
  quorum?: false;
  /** `closed`: the client Service selects no pods yet. */
  services?: 'none' | 'closed';
  /** Seconds since the resource was created. */
  ageSeconds?: number;
  /** Overrides for the facts. */
  facts?: (facts: EtcdFacts) => Partial<EtcdFacts>;
}

export const uid = 'uid-of-the-resource';
const cluster = { namespace: 'default', name: 'example', uid };

export const healthy = (...numbers: number[]): MemberFixture[] => numbers.map((number) => ({ number }));

/** Without the bookkeeping of what works, which pod-trial.test.ts covers. */
export function planFor(fixture: WorldFixture): Plan {
  const { spec, facts, nowMs } = worldOf(fixture);
  const planned = plan(spec, facts, nowMs);
  const steps = planned.steps.filter(({ step, isBookkeeping }) => step !== 'recordRollout' || !isBookkeeping);
  return { ...planned, steps };
}

/** Spec, facts and time of a sketched world: 60 s old, of the size of its members. */
export function worldOf(fixture: WorldFixture): { spec: EtcdSpec; facts: EtcdFacts; nowMs: number } {
  const { members = [], version = '3.4.23', size = members.length, ageSeconds = 60 } = fixture;
  const pod = fixture.claims ? { pod: { persistentVolumeClaimSpec: {} } } : {};
  const spec = etcdSpec.parse({ size, version, ...pod, ...fixture.spec });
  const notes = parseState(annotationOf(fixture, version), maxMembers, etcdState);
  const facts: EtcdFacts = {
    namespace: cluster.namespace,
    name: cluster.name,
    resource: {
      uid,
      resourceVersion: '7',
      createdAtMs: 0,
      deleting: false,
      orphaning: false,
      notes,
    },
    pods: { ok: true, value: members.flatMap((member) => podOf(member, fixture, version)) },
    claims: { ok: true, value: members.flatMap((member) => pvcOf(member, fixture, notes)) },
    services: { ok: true, value: servicesOf(fixture, notes) },
    budgets: { ok: true, value: fixture.services === undefined ? [pdbOf(members)] : [] },
    nodes: {},
    members: Object.fromEntries(
      members
        .filter((member) => member.pod !== 'none' && member.pod !== 'ended')
        .map((member) => [nameOf(member), answersOf(member, members, fixture, spec)]),
    ),
  };
  return { spec, facts: { ...facts, ...fixture.facts?.(facts) }, nowMs: ageSeconds * 1000 };
}

const nameOf = ({ number }: MemberFixture): string => memberName(cluster.name, number);

function annotationOf({ notes, members = [] }: WorldFixture, version: string): string | undefined {
  if (notes === null) return undefined;
  if (typeof notes === 'string') return notes;
  const lastNumber = Math.max(0, ...members.map(({ number }) => number));
  return formatState({ seeds: members.length, lastNumber, formed: true, version, ...notes });
}

function podOf(member: MemberFixture, { claims }: WorldFixture, version: string): PodFact[] {
  if (member.pod === 'none') return [];
  const name = nameOf(member);
  return [
    {
      name,
      uid: `pod-${member.number}`,
      ownerUid: uid,
      deleting: member.pod === 'deleting',
      labelled: true,
      ip: `10.0.0.${member.number}`,
      phase: member.pod === 'ended' ? 'Failed' : 'Running',
      ready: answers(member),
      version: member.version ?? version,
      containerId: 'container',
      changedFrom: member.changing ? 'container' : null,
      claimName: claims ? name : null,
      trouble: member.trouble ?? null,
      resourceVersion: '3',
      image: `quay.io/coreos/etcd:v${member.version ?? version}`,
      madeFor: null,
      madeWith: null,
      nodeName: 'node',
      hasRun: true,
      hindrance: null,
      endsByMs: null,
      ...member.podFact,
    },
  ];
}

function pvcOf(
  member: MemberFixture,
  { claims, keep = 'forever' }: WorldFixture,
  notes: StateFact,
): PvcFact[] {
  const { claim = claims ? 'kept' : 'none', number } = member;
  if (claim === 'none') return [];
  const phase = claim === 'lost' ? 'Lost' : 'Bound';
  const deleting = claim === 'deleting';
  const identified = { name: nameOf(member), uid: `claim-${number}`, ownerUid: uid, deleting };
  return [
    {
      ...identified,
      labelled: true,
      phase,
      resourceVersion: '4',
      createdAtMs: 0,
      storageClass: null,
      size: null,
      madeFor: null,
      asked: {},
      afterDelete: { keep, notes: notes.state === 'recorded' ? notes : { state: 'absent' } },
      ...member.claimFact,
    },
  ];
}

/** Has the cluster's labels, but no owner. */
export const strayPvc: PvcFact = {
  name: 'example-1',
  uid: 'x',
  ownerUid: null,
  deleting: false,
  labelled: true,
  phase: 'Bound',
  resourceVersion: '4',
  createdAtMs: 0,
  storageClass: null,
  size: null,
  madeFor: null,
};

/** The expected PDB for these members. */
function pdbOf(members: MemberFixture[]): ShapedFact<PdbShape> {
  const voters = members.filter((member) => !member.learner && !member.unlisted).length;
  const lettingGo = voters >= 3 && !members.some((member) => member.changing);
  const budget = podDisruptionBudget(etcdRules, cluster, members.length - (lettingGo ? 1 : 0));
  const shape = pdbShape(budget);
  return { name: cluster.name, uid: 'budget', ownerUid: uid, deleting: false, labelled: true, shape };
}

function servicesOf(fixture: WorldFixture, notes: StateFact): ServiceFact[] {
  const { services } = fixture;
  if (services === 'none') return [];
  const lastNumber = notes.state === 'recorded' ? notes.notes.lastNumber : undefined;
  const template = etcdRules.template(etcdSpec.parse({ size: 1 }));
  return [
    headlessService(etcdRules, cluster, template, lastNumber),
    clientService(etcdRules, cluster, template, services === undefined),
  ].map((service) => {
    const { name } = service.metadata;
    const identified = { name, uid: `service-${name}`, ownerUid: uid, deleting: false, labelled: true };
    const isHeadless = name === cluster.name && lastNumber !== undefined;
    return { ...identified, shape: serviceShape(service), ...(isHeadless && { lastNumber }) };
  });
}

const answers = ({ pod, silent, unstarted, unlisted, trouble }: MemberFixture): boolean =>
  pod === undefined && !silent && !unstarted && !unlisted && trouble === undefined;

function answersOf(
  member: MemberFixture,
  all: MemberFixture[],
  fixture: WorldFixture,
  spec: EtcdSpec,
): MemberFact {
  if (!answers(member)) {
    const silence = { ok: false as const, error: 'the etcd member could not be reached' };
    return { status: silence, quorum: silence, members: silence };
  }
  const listed = all.filter((other) => !other.unlisted);
  const voters = listed.filter((other) => !other.learner);
  const answering = voters.filter(answers);
  const hasQuorum = fixture.quorum !== false && answering.length >= quorumOf(voters.length);
  const leader = voters.find((other) => other.leads) ?? answering[0];
  const status = {
    memberId: idOf(member),
    clusterId: 'c',
    leaderId: hasQuorum && leader ? idOf(leader) : '0',
    version: member.runs ?? member.version ?? fixture.version ?? '3.4.23',
    isLearner: member.learner === true,
    alarms: [],
  };
  const refused = { ok: false as const, error: member.learner ? 'not supported for learner' : 'no leader' };
  const members = listed.map((other) => ({
    id: idOf(other),
    name: other.unstarted ? '' : nameOf(other),
    peerUrls: [peerUrl(cluster, spec, other.number)],
    clientUrls: other.unstarted ? [] : [clientUrl(cluster, spec, other.number)],
    isLearner: other.learner === true,
  }));
  return {
    status: { ok: true, value: status },
    quorum: hasQuorum && !member.learner ? { ok: true, value: true } : refused,
    members: member.learner ? refused : { ok: true, value: members },
  };
}

export const idOf = ({ number }: Pick<MemberFixture, 'number'>): string => `a${number}`;

/** The pod of a returning member without a PVC. */
export const podFor = (spec: EtcdSpec, number: number): KubeObject =>
  memberPod(etcdRules, {
    cluster,
    spec,
    number,
    template: etcdRules.template(spec),
    start: { as: 'returning' },
    claimName: undefined,
  });

/** A member whose pod records that it was created with this `spec.pod`. */
export function madeFor(
  number: number,
  pod: EtcdSpec['pod'],
  fixture: Partial<MemberFixture> = {},
): MemberFixture {
  const spec = { ...worldOf({ size: 1 }).spec, ...(pod && { pod }) };
  const { madeWith, image } = podFact(etcdRules, podFor(spec, number));
  return { number, ...fixture, podFact: { madeWith, image, ...fixture.podFact } };
}

/** Step names and subjects. Omits the PDB, which has its own tests. */
export function stepsOf(plan: Plan): string[] {
  return withoutPdb(plan).map((step) => `${step.step} ${reportOf(step)}`.trim());
}

const withoutPdb = ({ steps }: Plan): Step[] => steps.filter(({ step }) => step !== 'applyBudget');

/** The subject, or for a step on the resource, the state that it records. */
function reportOf({ subject, args }: Step): string {
  const { notes } = args as { notes?: State };
  return subject ?? (notes ? `${notes.formed ? 'formed' : 'unformed'} ${notes.lastNumber}` : '');
}

/** The arguments of the first step, ignoring the PDB. */
export function firstArgs<Args>(plan: Plan): Args {
  const [first] = withoutPdb(plan);
  if (!first) throw new Error('the plan has no step');
  return first.args as Args;
}

/** The etcd flags of a pod that the plan creates. */
export function flagsOf({ steps }: Plan, pod: string): Record<string, string> {
  const made = steps.find((step) => step.step === 'createPod' && step.subject === pod);
  if (!made) throw new Error(`the plan does not create pod ${pod}`);
  const { object } = made.args as {
    object: KubeObject & { spec: { containers: { command: string[] }[] } };
  };
  const firstStart = object.metadata.annotations?.[firstStartAnnotation] ?? '';
  const command = object.spec.containers[0]?.command.slice(1) ?? [];
  const flags = command.map((flag) => flag.replace('$(FIRST_START)', firstStart));
  return Object.fromEntries(flags.map((flag) => flag.slice(2).split(/=(.*)/s, 2)));
}
