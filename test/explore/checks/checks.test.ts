import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { test } from 'node:test';
import { commandsIn } from './advice.ts';
import { silentPrimary } from './disruptions.ts';
import { judgeEquality, snapshotOf } from './equality.ts';
import { isLockedOut } from './lockout.ts';
import { createMonitor, type Moment } from './moments.ts';
import { judgeCommand, judgeRequests } from './operations.ts';
import { Availability } from './outage.ts';
import { createSecretSearch } from './secrets.ts';
import { judgeReads, judgeWrites } from './writes.ts';

const saying = (type: string, message = '', observedGeneration = 1) => ({
  kind: 'Postgres',
  metadata: { name: 'db', generation: 1 },
  status: { observedGeneration, conditions: [{ type, status: 'True', message }] },
});

const pod = (name: string, labels = {}, uid = name) => ({ kind: 'Pod', metadata: { name, uid, labels } });

/** The second at which each rule is first broken, within two minutes. */
function broken(at: (second: number) => Partial<Moment>) {
  const [monitor, first] = [createMonitor(), {} as Record<string, number>];
  const calm = {
    ...{ resource: undefined, members: [], binding: {}, outage: undefined },
    ...{ mustServe: true, settings: { wanted: {}, running: {} }, undisturbed: undefined },
    ...{ calledFor: new Set<never>(), hit: new Set<string>() },
  };
  for (let second = 0; second < 120; second++)
    for (const { rule } of monitor.judge({ ...calm, atMs: second * 1000, ...at(second) }))
      first[rule] ??= second;
  return first;
}

const outage = { sinceMs: 0, error: 'timeout' };

test('1: a lost write and a conflict are told apart, and the RPO excuses only what it names', () => {
  const write = (slot: string, value: string) => ({ slot, value, atMs: 0 });
  const writes = [write('a', '1'), write('b', '2'), write('b', '3')];
  const rules = (...given: Parameters<typeof judgeWrites>) => judgeWrites(...given).map(({ rule }) => rule);
  assert.deepEqual(rules(writes.slice(0, 2), { a: '1', b: '2', unacknowledged: '9' }), []);
  assert.deepEqual(rules(writes, { b: '3' }), ['write-lost', 'writes-conflict']);
  assert.deepEqual(
    rules(writes, { b: '3' }, ({ slot }) => slot === 'a'),
    ['writes-conflict'],
  );
});

test('2: writes must resume within a minute, unless something excuses that', () => {
  assert.deepEqual(
    broken(() => ({ outage })),
    { 'writes-stopped': 60 },
  );
  assert.deepEqual(
    broken((second) => (second % 50 === 49 ? {} : { outage })),
    {},
  );
  assert.deepEqual(
    broken(() => ({ outage, mustServe: false })),
    {},
  );
});

test('3: Available is untrue after 30 s without a write, but may return just before the writes do', () => {
  const resource = saying('Available');
  assert.deepEqual(
    broken(() => ({ outage, resource, mustServe: false })),
    { 'available-untrue': 30 },
  );
  const unresolved = { ...outage, error: 'getaddrinfo EAI_AGAIN db-primary' };
  assert.deepEqual(
    broken(() => ({ outage: unresolved, resource, mustServe: false })),
    { 'available-untrue': 45 },
  );
  assert.deepEqual(
    broken((second) => ({ ...(second < 50 && { outage }), ...(second > 42 && { resource }) })),
    {},
  );
});

test('3: a starved primary is available as long as a patient client writes', () => {
  const resource = saying('Available');
  const writingUntil = (last: number) =>
    broken((second) => ({ outage, resource, mustServe: false, slowWriteMs: Math.min(second, last) * 1000 }));
  assert.deepEqual(writingUntil(1000), {});
  assert.deepEqual(writingUntil(20), { 'available-untrue': 50 });
});

test('3: SpecApplied is untrue if a server has another setting', () => {
  const running = (work_mem: string, resource = saying('SpecApplied')) =>
    broken(() => ({
      resource,
      members: [pod('db-1')],
      settings: { wanted: { work_mem: '32MB' }, running: { 'db-1': { work_mem } } },
    }));
  assert.deepEqual(running('1MB'), { 'spec-applied-untrue': 70 });
  assert.deepEqual(running('32MB'), {});
  assert.deepEqual(running('1MB', saying('SpecApplied', '', 0)), {});
});

test('4: commands are cut out of their sentences, and need real names', () => {
  const advice =
    'review it with quorate plan, then run kubectl annotate a.quorate.io db x=1; or run "quorate replace db-1".';
  assert.deepEqual(commandsIn(advice), ['kubectl annotate a.quorate.io db x=1', 'quorate replace db-1']);
  assert.deepEqual(
    broken(() => ({ resource: saying('Blocked', advice) })),
    {},
  );
  assert.deepEqual(
    broken(() => ({ resource: saying('Degraded', 'read kubectl logs POD.') })),
    { 'advice-fails': 0 },
  );
});

test('5: a replaced member makes no difference, but one label or setting does', () => {
  const fresh = snapshotOf('db', [pod('db-1', { a: 'b' }), pod('db-2', { a: 'b' })], [{ x: '1' }]);
  const differences = (labels: object, x: string) =>
    judgeEquality(fresh, snapshotOf('db', [pod('db-2', { a: 'b' }), pod('db-3', labels)], [{ x }]))[0]
      ?.evidence ?? '';
  assert.equal(differences({ a: 'b' }, '1'), '');
  assert.match(differences({}, '1'), /now: 1 × Pod db-N labels\.a=b/);
  assert.match(differences({ a: 'b' }, '2'), /now: 1 × server x=2/);
});

test('5: neither does a replaced PgBouncer pod, or a PVC that was restored from a snapshot', () => {
  const pvc = (spec: Record<string, object>) => ({
    kind: 'PersistentVolumeClaim',
    metadata: { name: 'db-1' },
    spec,
  });
  const [dataSource, member] = [{ kind: 'VolumeSnapshot', name: 'old' }, pod('db-1')];
  const fresh = snapshotOf('db', [member, pod('db-pooler-1'), pvc({})], []);
  const now = snapshotOf(
    'db',
    [member, pod('db-pooler-3'), pvc({ dataSource, dataSourceRef: dataSource })],
    [],
  );
  assert.deepEqual(judgeEquality(fresh, now), []);
  assert.equal(judgeEquality(fresh, snapshotOf('db', [member, pvc({})], [])).length, 1);
});

test('6: a new pod or a switchover is a disruption while the window is closed', () => {
  const after = (member: Moment['members'][number]) =>
    broken(() => ({ undisturbed: [pod('db-1')], members: [member] }));
  assert.deepEqual(after(pod('db-1', { team: 'shop' })), {});
  assert.deepEqual(after(pod('db-1', {}, 'new')), { 'outside-window': 0 });
  assert.deepEqual(after(pod('db-1', { 'quorate.io/role': 'primary' })), { 'outside-window': 0 });
});

test('6: a password is found however it is escaped, and a private key but not its public half', () => {
  const { privateKey, publicKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const pem = String(privateKey.export({ type: 'pkcs8', format: 'pem' }));
  const { learn, search } = createSecretSearch('planted');
  learn({
    kind: 'Secret',
    metadata: { name: 'own' },
    data: { password: btoa("it's\\ 0123456789ab"), 'tls.key': btoa(pem) },
  });
  assert.match(
    search('a log', "BY 'it''s\\\\ 0123456789ab'")[0]?.evidence ?? '',
    /"password" of Secret own is in a log/,
  );
  assert.match(search('a log', JSON.stringify(pem))[0]?.evidence ?? '', /"tls.key"/);
  assert.deepEqual(search('a log', String(publicKey.export({ type: 'spki', format: 'pem' }))), []);
});

test('a cluster is not Ready while a member reaches no peer', () => {
  const withPeerAt = (podIP: string, type = 'Ready') => ({
    resource: saying(type),
    members: [pod('db-1'), { ...pod('db-2'), status: { podIP } }],
    isolated: { uid: 'db-1', peers: ['10.0.0.2'] },
  });
  assert.deepEqual(
    broken(() => withPeerAt('10.0.0.2')),
    { 'ready-untrue': 90 },
  );
  assert.deepEqual(
    broken(() => withPeerAt('10.0.0.2', 'Available')),
    {},
  );
  assert.deepEqual(
    broken(() => withPeerAt('10.0.0.3')),
    {},
  );
});

test('1: a deleted row must not return', () => {
  const deletion = { slot: 'a', value: '1', atMs: 0, isDeletion: true as const };
  assert.deepEqual(judgeWrites([deletion], {}), []);
  assert.equal(judgeWrites([deletion], { a: '1' })[0]?.rule, 'deleted-returns');
});

test('2, 3: one write every 29 s is an outage', () => {
  const seen = (works: (second: number) => boolean, client = new Availability(0)) =>
    broken((second) => {
      if (works(second)) client.wrote(second * 1000);
      else client.failed('timeout');
      return { outage: client.outage, resource: saying('Available') };
    });
  assert.deepEqual(
    seen((second) => second % 29 === 0),
    { 'available-untrue': 30, 'writes-stopped': 61 },
  );
  assert.deepEqual(
    seen((second) => second % 29 > 10),
    {},
  );
});

test('2: a client with default settings must recover with the new connections, and no read may be stale', () => {
  assert.deepEqual(
    broken((second) => ({ stuck: ['waiter: no answer'], ...(second < 10 && { outage }) })),
    { 'connection-stuck': 30 },
  );
  const missed = [{ write: { slot: 'a', value: '1', atMs: 0 }, isLongLived: false }];
  assert.equal(judgeReads(missed, () => false)[0]?.rule, 'stale-read');
  assert.deepEqual(
    judgeReads(missed, () => true),
    [],
  );
});

test('3: Available must not be false while writes commit', () => {
  const resource = { ...saying(''), status: { conditions: [{ type: 'Available', status: 'False' }] } };
  assert.deepEqual(
    broken(() => ({ resource, before: [] })),
    { 'unavailable-untrue': 30 },
  );
  assert.deepEqual(
    broken(() => ({ resource, before: [], outage, mustServe: false })),
    {},
  );
});

test('4: a command may refuse for a cause, but never crash', () => {
  const judged = (output: string, mayFail: boolean, isKilled = false) =>
    judgeCommand('quorate verify db', { isDone: false, output, isKilled }, mayFail)[0]?.evidence ?? '';
  assert.equal(judged('db-2 is not ready', true), '');
  assert.match(judged('db-2 is not ready', false), /failed/);
  assert.match(judged(String(spawnSync(process.execPath, ['-e', 'null.rows']).stderr), true), /crashed/);
  assert.match(judged('', true, true), /crashed/);
});

test('4: only a restore that the user asks for may end a Backup, or another Restore', () => {
  const failed = ['Backup', 'Restore'].map((kind) => ({ ...saying('Failed'), kind }));
  assert.deepEqual(
    [0, 1, 2].map((restores) => judgeRequests(failed, restores).length),
    [2, 1, 0],
  );
});

test('7: a failover, restart or replacement needs a step that calls for it', () => {
  const before = [pod('db-1'), pod('db-2')];
  const found = (members: Moment['members'], more: Partial<Moment> = {}) =>
    Object.keys(broken(() => ({ before, members, ...more })));
  const [restarted, promoted] = [
    [pod('db-1'), pod('db-2', {}, 'new')],
    [pod('db-1'), pod('db-2', { 'quorate.io/role': 'primary' })],
  ];
  assert.deepEqual(found(before), []);
  assert.deepEqual(found(promoted), ['needless-failover']);
  assert.deepEqual(found(promoted, { calledFor: new Set(['failover']) }), []);
  assert.deepEqual(found(restarted, { hit: new Set(['db-1']) }), ['needless-restart']);
  assert.deepEqual(found(restarted, { hit: new Set(['db-2']) }), []);
  assert.deepEqual(found([pod('db-1'), pod('db-3')], { hit: new Set(['db-2']) }), ['needless-replacement']);
  assert.deepEqual(found([pod('db-1')], { calledFor: new Set(['restart']) }), []);
  assert.deepEqual(found([], { calledFor: new Set(['restart']) }), ['needless-restart']);
});

test('7: an unready primary excuses a failover only if it was the primary until then', () => {
  const member = (role: string, status: string) => ({
    ...pod('db-1', { 'quorate.io/role': role }),
    status: { conditions: [{ type: 'Ready', status }] },
  });
  const [primary, demoted] = [member('primary', 'True'), member('replica', 'True')];
  assert.equal(silentPrimary([primary], [member('replica', 'False')]), 'db-1');
  assert.equal(silentPrimary([primary], [demoted]), undefined);
  assert.equal(silentPrimary([demoted], [member('replica', 'False')]), undefined);
});

test('an outage does not show that a former password is refused', async () => {
  const [current, failing] = [async () => ({}), (text: string) => () => Promise.reject(new Error(text))];
  assert.equal(await isLockedOut({ current, former: failing('WRONGPASS') }, false), true);
  assert.equal(await isLockedOut({ current, former: failing('ECONNREFUSED') }, true), true);
  assert.equal(await isLockedOut({ current, former: failing('ETIMEDOUT') }, false), false);
  assert.equal(
    await isLockedOut({ current: failing('no leader'), former: failing('no leader') }, true),
    false,
  );
});
