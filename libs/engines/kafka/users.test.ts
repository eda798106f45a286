import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { test } from 'node:test';
import * as kafka from '@platformatic/kafka';
import { caOf } from '../../certificates/ca.ts';
import { resourceTypes } from '../../kube/object.ts';
import { dataOf } from '../../members/auth/password.ts';
import { entriesOf } from '../../members/objects/secret.ts';
import { serviceShape } from '../../members/objects/services.ts';
import { simulatedNode } from '../../members/simulator/node.ts';
import { scenarioWith } from '../../members/testing/scenario.ts';
import type { Engine } from '../../reconciler/contract.ts';
import { formatAcl, parseAcl } from './client/users.ts';
import { engine } from './index.ts';
import { kafkaSpec } from './resource.ts';
import { kafkaSimulator } from './simulator/simulator.ts';
import { usersUnread } from './situations/users.ts';
import type { World } from './topology.ts';
import { aclChange } from './users.ts';

function scenarioOf(given: object) {
  const simulator = kafkaSimulator(() => node.disks());
  const node = simulatedNode('kafka', simulator);
  const scenario = scenarioWith(
    engine.connectedTo(simulator.connect) as Engine,
    node,
    kafkaSpec.parse(given),
  );
  const put = (password: string) =>
    node.kube.put(resourceTypes.secret, {
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { namespace: 'default', name: 'of-shop' },
      data: dataOf({ password }),
    });
  put('the first');
  return { ...scenario, simulator, put };
}

const shop = { name: 'shop', secret: 'of-shop', writes: ['orders'], reads: ['mail-*'] };

test('creates users, applies their ACLs, rotates their passwords and removes them', async () => {
  const { simulator, put, edit, settle, secret } = scenarioOf({ tls: {}, users: [shop] });
  await settle();
  const { uri = '', username } = entriesOf(secret('example-app'));
  assert.match(
    uri,
    /^kafka:\/\/app:\w+@example-client\.default\.svc:9096\/\?.*SASL_SSL&sasl\.mechanism=SCRAM/,
  );
  assert.equal(username, 'app');
  assert.notEqual(simulator.users().app, null);
  assert.deepEqual(simulator.users().rights, [
    'shop ALLOW CREATE TOPIC LITERAL orders',
    'shop ALLOW DESCRIBE_CONFIGS TOPIC LITERAL orders',
    'shop ALLOW DESCRIBE_CONFIGS TOPIC PREFIXED mail-',
    'shop ALLOW READ GROUP PREFIXED shop',
    'shop ALLOW READ TOPIC PREFIXED mail-',
    'shop ALLOW WRITE TOPIC LITERAL orders',
    'shop ALLOW WRITE TRANSACTIONAL_ID PREFIXED shop',
  ]);
  const { shop: first } = simulator.users().access.users;
  put('the second');
  edit({ users: [{ ...shop, writes: [], groups: ['*'] }] });
  await settle();
  assert.notEqual(simulator.users().access.users['shop'], first);
  assert.deepEqual(simulator.users().rights, [
    'shop ALLOW DESCRIBE_CONFIGS TOPIC PREFIXED mail-',
    'shop ALLOW READ GROUP LITERAL *',
    'shop ALLOW READ TOPIC PREFIXED mail-',
    'shop ALLOW WRITE TRANSACTIONAL_ID LITERAL *',
  ]);
  edit({ users: [] });
  await settle();
  assert.deepEqual(simulator.users().access.users, {});
  assert.deepEqual(simulator.users().rights, []);
});

test('enabling TLS and users together accepts all clients until the grace period ends', async () => {
  const { simulator, edit, until, tls, secret } = scenarioOf({ members: 3 });
  await until('it runs', ({ reason }) => reason === 'Healthy');
  edit({ tls: {}, users: [shop] });
  await until('only TLS is accepted', () => {
    const { port, password } = entriesOf(secret('example-app'));
    assert.equal(password !== undefined, port === '9096', `a login is published with port ${port}`);
    const isOnly = tls().some((each) => each?.members?.isOnly);
    if (isOnly) assert.notEqual(simulator.users().app, null);
    return tls().every((each) => each?.members?.isOnly);
  });
  assert.deepEqual(simulator.violations, []);
});

test('a deleted cluster with users is recreated without ever accepting anonymous clients', async () => {
  const { node, settle, undo, until } = scenarioOf({ tls: {}, users: [shop] });
  await settle();
  await undo();
  await until('the cluster is healthy again', ({ reason }) => {
    for (const { command } of node.running()) {
      assert.match(command[2] ?? '', /authorizer/);
      assert.doesNotMatch(command[2] ?? '', /^super.users=.*ANONYMOUS/m);
    }
    return reason === 'Healthy';
  });
});

for (const members of [1, 3])
  test(`${members} TLS members enable and disable users, and always accept the published connection details`, async () => {
    const { node, simulator, edit, pass, settle, secret, nowMs } = scenarioOf({ members, tls: {} });
    await settle();
    const reported = () => entriesOf(secret('example-app')).port ?? '';
    const isOpen = (port: string) =>
      node.kube
        .kept(resourceTypes.service)
        .filter(({ metadata }) => metadata.name === 'example-client')
        .some((service) => serviceShape(service).includes(`:${port}>`));
    const takes = (port: string) =>
      isOpen(port) &&
      node.running().every(({ command }) => {
        const settings = command[2] ?? '';
        if (port === '9096') return settings.includes('USERS://') && simulator.users().app !== null;
        return !settings.includes('authorizer') || /^super.users=.*ANONYMOUS/m.test(settings);
      });
    for (const [change, port] of [
      [{ users: [shop] }, '9096'],
      [{ users: undefined }, '9094'],
    ] as const) {
      const before = reported();
      let publishedAtMs = Number.POSITIVE_INFINITY;
      edit(change);
      for (let isDone = false; !isDone;) {
        const { reason, steps } = await pass();
        if (reported() === port) publishedAtMs = Math.min(publishedAtMs, nowMs());
        assert.ok(takes(reported()), `${reason}: clients of ${reported()} are rejected`);
        if (!(nowMs() - publishedAtMs >= 100_000))
          assert.ok(takes(before), `${reason}: too soon for ${before}`);
        isDone = reason === 'Healthy' && steps.length === 0;
      }
      assert.deepEqual([reported(), takes(before)], [port, false]);
    }
    assert.deepEqual(simulator.violations, []);
  });

test('the port for client certificates does not let anonymous clients in when all pods are lost', async () => {
  const { node, pods, settle, until } = scenarioOf({
    tls: {},
    users: [{ ...shop, clientCertificate: true }],
  });
  await settle();
  for (const pod of pods()) node.kube.remove(resourceTypes.pod, pod);
  await until('they are back', ({ reason }) => {
    assert.doesNotMatch(JSON.stringify(pods()), /User:ANONYMOUS/);
    return reason === 'Healthy';
  });
});

test('no member restarts to enable users if its peers would reject the certificate subject', async () => {
  const { node, edit, pass, pods, settle, secret } = scenarioOf({ members: 3, tls: {} });
  await settle();
  const found = secret('example-tls');
  const [authority, before] = [entriesOf(secret('example-ca')), entriesOf(found)];
  assert.ok(found);
  const { certificate, key } = await (
    await caOf({ certificate: authority['tls.crt'] ?? '', key: authority['tls.key'] ?? '' })
  ).issue({
    commonName: 'example-tls, O=Shop',
    usages: ['server', 'client'],
    names: (new X509Certificate(before['tls.crt'] ?? '').subjectAltName ?? '')
      .split(', ')
      .map((name) => name.replace(/^[^:]*:/, '')),
  });
  const data = dataOf({ ...before, 'tls.crt': certificate, 'tls.key': key });
  node.kube.put(resourceTypes.secret, { ...found, data });
  await settle();
  const uids = () => pods().map(({ metadata }) => metadata.uid);
  const present = uids();
  edit({ users: [shop] });
  for (let count = 0; count < 20; count++) await pass();
  assert.match(`${(await pass()).blocked?.evidence}`, /O=Shop/);
  assert.deepEqual(uids(), present);
  edit({ users: undefined });
  await settle();
});

test('an ACL is revoked while a broker is down', async () => {
  const { simulator, node, edit, settle, until } = scenarioOf({ members: 3, tls: {}, users: [shop] });
  await settle();
  const last = node.running().find(({ name }) => name === 'example-3') ?? assert.fail();
  last.frozenTicks = 100_000;
  await until('it waits for the broker', ({ reason }) => reason !== 'Healthy');
  edit({ users: [{ ...shop, reads: ['mail-in'] }] });
  const { reason } = await until('the ACL is gone', () =>
    simulator.users().rights.every((right) => !right.endsWith('PREFIXED mail-')),
  );
  assert.notEqual(reason, 'RightsChanged');
  assert.ok(simulator.users().rights.includes('shop ALLOW READ TOPIC LITERAL mail-in'));
});

test('a failure to read users is reported and retried', () => {
  const access = { ok: false, code: 'KAFKA_UNREACHABLE', error: 'no answer' };
  const decide = (spec: object) => usersUnread.decide({ spec, facts: { access } } as unknown as World);
  assert.match(`${decide({ users: [] })?.message}`, /no answer/);
  assert.ok(decide({ users: [] })?.requeueAfterMs);
  assert.equal(decide({}), undefined);
});

test('rejects users without TLS, and the authentication settings that Quorate manages', () => {
  const refusals = (spec: object) =>
    kafkaSpec.safeParse(spec).error?.issues.map(({ path }) => path.join('.'));
  assert.equal(refusals({ tls: {}, users: [shop] }), undefined);
  assert.deepEqual(refusals({ users: [] }), ['users']);
  assert.deepEqual(refusals({ tls: {}, users: [shop, shop] }), ['users.1.name']);
  for (const name of [
    'super.users',
    'ssl.principal.mapping.rules',
    'listener.name.client_tls.ssl.principal.x',
  ])
    assert.deepEqual(refusals({ tls: {}, users: [], config: { [name]: 'User:me' } }), [`config.${name}`]);
});

test('a manual DENY ACL is distinguished from ALLOW, and removed', () => {
  const rights = ['shop DENY READ TOPIC LITERAL mail', 'shop ALLOW READ GROUP LITERAL my own group'];
  for (const right of rights) assert.equal(formatAcl(kafka, parseAcl(kafka, right)), right);
  const asked = [{ name: 'shop', secret: 'of-shop', reads: ['mail'], groups: [] }];
  const access = { users: { shop: '1' }, databases: {} };
  assert.deepEqual(aclChange(asked, { app: '1', access, rights }), {
    given: ['shop ALLOW DESCRIBE_CONFIGS TOPIC LITERAL mail', 'shop ALLOW READ TOPIC LITERAL mail'],
    taken: rights.toSorted(),
  });
});
