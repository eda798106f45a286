import assert from 'node:assert/strict';
import { X509Certificate } from 'node:crypto';
import { test } from 'node:test';
import { pemsIn } from '../certificates/bundle.ts';
import { QuorateError } from '../errors/catalogue.ts';
import { resourceTypes } from '../kube/object.ts';
import { entriesOf } from '../members/objects/secret.ts';
import { parseMemberTls, tlsAnnotation } from '../members/state/tls.ts';
import { forecast } from '../reconciler/forecast.ts';
import { observeForForecast } from '../reconciler/observe-for-forecast.ts';
import { applied, reconciled } from './testing/reconciled.ts';
import { allSimulated } from './testing/simulated.ts';
import { shared } from './testing/tenants.ts';

type Cluster = Awaited<ReturnType<typeof reconciled>>;
type Entries = Record<string, string | undefined>;

const tls = { clientGracePeriod: '10s' };
const secretOf = (cluster: Cluster, suffix: string): Entries =>
  entriesOf(cluster.secret(`example-${suffix}`));

const withLogin = (name: string): object => {
  if (name === 'kafka') return { users: [] };
  return name === 'mysql' ? {} : { password: {} };
};

const verdicts = new Map<string, boolean>();

const accepts = ({ 'ca.crt': bundle }: Entries, { 'tls.crt': shown = '' }: Entries): boolean =>
  verdicts.getOrInsertComputed(bundle + shown, () =>
    pemsIn(bundle).some((ca) => new X509Certificate(shown).verify(new X509Certificate(ca).publicKey)),
  );

const acceptedBy = (entries: Entries) =>
  ['members', 'members-next', 'members-previous'].map((key) => entries[key]);

/**
 * Rotates the CA, or all credentials. In the worst case a member keeps what its pod has started with, and an application what it read 10 s ago. After
 * each reconcile, all of those must accept each other.
 */
async function rotate(cluster: Cluster, value = 'planned', annotation = 'rotate-ca'): Promise<void> {
  const passwords = new Map(cluster.uids().map((uid) => [uid, secretOf(cluster, 'password')]));
  const before = secretOf(cluster, 'tls');
  const loaded = new Map(cluster.uids().map((uid) => [uid, before]));
  const published = [{ atMs: 0, entries: secretOf(cluster, 'app') }];
  const isEncrypted = (pod: ReturnType<Cluster['pods']>[number]) =>
    parseMemberTls(pod.metadata.annotations?.[tlsAnnotation])?.clients !== undefined;
  await cluster.annotate(annotation, value);
  await cluster.until(({ plan, steps }) => {
    const [present, nowMs] = [secretOf(cluster, 'tls'), cluster.node.nowMs()];
    const members = cluster.uids().map((uid) => loaded.get(uid) ?? loaded.set(uid, present).get(uid) ?? {});
    published.push({ atMs: nowMs, entries: secretOf(cluster, 'app') });
    const application =
      published.findLast(({ atMs }) => value === 'now' || atMs <= nowMs - 10_000)?.entries ?? {};
    for (const trusting of [application, present, ...members])
      for (const shown of [present, ...members]) assert.ok(accepts(trusting, shown), plan?.message);
    const held = [
      secretOf(cluster, 'password'),
      ...cluster.uids().map((uid) => passwords.getOrInsert(uid, secretOf(cluster, 'password'))),
    ];
    for (const one of held)
      for (const other of held) assert.ok(acceptedBy(one).includes(other['members']), plan?.message);
    assert.ok(cluster.pods().every(isEncrypted));
    assert.equal(plan?.blocked, undefined);
    if (cluster.annotation('notes')?.includes('"stage"') && plan?.reason === 'Rotating' && steps.length === 0)
      assert.match(cluster.condition('SpecApplied'), /^False/);
    return plan?.reason === 'Healthy' && steps.length === 0;
  });
  assert.ok(!cluster.annotation('notes')?.includes('"rotation"') && !cluster.annotation(annotation));
  for (const trusting of [secretOf(cluster, 'app'), ...cluster.uids().map((uid) => loaded.get(uid) ?? {})])
    assert.deepEqual([accepts(trusting, before), accepts(trusting, secretOf(cluster, 'tls'))], [false, true]);
}

for (const name of allSimulated.filter((each) => each !== 'app'))
  test(`${name}: every credential is replaced while members and applications accept each other`, async () => {
    const cluster = await reconciled(name, { tls, ...withLogin(name) });
    const { password = '', members } = secretOf(cluster, 'password');
    const old = [password, members, secretOf(cluster, 'ca')['tls.key']].filter(Boolean);
    await rotate(cluster, 'planned', 'rotate');
    const { 'members-former': _refused, ...accepted } = secretOf(cluster, 'password');
    const left = [accepted, secretOf(cluster, 'ca'), secretOf(cluster, 'app')].flatMap(Object.values);
    assert.deepEqual(
      old.filter((each) => left.includes(each)),
      [],
    );
    assert.equal(secretOf(cluster, 'app')['password'], accepted['password']);
    assert.match(cluster.annotation('rotation-result') ?? '', /^Rotated the clients' .* the CA$/);
    assert.ok(!JSON.stringify(cluster.decisions).includes(accepted['members'] ?? password));
  });

for (const name of ['postgres', 'mysql', 'nats'] as const)
  test(`${name}: the forecast of a rotation has the restarts that follow`, async () => {
    const cluster = await reconciled(name, { ...withLogin(name), tls: {}, rotation: { gracePeriod: '1d' } });
    const { engine, key, node } = cluster;
    await cluster.annotate('rotate', 'planned');
    const [resource, { signal }] = [cluster.resource(), new AbortController()];
    const seen = await observeForForecast(engine, { key, kube: node.kube, resource, signal }, true);
    const spec = engine.resource.spec.parse(resource['spec']);
    const foreseen = await forecast(engine, { ...seen, spec, resource, nowMs: node.nowMs() });
    cluster.decisions.length = 0;
    await cluster.edit({ rotation: { gracePeriod: 0 } });
    await cluster.until(() => cluster.annotation('rotation-result'));
    const restarts = (steps: { step: string }[] = []) =>
      steps.filter(({ step }) => step === 'deletePod').length;
    assert.equal(
      restarts(foreseen?.steps),
      restarts(cluster.decisions.flatMap(({ plan }) => plan?.steps ?? [])),
    );
    assert.ok(foreseen?.steps.some(({ why }) => why === cluster.annotation('rotation-result')));
  });

test('a rotation of the CA alone changes no password', async () => {
  const cluster = await reconciled('postgres', { tls });
  const before = secretOf(cluster, 'password');
  await rotate(cluster);
  assert.deepEqual(secretOf(cluster, 'password'), before);
});

for (const [value, overlaps] of [
  ['planned', true],
  ['now', false],
] as const)
  test(`${value}: the old passwords of all users ${overlaps ? 'last until the third stage' : 'end before the first restart'}`, async () => {
    const { cluster, put } = await shared('mysql', { users: [{ name: 'reports' }], monitoring: {} });
    const team = put('User', 'shop/shop-api', { keepPreviousPassword: '20s' });
    await cluster.rest();
    const logins = (): Entries[] => [
      secretOf(cluster, 'password'),
      entriesOf(cluster.secret('example.reports-password')),
      team.entries('password'),
    ];
    const [old, uids, metrics] = [
      logins().map(({ password }) => password),
      cluster.uids(),
      secretOf(cluster, 'metrics'),
    ];
    await cluster.annotate('rotate', value);
    await cluster.until(() => uids.some((uid) => !cluster.uids().includes(uid)));
    assert.ok(logins().every(({ password }) => !old.includes(password)));
    assert.deepEqual(
      logins().map(({ previous }) => previous),
      old.map((each) => (overlaps ? each : undefined)),
    );
    await cluster.until(() => cluster.annotation('rotation-result') && !team.entries('password')['previous']);
    await cluster.rest();
    assert.ok(logins().every(({ previous }) => previous === undefined));
    assert.equal(secretOf(cluster, 'reports-binding')['password'], logins()[1]?.['password']);
    assert.equal(team.entries('binding')['password'], logins()[2]?.['password']);
    assert.notEqual(secretOf(cluster, 'metrics')['password'], metrics['password']);
  });

test('the result names each credential that stays', async () => {
  const cluster = applied('nats', { allowUnencrypted: true, password: { secret: 'mine' } });
  const secret = { metadata: { namespace: 'default', name: 'mine' }, data: { password: btoa('mine') } };
  await cluster.node.kube.create(resourceTypes.secret, { apiVersion: 'v1', kind: 'Secret', ...secret });
  await cluster.rest();
  const [before, uids] = [secretOf(cluster, 'password'), cluster.uids()];
  await cluster.annotate('rotate', 'now');
  await cluster.until(() => cluster.annotation('rotation-result'));
  assert.match(
    cluster.annotation('rotation-result') ?? '',
    /^Nothing was rotated.*your Secret mine; the members' password, because/,
  );
  assert.deepEqual([secretOf(cluster, 'password'), cluster.uids()], [before, uids]);
});

test('a schedule rotates once for each of its times, and not when it is added', async () => {
  const cluster = await reconciled('etcd', { tls });
  const first = secretOf(cluster, 'ca')['tls.key'];
  await cluster.edit({ rotation: { schedule: '0 3 1 * *', gracePeriod: '1s' } });
  const { plan } = await cluster.rest();
  assert.equal(secretOf(cluster, 'ca')['tls.key'], first);
  assert.ok(plan?.dueAtMs && new Date(plan.dueAtMs).toISOString().endsWith('-01T03:00:00.000Z'));
  cluster.node.skip(plan.dueAtMs - cluster.node.nowMs());
  await cluster.until(() => cluster.annotation('rotation-result'));
  const second = secretOf(cluster, 'ca')['tls.key'];
  await cluster.rest();
  assert.notEqual(second, first);
  assert.equal(secretOf(cluster, 'ca')['tls.key'], second);
});

test('a rotation whose state is lost is finished', async () => {
  const cluster = await reconciled('mongodb', { allowUnencrypted: true });
  const { members } = secretOf(cluster, 'password');
  await cluster.annotate('rotate', 'now');
  await cluster.until(() => cluster.annotation('notes')?.includes('Switching'));
  const { rotation: _, ...notes } = JSON.parse(cluster.annotation('notes') ?? '');
  await cluster.annotate('notes', JSON.stringify(notes));
  await cluster.until(() => cluster.annotation('rotation-result'));
  assert.ok(!acceptedBy(secretOf(cluster, 'password')).includes(members));
});

test('a CA whose Secret is lost is replaced too, and again right afterwards', async () => {
  const cluster = await reconciled('postgres', { tls });
  cluster.node.kube.remove(resourceTypes.secret, cluster.secret('example-ca') ?? assert.fail());
  await rotate(cluster);
  await rotate(cluster, 'now');
});

test('a rotation survives an interruption after each write to a Secret', async (t) => {
  const cluster = await reconciled('nats', { tls, password: {} });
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
  await rotate(cluster, 'planned', 'rotate');
  assert.ok(failed.size >= 9);
});

test('a cluster without TLS refuses the request, and restarts nothing', async () => {
  const cluster = await reconciled('nats', { allowUnencrypted: true });
  const uids = cluster.uids();
  await cluster.annotate('rotate-ca', 'planned');
  assert.match((await cluster.pass()).plan?.message ?? '', /^Nothing was rotated: Quorate has issued no CA/);
  await cluster.rest();
  assert.deepEqual([cluster.uids(), cluster.annotation('rotate-ca')], [uids, undefined]);
});

test('a single member without a PVC is not restarted for a rotation', async () => {
  const cluster = await reconciled('postgres', { members: 1, persistence: false });
  const uids = cluster.uids();
  await cluster.annotate('rotate', 'now');
  await cluster.rest();
  assert.match(
    cluster.annotation('rotation-result') ?? '',
    /^Nothing was rotated: its only member has no PVC/,
  );
  assert.deepEqual(cluster.uids(), uids);
});
