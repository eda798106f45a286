import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { test } from 'node:test';
import { pemsIn } from '../certificates/bundle.ts';
import { QuorateError } from '../errors/catalogue.ts';
import { resourceTypes } from '../kube/object.ts';
import { entriesOf } from '../members/objects/secret.ts';
import { parseMemberTls, tlsAnnotation } from '../members/state/tls.ts';
import { reconciled } from './testing/reconciled.ts';
import { allSimulated } from './testing/simulated.ts';

type Cluster = Awaited<ReturnType<typeof reconciled>>;
type Entries = Record<string, string | undefined>;

const tls = { clientGracePeriod: '10s' };
const secretOf = (cluster: Cluster, suffix: string): Entries =>
  entriesOf(cluster.secret(`example-${suffix}`));

const verdicts = new Map<string, boolean>();

const accepts = ({ 'ca.crt': bundle }: Entries, { 'tls.crt': shown = '' }: Entries): boolean =>
  verdicts.getOrInsertComputed(bundle + shown, () =>
    pemsIn(bundle).some((ca) => new X509Certificate(shown).verify(new X509Certificate(ca).publicKey)),
  );

/**
 * Rotates the CA. In the worst case a member keeps what its pod has started with, and an application what it read 10 s ago. After
 * each reconcile, all of those must accept each other.
 */
async function rotate(cluster: Cluster, value = 'planned'): Promise<void> {
  const before = secretOf(cluster, 'tls');
  const loaded = new Map(cluster.uids().map((uid) => [uid, before]));
  const published = [{ atMs: 0, entries: secretOf(cluster, 'app') }];
  const isEncrypted = (pod: ReturnType<Cluster['pods']>[number]) =>
    parseMemberTls(pod.metadata.annotations?.[tlsAnnotation])?.clients !== undefined;
  await cluster.annotate('rotate-ca', value);
  await cluster.until(({ plan, steps }) => {
    const [present, nowMs] = [secretOf(cluster, 'tls'), cluster.node.nowMs()];
    const members = cluster.uids().map((uid) => loaded.get(uid) ?? loaded.set(uid, present).get(uid) ?? {});
    published.push({ atMs: nowMs, entries: secretOf(cluster, 'app') });
    const application =
      published.findLast(({ atMs }) => value === 'now' || atMs <= nowMs - 10_000)?.entries ?? {};
    for (const trusting of [application, present, ...members])
      for (const shown of [present, ...members]) assert.ok(accepts(trusting, shown), plan?.message);
    assert.ok(cluster.pods().every(isEncrypted));
    assert.equal(plan?.blocked, undefined);
    if (
      cluster.annotation('notes')?.includes('"stage"') &&
      plan?.reason === 'CaRotating' &&
      steps.length === 0
    )
      assert.match(cluster.condition('SpecApplied'), /^False/);
    return plan?.reason === 'Healthy' && steps.length === 0;
  });
  assert.ok(!cluster.annotation('notes')?.includes('caRotation') && !cluster.annotation('rotate-ca'));
  for (const trusting of [secretOf(cluster, 'app'), ...cluster.uids().map((uid) => loaded.get(uid) ?? {})])
    assert.deepEqual([accepts(trusting, before), accepts(trusting, secretOf(cluster, 'tls'))], [false, true]);
}

for (const name of allSimulated.filter((each) => each !== 'app'))
  test(`${name}: the CA is replaced while members and applications trust each other`, async () => {
    const cluster = await reconciled(name, { tls });
    const oldKey = secretOf(cluster, 'ca')['tls.key'];
    await rotate(cluster);
    assert.ok(!Object.values(secretOf(cluster, 'ca')).includes(oldKey));
  });

test('a CA whose Secret is lost is replaced too, and again right afterwards', async () => {
  const cluster = await reconciled('postgres', { tls });
  cluster.node.kube.remove(resourceTypes.secret, cluster.secret('example-ca') ?? assert.fail());
  await rotate(cluster);
  await rotate(cluster, 'now');
});

test('a rotation survives an interruption after each write to a Secret', async (t) => {
  const cluster = await reconciled('nats', { tls });
  const { kube } = cluster.node;
  const { patch } = kube;
  const failed = new Set<string>();
  t.mock.method(kube, 'patch', async (...args: Parameters<typeof patch>) => {
    const result = await patch(...args);
    const write = `${args[2]} ${/"stage":"\w+"/.exec(cluster.annotation('notes') ?? '')}`;
    if (args[0].kind !== 'Secret' || failed.has(write)) return result;
    failed.add(write);
    throw new QuorateError('KUBE_FORBIDDEN', 'the answer was lost');
  });
  await rotate(cluster);
  assert.ok(failed.size >= 6);
});

test('a cluster without TLS refuses the request, and restarts nothing', async () => {
  const cluster = await reconciled('nats', { allowUnencrypted: true });
  const uids = cluster.uids();
  await cluster.annotate('rotate-ca', 'planned');
  assert.match((await cluster.pass()).plan?.message ?? '', /not rotated: the members do not use spec.tls/);
  await cluster.rest();
  assert.deepEqual([cluster.uids(), cluster.annotation('rotate-ca')], [uids, undefined]);
});
