import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { KubeObject } from '../../libs/kube/object.ts';
import {
  autoscaled,
  chart,
  existingServers,
  helm,
  keda,
  objectsIn,
  render,
  replicated,
  withoutLogins,
  workloadsOf,
} from '../support/chart.ts';

/** test/kubernetes/logins.test.ts shows the logins on a cluster. */

const ofKind = (objects: KubeObject[], wanted: string): KubeObject[] =>
  objects.filter(({ kind }) => kind === wanted);

const secretsOf = (objects: KubeObject[]): string[] =>
  ofKind(objects, 'Secret').map(({ metadata }) => metadata.name);

test('a rendering without a cluster and the plain manifest have logins, unless they are turned off', async () => {
  const both = ['quorate-nats-login', 'quorate-redis-login'];
  assert.deepEqual(secretsOf(await render({})), both);
  assert.deepEqual(secretsOf(objectsIn(readFileSync('deploy/manifests/quorate.yaml', 'utf8'))), both);
  // As with the reused values of a release before 0.5.0.
  assert.deepEqual(secretsOf(await render({ serverLogins: null })), both);
  assert.deepEqual(secretsOf(await render(withoutLogins)), []);
});

test('two renderings are identical, and their Secrets are empty', async () => {
  const template = ['template', 'quorate', chart];
  assert.equal(await helm(template), await helm(template));
  const secrets = ofKind(await render({}), 'Secret');
  assert.deepEqual(secretsOf(secrets), ['quorate-nats-login', 'quorate-redis-login']);
  for (const secret of secrets)
    assert.deepEqual(Object.keys(secret), ['apiVersion', 'kind', 'metadata', 'type']);
});

test('only the worker and the spare may fill the Secrets, and no other Secret of that namespace', async () => {
  const objects = await render({ ...replicated, namespaces: ['databases'] });
  const [role, binding] = objects.filter(({ metadata }) => metadata.name === 'quorate-quorate-logins');
  assert.deepEqual(role?.['rules'], [
    { apiGroups: [''], resources: ['secrets'], resourceNames: secretsOf(objects), verbs: ['get', 'patch'] },
  ]);
  assert.deepEqual(
    Object(binding).subjects.map(({ name }: { name: string }) => name),
    ['quorate-worker', 'quorate-standby'],
  );
});

test('each container gets only the passwords that it needs, and workers start without them', async () => {
  const objects = await render({ ...replicated, console: { enabled: true } });
  const uses = workloadsOf(objects).flatMap(({ metadata, spec }) =>
    spec.template.spec.containers.flatMap(({ name, env = [] }) =>
      env.flatMap(({ valueFrom }) => {
        const secret = valueFrom?.secretKeyRef?.name;
        return secret ? `${metadata.name}/${name}: ${secret}` : [];
      }),
    ),
  );
  assert.deepEqual(uses.sort(), [
    'quorate-console/console: quorate-nats-login',
    'quorate-nats/nats: quorate-nats-login',
    'quorate-observer/observer: quorate-nats-login',
    'quorate-redis/redis: quorate-redis-login',
    'quorate-standby/nats: quorate-nats-login',
    'quorate-standby/redis: quorate-redis-login',
    'quorate-watcher/watcher: quorate-nats-login',
  ]);
});

test('an external server gets no generated login', async () => {
  const { nats, redis } = existingServers;
  assert.deepEqual(secretsOf(await render({ nats })), ['quorate-redis-login']);
  assert.deepEqual(secretsOf(await render({ redis })), ['quorate-nats-login']);
  assert.deepEqual(await render({ ...withoutLogins, ...existingServers }), await render(existingServers));
});

test('KEDA logs in to the bundled Redis', async () => {
  const objects = await render(autoscaled, '1.35.0', keda);
  const [authentication] = ofKind(objects, 'TriggerAuthentication');
  assert.deepEqual(authentication?.['spec'], {
    secretTargetRef: [{ parameter: 'password', name: 'quorate-redis-login', key: 'password' }],
  });
  assert.partialDeepStrictEqual(ofKind(objects, 'ScaledObject')[0]?.['spec'], {
    triggers: [{ authenticationRef: { name: authentication?.metadata.name } }],
  });
});
