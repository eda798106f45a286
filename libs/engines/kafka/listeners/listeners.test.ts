import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { test } from 'node:test';
import { resourceTypes } from '../../../kube/object.ts';
import { entriesOf } from '../../../members/objects/secret.ts';
import { simulatedNode } from '../../../members/simulator/node.ts';
import { scenarioWith } from '../../../members/testing/scenario.ts';
import type { Engine, Plan, StepAction } from '../../../reconciler/contract.ts';
import { engine as kafka } from '../index.ts';
import { admitsAnonymousPeers, advertisedOn, isAnonymousSuperuser } from '../simulator/listeners.ts';
import { kafkaSimulator } from '../simulator/simulator.ts';
import {
  exposesSuperuser,
  listenerServices,
  reachesAllBrokers,
  serviceSpecOf,
} from '../testing/listeners.ts';

const secure = { tls: { clientGracePeriod: '1s' }, users: [] };
const plain = { name: 'plain', port: 9092, tls: false, authentication: 'none' };
const login = { name: 'login', port: 9093, tls: true, authentication: 'scram-sha-512' };
const nodes = { ...login, name: 'nodes', port: 9094, tls: false, type: 'NodePort', host: 'nodes.example' };
const fixed = {
  ...nodes,
  nodePort: 32_100,
  brokers: [32_001, 32_002, 32_003].map((nodePort) => ({ nodePort })),
};
const fixedAddresses = fixed.brokers.map(({ nodePort }) => `nodes.example:${nodePort}`);
const balanced = { ...login, name: 'cloud', port: 9095, type: 'LoadBalancer', host: 'kafka.example' };
const anonymous = { reads: ['news'] };

async function scenarioOf(spec: object) {
  const simulator = kafkaSimulator(() => node.disks());
  const node = simulatedNode('kafka', simulator);
  const engine = kafka.connectedTo(simulator.connect) as Engine;
  /** The node ports of other Services. */
  const taken = new Set<number | undefined>();
  const allocating =
    (action: StepAction | undefined): StepAction =>
    async (args: { object: Parameters<typeof serviceSpecOf>[0] }, context) => {
      const { nodePort } = serviceSpecOf(args.object).ports[0];
      const holders = listenerServices(node).filter(
        (each) => serviceSpecOf(each).ports[0].nodePort === nodePort,
      );
      const isHeld = holders.some(({ metadata }) => metadata.name !== args.object.metadata.name);
      if (nodePort !== undefined && (taken.has(nodePort) || isHeld))
        return { outcome: 'nothing', detail: 'refused' };
      return action?.(args, context) ?? assert.fail();
    };
  const { applyService, changeListener } = engine.steps;
  const steps = {
    ...engine.steps,
    applyService: allocating(applyService),
    changeListener: allocating(changeListener),
  };
  const scenario = scenarioWith(
    { ...engine, steps },
    node,
    engine.resource.spec.parse({ members: 3, ...spec }) as object,
  );
  await scenario.settle();
  let created = 0;
  return {
    ...scenario,
    taken,
    rights: () => simulator.users().rights,
    /** Since the last call. */
    createdPods(): number {
      const before = created;
      created = node.kube.writes.filter((write) => write.startsWith('create Pod')).length;
      return created - before;
    },
    addresses: (listener: string) =>
      node
        .running()
        .map((process) => advertisedOn(process, listener))
        .sort(),
    /** As `settle`, with a check after each reconcile. */
    settleWhile: (check: () => void): Promise<Plan> =>
      scenario.until('it is healthy', ({ reason, steps: planned }) => {
        check();
        return reason === 'Healthy' && planned.length === 0;
      }),
  };
}

const conditionIn = ({ status }: Plan, type: string): string => {
  const { status: value, reason, message } = status?.conditions.find((each) => each.type === type) ?? {};
  return `${value} ${reason}: ${message}`;
};

test('adding listeners restarts each broker once, and so does the revert, which leaves nothing behind', async () => {
  const { node, edit, settle, createdPods, addresses, rights, pods, secret } = await scenarioOf({
    ...secure,
    networkPolicy: {},
  });
  const snapshot = () => ({
    services: node.kube.kept(resourceTypes.service).map(({ metadata }) => metadata.name),
    policy: node.kube.kept(resourceTypes.networkPolicy)[0]?.['spec'],
    scripts: node.running().map(({ command }) => command[2]),
    binding: entriesOf(secret('example-app')),
    rights: rights(),
  });
  const before = structuredClone(snapshot());
  createdPods();
  const clients = [{ podSelector: { matchLabels: { app: 'legacy' } } }];
  const listeners = [{ ...plain, clients }, login, fixed, balanced];
  edit({ listeners, anonymous });
  const plan = await settle();
  assert.equal(createdPods(), 3);
  assert.match(conditionIn(plan, 'SpecApplied'), /^True/);
  assert.match(conditionIn(plan, 'Open'), /^False ClientsRestricted/);
  assert.deepEqual(addresses('plain'), Array(3).fill('$host:19092'));
  assert.deepEqual(addresses('nodes'), fixedAddresses);
  assert.deepEqual(
    addresses('cloud'),
    [1, 2, 3].map((slot) => `example-${slot}.kafka.example:9095`),
  );
  assert.ok(reachesAllBrokers(node, 'nodes') && reachesAllBrokers(node, 'cloud'));
  assert.deepEqual(rights(), [
    'ANONYMOUS ALLOW DESCRIBE_CONFIGS TOPIC LITERAL news',
    'ANONYMOUS ALLOW READ TOPIC LITERAL news',
  ]);
  assert.partialDeepStrictEqual(snapshot().policy, {
    ingress: [{ ports: [{ port: 'plain-int' }], from: clients }, { ports: [{ port: 'nodes-ext' }] }],
  });
  const certificate = new X509Certificate(entriesOf(secret('example-tls'))['tls.crt'] ?? '');
  for (const host of ['example-login-bootstrap.default.svc', 'kafka.example', 'example-2.kafka.example'])
    assert.ok(certificate.checkHost(host), host);

  edit({ listeners: [...listeners.toReversed().slice(0, 3), plain], anonymous: { reads: ['sport'] } });
  assert.match(conditionIn(await settle(), 'Open'), /^True ListenerOpen: spec.listeners.plain/);
  assert.equal(createdPods(), 0, 'the order, the clients and the rights are no part of a pod');

  edit({ listeners: undefined, anonymous: undefined });
  await settle();
  assert.equal(createdPods(), pods().length);
  assert.deepEqual(snapshot(), before);
});

test('new brokers start with their addresses, and a replacement takes the node port of its predecessor', async () => {
  const { node, edit, settle, settleWhile, createdPods, addresses } = await scenarioOf({
    ...secure,
    listeners: [fixed],
  });
  assert.equal(createdPods(), 3);
  const allHaveOne = () => assert.ok(addresses('nodes').every(Boolean));
  for (const type of [resourceTypes.pod, resourceTypes.claim])
    node.kube.remove(
      type,
      node.kube.kept(type).find(({ metadata }) => metadata.name === 'example-2') ?? assert.fail(),
    );
  await settleWhile(allHaveOne);
  assert.deepEqual([createdPods(), addresses('nodes')], [1, fixedAddresses]);
  edit({ members: 4 });
  await settleWhile(allHaveOne);
  assert.equal(createdPods(), 1);
  assert.ok(reachesAllBrokers(node, 'nodes'));
  edit({ members: 3 });
  await settle();
  assert.deepEqual([addresses('nodes'), listenerServices(node).length], [fixedAddresses, 5]);
});

test('a storage move ends on the fixed node ports, and every broker is reachable meanwhile', async () => {
  const storage = { size: '1Gi', class: 'first' };
  const { node, edit, settleWhile, addresses, pods } = await scenarioOf({
    ...secure,
    storage,
    listeners: [fixed],
  });
  edit({ storage: { ...storage, class: 'second' } });
  await settleWhile(() => {
    const isLeaving = node
      .running()
      .some(({ name }) => !pods().some(({ metadata }) => metadata.name === name));
    assert.ok(isLeaving || reachesAllBrokers(node, 'nodes'));
  });
  assert.deepEqual(
    pods()
      .map(({ metadata }) => metadata.name)
      .sort(),
    ['example-4', 'example-5', 'example-6'],
  );
  assert.deepEqual([addresses('nodes'), listenerServices(node).length], [fixedAddresses, 5]);
});

test('a node port that is taken is reported, and its broker keeps the old one, also through a restart', async () => {
  const { node, edit, until, settle, taken, createdPods, addresses, pods } = await scenarioOf({
    ...secure,
    listeners: [fixed],
  });
  createdPods();
  taken.add(31_000);
  edit({ listeners: [{ ...fixed, brokers: fixed.brokers.with(0, { nodePort: 31_000 }) }] });
  const plan = await until('it is healthy', ({ reason }) => reason === 'Healthy');
  assert.match(
    conditionIn(plan, 'SpecApplied'),
    /^False ListenerPending: .*example-nodes-broker-1 does not have the node port 31000/,
  );
  assert.equal(createdPods(), 0);
  node.kube.remove(
    resourceTypes.pod,
    pods().find(({ metadata }) => metadata.name === 'example-1') ?? assert.fail(),
  );
  await until('it is back', ({ reason }) => reason === 'Healthy');
  assert.deepEqual(addresses('nodes'), fixedAddresses);

  edit({ listeners: [{ ...fixed, brokers: fixed.brokers.toReversed() }] });
  await settle();
  assert.ok(reachesAllBrokers(node, 'nodes'), 'two Services can swap their node ports');
  assert.equal(
    advertisedOn(node.running().find(({ name }) => name === 'example-1') ?? assert.fail(), 'nodes'),
    fixedAddresses[2],
  );
});

test('while a cluster gets users, its open listener keeps its clients, and a new external one admits none', async () => {
  const moved = { ...plain, name: 'moved', port: 9094 };
  const { node, edit, settleWhile, rights } = await scenarioOf({ listeners: [plain, moved] });
  edit({ ...secure, anonymous, listeners: [plain, { ...moved, type: 'NodePort', host: 'nodes.example' }] });
  await settleWhile(() => {
    assert.ok(!exposesSuperuser(node, 'moved'));
    assert.ok(rights().length > 0 || node.running().every(isAnonymousSuperuser));
    assert.equal(
      serviceSpecOf(listenerServices(node, 'plain')[0] ?? assert.fail()).selector?.['quorate.io/member'],
      undefined,
    );
  });
  assert.ok(reachesAllBrokers(node, 'moved'));
  assert.ok(!node.running().some(isAnonymousSuperuser));
});

test("anonymous clients have ACLs only while the members' own ports require a certificate", async () => {
  const { node, edit, pass, settleWhile, rights } = await scenarioOf({
    ...secure,
    controllers: { members: 1 },
    members: 2,
  });
  const check = () => assert.ok(rights().length === 0 || !node.running().some(admitsAnonymousPeers));
  edit({ listeners: [plain], anonymous });
  await settleWhile(check);
  assert.equal(rights().length, 2);
  edit({ listeners: undefined, maintenance: { windows: [] } });
  await pass();
  assert.deepEqual([rights(), listenerServices(node)], [[], []], 'a revocation waits for no window');
  edit({ maintenance: undefined });
  await settleWhile(check);
});

test('a listener is refused if no NetworkPolicy would enforce its clients', async () => {
  const { edit, pass } = await scenarioOf({ members: 1 });
  edit({ listeners: [{ ...plain, clients: [] }] });
  const { reason, message, steps } = await pass();
  assert.deepEqual([reason, steps], ['InvalidSpec', []]);
  assert.match(message, /^spec.listeners.plain.clients: the cluster has no NetworkPolicy/);
});
