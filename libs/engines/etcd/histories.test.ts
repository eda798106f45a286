import { test } from 'node:test';
import * as fc from 'fast-check';
import { createCa } from '../../certificates/ca.ts';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import { dataOf } from '../../members/auth/password.ts';
import { madeForAnnotation, podMadeFor } from '../../members/objects/made-with.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { stateAnnotation } from '../../members/state/stored.ts';
import { testDepartures } from '../../members/testing/departures.ts';
import { testInterruptions } from '../../members/testing/interruptions.ts';
import { type HistoryOptions, runHistories, type Scenario } from '../../members/testing/random-histories.ts';
import { ownCertificate } from '../../members/tls/files.ts';
import type { Engine, Observed, Plan } from '../../reconciler/contract.ts';
import { decide } from '../../reconciler/decide.ts';
import type { Connect, EtcdClient } from './client/client.ts';
import { toEtcdError } from './client/errors.ts';
import type { EtcdMember } from './client/messages.ts';
import { isFragmented, maxInUseShare, mayDefragment } from './database.ts';
import type { EtcdFacts } from './facts.ts';
import { engine as etcd } from './index.ts';
import { type EtcdSpec, etcdResourceType, etcdSpec } from './resource.ts';
import { etcdRules } from './rules.ts';
import { type EtcdSimulator, etcdSimulator } from './simulator/simulator.ts';
import { joiningIn, judged, nameOf, stateOf, type Truth } from './testing/judge.ts';
import { isTlsUrl } from './tls.ts';

/** No registry has this image until the scenario ends. */
const missing = '3.5.99';
const versions = [
  ...['3.2.13', '3.3.10', '3.4.23', '3.4.30', '3.5.16', '3.5.17', '3.5.26', '3.6.1'],
  missing,
];
const repositories = ['quay.io/coreos/etcd', 'registry-1.example/etcd', 'registry-2.example/etcd'];

/** User-provided Secrets, and the spec that references them. */
const ca = await createCa('somebody', { notBefore: new Date(0), notAfter: new Date(1e12) });
const issued = await ca.issue({
  commonName: 'all',
  usages: ['server', 'client'],
  names: ['localhost'],
});
const givenSecrets = ['peer', 'server', 'etcd-client'].map((name) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { namespace: 'default', name: `given-${name}` },
  data: dataOf({
    [`${name}.crt`]: issued.certificate,
    [`${name}.key`]: issued.key,
    [`${name}-ca.crt`]: ca.certificate,
  }),
}));
const givenTls = {
  static: {
    member: { peerSecret: 'given-peer', serverSecret: 'given-server' },
    operatorSecret: 'given-etcd-client',
  },
};

/** One in this many observations also starts a forecast. */
const looksPerForecast = 10;

interface EtcdScenario extends Scenario<EtcdSpec> {
  truth: Truth;
  /** Every earlier stored state. */
  earlierNotes: string[];
}

/** Randomly refuses membership changes, as etcd does for seconds after a member connects. */
function refusing(connect: Connect): Connect {
  let changes = 0;
  const mayRefuse = (endpoint: string) => {
    const details = 'etcdserver: unhealthy cluster';
    if (++changes % 5 === 0)
      throw toEtcdError({ code: 14, details }, { name: 'a change', endpoint, connected: true });
  };
  return (endpoint, options) => {
    const client = connect(endpoint, options);
    return {
      ...client,
      async addMember(...args) {
        mayRefuse(endpoint);
        return client.addMember(...args);
      },
      async removeMember(id) {
        mayRefuse(endpoint);
        return client.removeMember(id);
      },
    };
  };
}

/** A manual etcdctl operation on a bootstrapped cluster. */
async function byHand(
  { node, truth, truth: { simulator } }: EtcdScenario,
  run: (client: EtcdClient, members: EtcdMember[]) => Promise<unknown> | undefined,
): Promise<void> {
  const members = simulator.members();
  const leader = node.running().find(({ name }) => name === simulator.leader());
  if (!members || !leader || leader.hiddenTicks > 0 || !stateOf(node)?.formed) return;
  truth.isOutdated = true;
  await run(simulator.connect(`${leader.ip}:2379`), members);
}

const scenarios: HistoryOptions<EtcdSpec, EtcdScenario> = {
  file: 'libs/engines/etcd/histories.test.ts',
  drawsOperations: true,
  hasSurprises: true,
  isLostWhenDeleted: ({ pod }) => !pod?.persistentVolumeClaimSpec,
  spec: fc
    .record({
      size: fc.integer({ min: 1, max: 5 }),
      withClaims: fc.boolean(),
      version: fc.constantFrom('3.2.13', '3.4.23', '3.5.16'),
      withTls: fc.boolean(),
    })
    .map(({ size, version, withClaims, withTls }) =>
      etcdSpec.parse({
        size,
        version,
        ...(withTls && { tls: {} }),
        pod: withClaims ? { persistentVolumeClaimSpec: {} } : {},
      }),
    ),
  edits: {
    sizeChanged: (spec, pick) => ({ ...spec, size: 1 + (pick % 7) }),
    // Removes a member while others may be down.
    oneMemberLess: (spec) => ({ ...spec, size: Math.max(1, spec.size - 1) }),
    versionChanged: (spec, pick) => ({ ...spec, version: versions[pick % versions.length] ?? '' }),
    repositoryChanged: (spec, pick) => ({ ...spec, repository: repositories[pick % 3] ?? '' }),
    placementChanged: (spec, pick) => ({
      ...spec,
      pod: { ...spec.pod, nodeSelector: { pick: String(pick % 3) } },
    }),
    settingsChanged: (spec, pick) => ({ ...spec, config: pick % 2 ? { 'quota-backend-bytes': 4e9 } : {} }),
    tlsChanged: ({ tls: _own, TLS: _given, ...spec }, pick) => ({
      ...spec,
      ...[{}, { tls: {} }, { tls: {} }, { TLS: givenTls }][pick % 4],
    }),
    // The value collides with other names and texts, so redacting it in a record could corrupt them.
    variableChanged: (spec, pick) => ({
      ...spec,
      pod: { ...spec.pod, etcdEnv: [{ name: 'A', value: ['', 'etcd', '3.4.23', 'example-1'][pick % 4] }] },
    }),
  },
  disturbances: {
    /** A node is lost, and the volume comes back empty. */
    volumeLost({ node }, pick) {
      const pods = node.kube.kept(resourceTypes.pod);
      const pod = pods[pick % Math.max(1, pods.length)];
      if (!pod) return;
      pod.metadata.deletionTimestamp ??= new Date(0).toISOString();
      delete node.disks().get(pod.metadata.name)?.['etcd'];
    },
    /** Like a careful user, not while another member is joining. */
    memberAddedByHand: (scenario, pick) =>
      byHand(scenario, (client, members) => {
        if (members.length < 2 || joiningIn(members).length > 0) return undefined;
        return client.addMember([`http://by-hand-${pick}:2380`], { learner: pick % 2 === 0 });
      }),
    /** A careful user checks that the rest keeps quorum. */
    memberRemovedByHand: (scenario, pick) =>
      byHand(scenario, (client, members) => {
        const member = members[pick % members.length];
        const rest = members.filter((other) => other !== member && !other.isLearner).map(nameOf);
        const present = scenario.truth.simulator.live().filter((name) => rest.includes(name));
        return member && present.length > rest.length / 2 ? client.removeMember(member.id) : undefined;
      }),
    /** The usual way to force a renewal. */
    certificateDeleted({ node: { kube } }) {
      const { secret } = ownCertificate('example');
      const made = kube.kept(resourceTypes.secret).find(({ metadata }) => metadata.name === secret);
      if (made) kube.remove(resourceTypes.secret, made);
    },
    databaseFilled({ truth: { simulator } }, pick) {
      simulator.fillDatabase(pick);
      if (pick % 2) simulator.emptyDatabase();
    },
    keysDeleted: ({ truth }) => truth.simulator.emptyDatabase(),
    leaderMoved: (scenario, pick) =>
      byHand(scenario, (client, members) => {
        const voters = members.filter(
          ({ isLearner, name }) => !isLearner && scenario.truth.simulator.live().includes(name),
        );
        return client.moveLeader(voters[pick % voters.length]?.id ?? '');
      }),
    /** A user applies an older saved copy of the resource. */
    async earlierNotesApplied({ node, earlierNotes }, pick) {
      const notes = earlierNotes[pick % Math.max(1, earlierNotes.length)];
      const patch = { metadata: { annotations: { [stateAnnotation]: notes } } };
      for (const { metadata } of notes ? node.kube.kept(etcdResourceType) : [])
        await node.kube.patch(etcdResourceType, metadata.namespace, metadata.name, patch);
    },
  },
  begin(spec) {
    const simulator = etcdSimulator(() => stateOf(node)?.formed === true);
    const node = simulatedNode('etcd', simulator);
    for (const secret of givenSecrets) node.kube.put(resourceTypes.secret, structuredClone(secret));
    for (const repository of repositories) node.disturbances.missingImages.add(`${repository}:v${missing}`);
    const truth: Truth = { node, simulator, isOutdated: false, ending: [] };
    const broken: string[] = [];
    const earlierNotes: string[] = [];
    const engine = etcd.connectedTo(refusing(simulator.connect)) as Engine;
    const steps = Object.entries(engine.steps).map(([step, action]) => [
      step,
      judged(step, action, truth, broken),
    ]);
    let looks = 0;
    const observe: Engine['observe'] = async (context) => {
      const facts = await engine.observe(context);
      looks += 1;
      // A healthy member that only Quorate cannot reach looks down.
      const { members } = facts as EtcdFacts;
      const isSeen = simulator.members() && simulator.live().every((name) => members[name]?.status.ok);
      // A forecast assumes a whole network.
      const isSplit = node.running().some(({ isCutOff, side }) => isCutOff || side);
      if (looks % looksPerForecast === 0 && isSeen && !isSplit) {
        const { resource } = context;
        const { secret, node: nodes, volume, event } = resourceTypes;
        const objects = [...engine.owned, secret, nodes, volume, event].flatMap((type) =>
          node.kube.kept(type),
        );
        const observed = { resource, spec: resource?.['spec'], facts, objects, nowMs: node.nowMs() };
        broken.push(...(await unlikeAhead(engine, observed)));
      }
      return facts;
    };
    const plan: Engine['plan'] = (...given) => {
      const planned = engine.plan(...given);
      broken.push(...namedInWordsAlone(planned));
      truth.isOutdated = false;
      truth.ending = node.ending();
      const notes = node.kube.kept(etcdResourceType)[0]?.metadata.annotations?.[stateAnnotation];
      if (notes !== undefined && notes !== earlierNotes.at(-1)) earlierNotes.push(notes);
      return planned;
    };
    return {
      node,
      truth,
      spec,
      earlierNotes,
      engine: { ...engine, observe, plan, steps: Object.fromEntries(steps) },
      commits: simulator.commits,
      // Before 3.4, a member's status has no alarms.
      hidesRefusal: () =>
        simulator.databases.full.length > 0 && node.running().some(({ image }) => /:v3\.[23]\./.test(image)),
      violations: () => [...broken, ...simulator.violations()],
      isAtGoal: (wanted, planned) => isAtGoal(truth, wanted, planned),
      needsEdit: () => isFullForGood(truth),
      isRecoverable: () => simulator.isEnough([...node.disks().values()]),
    };
  },
};

/** With quorum, a simulation built from the observation must produce the same plan. */
async function unlikeAhead(engine: Engine, observed: Observed): Promise<string[]> {
  const reported = (facts: unknown) => {
    const { reason, message, steps } = decide(engine, { ...observed, deleting: false, facts }).plan;
    return [reason, message, ...steps.map(({ step, subject }) => `${step} ${subject}`)].join('; ');
  };
  const [now, ahead] = [reported(observed.facts), reported(await engine.simulate?.(observed)?.facts())];
  return now === ahead ? [] : [`the simulation plans "${ahead}", but the real plan is "${now}"`];
}

/** Searches for a member's plans use these fields, not the message. */
function namedInWordsAlone({ message, about = [], steps }: Plan): string[] {
  const reported = [...about, ...steps.map(({ subject }) => subject)];
  const named = message.match(/example-\d+/g) ?? [];
  return named
    .filter((name) => !reported.includes(name))
    .map((name) => `${name} appears only in the message: ${message}`);
}

/**
 * Size and version are reached, unless the version is refused or there are fewer than three members. All members run,
 * no objects are left over, and the plan agrees.
 */
function isAtGoal({ node, simulator }: Truth, spec: EtcdSpec, { reason, blocked }: Plan): boolean {
  const names = simulator.members()?.map(nameOf).sort() ?? [];
  const isLabelled = ({ metadata }: KubeObject) => Object.keys(metadata.labels ?? {}).length > 0;
  // An object whose labels were stripped after its member was removed cannot be found.
  const kept = (kind: 'pod' | 'claim' | 'service' | 'budget') =>
    node.kube
      .kept(resourceTypes[kind])
      // The PVC of a member that was replaced stays for a day.
      .filter(({ metadata }) => metadata.labels?.['quorate.io/keep-until'] === undefined)
      .filter((each) => isLabelled(each) || names.includes(each.metadata.name));
  const [pods, claims, services, budgets] = [kept('pod'), kept('claim'), kept('service'), kept('budget')];
  const template = etcdRules.template(spec);
  const images = node.running().flatMap(({ name, image }) => (names.includes(name) ? [image] : []));
  const isReached = images.every((image) => image.endsWith(`:v${spec.version}`));
  const isTls = simulator.members()?.every(({ peerUrls }) => peerUrls.every(isTlsUrl));
  // With fewer than three members, there is no rolling update.
  const isAsAsked =
    spec.size < 3 ||
    (isTls === (spec.tls !== undefined || spec.TLS !== undefined) &&
      images.every((image) => image === template.imageOf(spec.version)) &&
      pods.every(({ metadata }) => metadata.annotations?.[madeForAnnotation] === podMadeFor(template)));
  const isRefused = reason === 'VersionRefused' || (reason === 'Upgrading' && spec.size < 3);
  return (
    (isReached
      ? reason === 'Healthy' && isAsAsked && isCaredFor(simulator, spec)
      : blocked !== undefined && isRefused) &&
    names.length === spec.size &&
    simulator.live().sort().join() === names.join() &&
    pods
      .map(({ metadata }) => metadata.name)
      .sort()
      .join() === names.join() &&
    claims.every(({ metadata }) => names.includes(metadata.name) && !metadata.deletionTimestamp) &&
    services.length === 2 &&
    budgets.length === 1 &&
    [...pods, ...claims, ...services, ...budgets].every(isLabelled)
  );
}

/** It has quorum, but its keys fill the default quota, or its version cannot defragment safely. */
function isFullForGood({ node, simulator }: Truth): boolean {
  const { full, inUseBytes } = simulator.databases;
  const shares = node.running().map(({ image }) => maxInUseShare(image.replace(/^.*:v/, '')));
  return simulator.members() !== undefined && full.length > 0 && inUseBytes >= 2 ** 31 * Math.min(...shares);
}

/** Files are defragmented, and no alarm remains if there is space. */
function isCaredFor({ databases, files }: EtcdSimulator, { size, version, config }: EtcdSpec): boolean {
  if (size < 3 || maxInUseShare(version) === 0) return true;
  const hasRoom = databases.inUseBytes < Number(config?.['quota-backend-bytes'] ?? 2 ** 31) / 2;
  const isSmall = !mayDefragment(version) || !files().some(isFragmented);
  return isSmall && (databases.full.length === 0 || !hasRoom);
}

test('under random faults, no acknowledged data is lost, no step breaks quorum, and the cluster converges', () =>
  runHistories(scenarios, 60));

const ofThree = etcdSpec.parse({
  size: 3,
  version: '3.5.16',
  pod: { persistentVolumeClaimSpec: { storageClassName: 'first' } },
});

testInterruptions(scenarios, ofThree);

testDepartures(scenarios, ofThree);
