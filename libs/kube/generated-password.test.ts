import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ensurePassword } from './generated-password.ts';
import { createMemoryKube, type MemoryKube } from './memory-kube.ts';
import { resourceTypes } from './object.ts';

const { signal } = new AbortController();
const path = 'quorate/login';

function kubeWithSecret(data?: object): MemoryKube {
  const kube = createMemoryKube();
  const metadata = { namespace: 'quorate', name: 'login' };
  kube.put(resourceTypes.secret, { apiVersion: 'v1', kind: 'Secret', metadata, ...(data && { data }) });
  return kube;
}

test('processes that start at once all get the password that is stored', async () => {
  const kube = kubeWithSecret();
  const passwords = await Promise.all([1, 2, 3].map(() => ensurePassword(kube, path, signal)));
  const stored = atob(Object(kube.kept(resourceTypes.secret)[0]).data.password);
  assert.match(stored, /^[0-9a-f]{64}$/);
  assert.deepEqual(passwords, [stored, stored, stored]);
  assert.notEqual(await ensurePassword(kubeWithSecret(), path, signal), stored);
});

test('a stored password is kept', async () => {
  const kube = kubeWithSecret({ password: btoa('chosen') });
  assert.equal(await ensurePassword(kube, path, signal), 'chosen');
  assert.deepEqual(kube.writes, []);
});

test('a missing Secret is named, and is not created', async () => {
  const kube = createMemoryKube();
  await assert.rejects(ensurePassword(kube, path, signal), /the Secret quorate\/login does not exist/);
  assert.deepEqual(kube.writes, []);
});
