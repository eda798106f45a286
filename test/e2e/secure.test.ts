import assert from 'node:assert/strict';
import { after, describe } from 'node:test';
import { createCa, yearFrom } from '../../libs/certificates/ca.ts';
import { engineOf } from '../../libs/engines/index.ts';
import { changedAtAnnotation } from '../../libs/members/auth/binding.ts';
import { entriesOf } from '../../libs/members/auth/password.ts';
import { tlsAnnotation } from '../../libs/members/tls/certificates.ts';
import { chosenLifecycles, inGate } from './lifecycles/all.ts';
import { restoreCopy } from './lifecycles/backup.ts';
import { type Lifecycle, phases, sequentialPhases } from './lifecycles/lifecycle.ts';
import { addressesOf, runningCluster } from './lifecycles/running-cluster.ts';
import { enablesTls } from './lifecycles/tls.ts';
import { conditionOf, openStage } from './stage.ts';

/** `spec.password` and `spec.tls.secret` on real servers, while a client writes. `LIFE=etcd,nats` chooses engines. */

const lives = chosenLifecycles(process.env['LIFE']?.split(',') ?? ['etcd', 'nats', 'zookeeper', 'mysql']);
const seen = await openStage({
  servers: lives.flatMap(([, { engine }]) => engineOf(engine)?.example?.servers ?? []),
});
const { stage } = seen;
const authority = await createCa('ours', yearFrom(new Date()));

const applySecret = (name: string, stringData: object): Promise<string> =>
  stage.apply({ apiVersion: 'v1', kind: 'Secret', metadata: { name }, stringData });

/** It covers the cluster and its restored copy. */
async function certificateFor(name: string): Promise<object> {
  const domain = `${stage.namespace}.svc`;
  const names = [`*.${domain}`, `*.${name}.${domain}`, `*.${name}-again.${domain}`];
  const { certificate, key } = await authority.issue({
    commonName: name,
    usages: ['server', 'client'],
    names,
  });
  return { 'ca.crt': authority.certificate, 'tls.crt': certificate, 'tls.key': key };
}

function secureTest(name: string, plain: Lifecycle): void {
  const hasPassword = ['etcd', 'nats', 'zookeeper'].includes(name);
  let password: string | undefined;
  const lifecycle: Lifecycle = {
    ...plain,
    connect: (endpoint, options) => plain.connect(endpoint, { ...options, password }),
  };
  const cluster = runningCluster(seen, name, lifecycle);
  const { until, pods, patch, settles, servesAll, trusted } = cluster;
  const phase = sequentialPhases();
  after(cluster.remove);

  const untilRefused = (what: string, options: Partial<Parameters<Lifecycle['connect']>[1]>) =>
    until(`every member refuses ${what}`, async () => {
      const asked = addressesOf(pods(), plain.port).map((endpoint) => {
        const client = plain.connect(endpoint, { timeoutMs: 5000, ...options });
        return client.range('none').finally(() => client.close());
      });
      return (await Promise.allSettled(asked)).every(({ status }) => status === 'rejected');
    });
  async function untilPublished(wanted: string | undefined): Promise<void> {
    const published = async () => entriesOf(await stage.get('secret', `${name}-app`))['password'];
    await until('the binding Secret has the login', async () => (await published()) === wanted);
    password = wanted;
  }

  phase('it waits for a complete certificate, and starts with TLS', async () => {
    for (const object of plain.needs ?? []) await stage.apply(object);
    await applySecret(`${name}-ours`, { 'ca.crt': authority.certificate });
    await cluster.apply({ ...plain.spec, tls: { secret: `${name}-ours`, clientGracePeriod: '5s' } });
    const blocked = () => conditionOf(cluster.resource(), 'Blocked')?.message ?? '';
    await until('the status names the keys', () => blocked().includes('has no key tls.crt, tls.key'));
    await applySecret(`${name}-ours`, await certificateFor(name));
    await until('applications are told to use TLS', cluster.readBinding);
    assert.equal(trusted()?.authority, authority.certificate);
    await settles(plain.members);
    await servesAll();
    await untilRefused('plaintext', {});
  });

  for (const turn of hasPassword ? ['first', 'second'] : [])
    phase(`it gets its ${turn} password`, async () => {
      const [before, wanted] = [password, `the "${turn}" $one`];
      await applySecret(`${name}-${turn}`, { password: wanted });
      await patch({ password: { secret: `${name}-${turn}` } });
      await untilPublished(wanted);
      await untilRefused('the earlier login', { tls: trusted(), password: before });
      await settles(plain.members);
      await servesAll();
    });

  phase('a member is replaced', async () => {
    await phases['a pod and its PVC are lost: the member is replaced'](cluster);
    await servesAll();
  });

  phase('its backup is restored into a new cluster', async () => {
    const copy = await restoreCopy(cluster);
    await copy.verify();
    await stage.kubectl('delete', cluster.kind, copy.name, '--wait=false');
  });

  if (hasPassword)
    phase('its password is removed', async () => {
      await patch({ password: null });
      await untilPublished(undefined);
      await settles(plain.members);
      await servesAll();
    });

  if (name === 'mysql')
    phase('TLS is disabled and enabled again while it serves', async () => {
      await patch({ tls: null });
      await until('applications are told', async () => !(await cluster.readBinding()));
      // Applications get two minutes to read that. The only one here has done so.
      const longAgo = `${changedAtAnnotation}=${new Date(0).toISOString()}`;
      await stage.kubectl('annotate', 'secret', `${name}-app`, longAgo, '--overwrite');
      await until('no member has TLS', () =>
        pods().every(({ metadata }) => !metadata.annotations?.[tlsAnnotation]),
      );
      await settles(plain.members);
      await servesAll();
      await enablesTls(cluster);
      assert.notEqual(trusted()?.authority, authority.certificate);
    });

  phase('no acknowledged write is lost', cluster.finish);
}

describe('passwords and certificates', { concurrency: 2 }, () => {
  for (const [name, lifecycle] of lives)
    describe(name, { concurrency: 1 }, () => secureTest(name, inGate(lifecycle)));
});
