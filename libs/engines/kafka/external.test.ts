import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { badName } from '../../members/situations/bootstrap.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { World } from '../../members/world.ts';
import type { Engine, StepAction } from '../../reconciler/contract.ts';
import { engine as kafka } from './index.ts';
import { kafkaSpec } from './resource.ts';
import { kafkaRules } from './rules.ts';
import { externalAddress } from './simulator/listeners.ts';
import { kafkaSimulator } from './simulator/simulator.ts';

async function scenarioOf(given: object) {
  const simulator = kafkaSimulator(() => node.disks());
  const node = simulatedNode('kafka', simulator);
  const engine = kafka.connectedTo(simulator.connect) as Engine;
  /** Steps that Kubernetes rejects, with their subjects. */
  const refused = new Set<string>();
  const judged = (name: string): StepAction => {
    const step = engine.steps[name];
    return async (args: object, context) => {
      const { object } = args as { object?: KubeObject };
      const isRefused = refused.has(`${name} ${object?.metadata.name ?? ''}`.trim());
      return isRefused || !step ? { outcome: 'nothing', detail: 'refused' } : step(args, context);
    };
  };
  const steps = Object.fromEntries(Object.keys(engine.steps).map((name) => [name, judged(name)]));
  const spec = kafkaSpec.parse({ members: 3, tls: {}, users: [], ...given });
  const scenario = scenarioWith({ ...engine, steps }, node, spec);
  await scenario.settle();
  const services = () =>
    node.kube
      .kept(resourceTypes.service)
      .map(({ metadata }) => metadata.name.replace('example-', ''))
      .filter((name) => name.startsWith('external'))
      .sort();
  /** Counts the pods created since the last call. */
  let seen = 0;
  const madePods = () => {
    const all = node.kube.writes.filter((write) => write.startsWith('create Pod')).length;
    const made = all - seen;
    seen = all;
    return made;
  };
  madePods();
  const addresses = () =>
    node
      .running()
      .sort((a, b) => (a.name < b.name ? -1 : 1))
      .map(externalAddress);
  return { ...scenario, services, madePods, addresses, refused };
}

const none = undefined;

test('enabling and disabling external access each restart every member once', async () => {
  const { edit, settle, services, madePods, addresses } = await scenarioOf({});
  edit({ externalAccess: { type: 'NodePort', host: 'nodes.example' } });
  await settle();
  assert.equal(madePods(), 3);
  assert.deepEqual(services(), ['external', 'external-1', 'external-2', 'external-3']);
  assert.equal(new Set(addresses()).size, 3);
  for (const address of addresses()) assert.match(address ?? '', /^nodes\.example:3\d{4}$/);
  edit({ members: 4 });
  await settle();
  assert.equal(new Set(addresses()).size, 4);
  edit({ members: 3 });
  await settle();
  assert.deepEqual(services(), ['external', 'external-1', 'external-2', 'external-3']);
  madePods();
  edit({ externalAccess: undefined });
  await settle();
  assert.equal(madePods(), 3);
  assert.deepEqual([services(), addresses()], [[], [none, none, none]]);
});

test('a cluster created with node ports or host names needs no restart for them', async () => {
  for (const externalAccess of [
    { type: 'NodePort', host: '192.0.2.1' },
    { type: 'LoadBalancer', host: 'kafka.example' },
  ]) {
    const { node, addresses } = await scenarioOf({ externalAccess });
    assert.equal(node.kube.writes.filter((write) => write.startsWith('create Pod')).length, 3);
    assert.ok(addresses().every(Boolean));
  }
});

test('a member joins without an external port, and restarts once it has one', async () => {
  const externalAccess = { type: 'NodePort', host: 'nodes.example' };
  const { edit, until, settle, refused, pods, addresses } = await scenarioOf({ externalAccess });
  refused.add('applyService example-external-4');
  edit({ members: 4 });
  const { status } = await until('it is ready', ({ reason }) => reason === 'Healthy' && pods().length === 4);
  assert.equal(addresses().filter((address) => address?.startsWith('nodes.example')).length, 3);
  assert.match(JSON.stringify(status), /Service example-external-4 has no port yet/);
  refused.clear();
  await settle();
  assert.match(addresses()[3] ?? '', /^nodes\.example/);
});

test('the old external name is advertised until the certificate covers the new one', async () => {
  const named = (host: string) => [1, 2, 3].map((number) => `example-${number}.${host}:9097`);
  const externalAccess = { type: 'LoadBalancer', host: 'kafka.example' };
  const { edit, until, pass, settle, refused, pods, addresses } = await scenarioOf({ externalAccess });
  refused.add('issueCertificate');
  edit({ externalAccess: { ...externalAccess, host: 'other.example' } });
  const { status } = await pass();
  assert.match(JSON.stringify(status), /Secret example-tls does not cover other\.example yet/);
  const [lost] = pods();
  assert.ok(lost);
  lost.metadata.deletionTimestamp = new Date(0).toISOString();
  await until('it is back', ({ reason }) => reason === 'Healthy' && !pods().includes(lost));
  assert.deepEqual(addresses(), named('kafka.example'));
  refused.clear();
  await settle();
  assert.deepEqual(addresses(), named('other.example'));
});

test('Service annotations are added and removed with the spec', async () => {
  const annotations = { 'cloud.example/internal': 'true' };
  const externalAccess = { type: 'LoadBalancer', host: 'kafka.example' };
  const { node, edit, settle } = await scenarioOf({ externalAccess: { ...externalAccess, annotations } });
  const present = () => {
    const all = node.kube.kept(resourceTypes.service).map(({ metadata }) => metadata);
    return all.find(({ name }) => name === 'example-external')?.annotations ?? {};
  };
  const record = 'external-dns.alpha.kubernetes.io/hostname';
  assert.deepEqual([present()['cloud.example/internal'], present()[record]], ['true', 'kafka.example']);
  edit({ externalAccess: { type: 'NodePort', host: 'kafka.example' } });
  await settle();
  assert.deepEqual([present()['cloud.example/internal'], present()[record]], [none, none]);
});

test('rejects external access that is unauthenticated or unusable', () => {
  const problemOf = (externalAccess: object, others: object = { tls: {}, users: [] }) =>
    kafkaSpec.safeParse({ externalAccess, ...others }).error?.issues[0]?.message;
  const named = { type: 'LoadBalancer', host: 'kafka.example' };
  assert.match(`${problemOf(named, {})}`, /any external client could read and delete all data/);
  assert.match(`${problemOf({ ...named, host: '10.0.0.1' })}`, /not an IP address/);
  assert.equal(problemOf(named), undefined);
});

test('rejects a cluster name that would make the Service names too long', async () => {
  const { template } = kafkaRules;
  const externalAccess = { type: 'LoadBalancer', host: 'kafka.example' };
  const blockedWith = (spec: object) =>
    badName.decide({
      cluster: { name: 'a'.repeat(51) },
      template: template(kafkaSpec.parse({ tls: {}, users: [], ...spec })),
    } as World);
  assert.equal(blockedWith({}), undefined);
  assert.match(blockedWith({ externalAccess })?.message ?? '', /longer than 50 characters/);
});
