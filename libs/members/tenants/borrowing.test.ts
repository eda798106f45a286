import assert from 'node:assert/strict';
import { test } from 'node:test';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { resourceTypes } from '../../kube/object.ts';
import { dataOf } from '../auth/password.ts';
import { forUsersLabel } from './access.ts';
import { readLogin, readSecrets } from './secrets.ts';

test('in a registered Kubernetes cluster, a User gets a new password only from a Secret that consents', async (t) => {
  const kube = createMemoryKube();
  const put = (name: string, password: string, labels = {}) =>
    kube.put(resourceTypes.secret, {
      ...{ apiVersion: 'v1', kind: 'Secret', metadata: { namespace: 'shop', name, labels } },
      data: dataOf({ password }),
    });
  const origin = { kind: 'User', namespace: 'shop', name: 'app', uid: 'u', generation: 1 } as const;
  const [context, from] = [{ kube, signal: t.signal }, { secret: 'payments' }];
  async function taken(): Promise<string | undefined> {
    const { fact, login } = await readSecrets(context, { origin, rotation: '', from }, async () => ({}));
    assert.deepEqual(await readLogin(context, origin, from), login);
    return login?.password ?? fact.password;
  }
  t.after(() => {
    for (const name of ['QUORATE_KUBES_NAMESPACE', 'QUORATE_KUBE']) delete process.env[name];
  });
  put('payments', 'first');
  Object.assign(process.env, { QUORATE_KUBES_NAMESPACE: 'quorate', QUORATE_KUBE: kube.id });
  assert.equal(await taken(), 'first', 'the home cluster has the admission policy');
  process.env['QUORATE_KUBE'] = 'home';
  assert.equal(await taken(), 'withheld');
  put('app-binding', 'first');
  assert.equal(await taken(), 'first', 'a User that an earlier release has bound');
  put('payments', 'second');
  assert.equal(await taken(), 'withheld');
  put('payments', 'second', { [forUsersLabel]: 'true' });
  assert.equal(await taken(), 'second');
});
