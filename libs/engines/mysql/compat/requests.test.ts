import assert from 'node:assert/strict';
import { test } from 'node:test';
import { resourceTypeOf } from '../../../kube/definition.ts';
import { createMemoryKube } from '../../../kube/memory-kube.ts';
import { labels, resourceTypes } from '../../../kube/object.ts';
import type { Engine, Plan } from '../../../reconciler/contract.ts';
import { engine as mysql } from '../index.ts';
import { mysqlBackupSpec } from './backup.ts';
import { mysqlRequests } from './index.ts';

const [backup, schedule, restore] = mysqlRequests([mysql as Engine]) as [Engine, Engine, Engine];
const namespace = 'default';
const createdAt = '2026-12-25T02:30:00Z';
const at = (time: string) => Date.parse(`2026-12-25T${time}Z`);

const backupSpec = (name = 'app') => ({
  cluster: { name: 'shop' },
  executor: { mysqldump: { databases: [{ name }] } },
  storageProvider: {
    s3: { bucket: 'backups', endpoint: 's3.example.com', credentialsSecret: { name: 's3' } },
  },
});

/** A simulated Kubernetes with one ready member, driven by the real observations and steps. */
function world() {
  const kube = createMemoryKube();
  const { signal } = new AbortController();
  const put = ({ resource }: Engine, name: string, spec: object, more: object = {}) =>
    kube.put(resourceTypeOf(resource), {
      apiVersion: `${resource.group}/${resource.version}`,
      kind: resource.kind,
      spec,
      ...more,
      metadata: { namespace, name, creationTimestamp: createdAt, generation: 1 },
    });
  put(mysql as Engine, 'shop', { backup: { to: { claim: { name: 'c' } }, encryption: { secret: 'key' } } });
  const own = {
    [labels.managedBy]: labels.managedByValue,
    [labels.engine]: 'mysql',
    [labels.cluster]: 'shop',
  };
  kube.put(resourceTypes.pod, {
    apiVersion: 'v1',
    kind: 'Pod',
    spec: { containers: [{ image: 'mysql:8.4.2' }] },
    metadata: { namespace, name: 'shop-1', labels: { ...own, [labels.member]: 'shop-1' } },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  });
  async function pass(engine: Engine, name: string, nowMs: number): Promise<Plan> {
    const key = { engine: engine.name, namespace, name };
    const resource = await kube.get(resourceTypeOf(engine.resource), namespace, name);
    const facts = await engine.observe({ key, kube, resource, signal });
    const plan = engine.plan(engine.resource.spec.parse(resource?.['spec']), facts, nowMs);
    for (const { step, args } of plan.steps)
      await engine.steps[step]?.(args, { key, kube, resource, signal });
    return plan;
  }
  const jobs = () => kube.kept(resourceTypes.pod).filter(({ metadata }) => metadata.name !== 'shop-1');
  /** Ends the pods with this termination message. */
  const end = (phase: string, words: object) => {
    const terminated = {
      exitCode: phase === 'Succeeded' ? 0 : 1,
      message: JSON.stringify(words),
      finishedAt: '2026-12-25T03:05:00Z',
    };
    for (const pod of jobs())
      pod['status'] = { phase, containerStatuses: [{ name: 'backup', state: { terminated } }] };
  };
  const backups = () => kube.kept(resourceTypeOf(backup.resource)).map(({ metadata }) => metadata.name);
  return { kube, put, pass, jobs, end, backups };
}

const holding = ({ status }: Plan) =>
  status?.conditions.flatMap(({ type, status: is }) => (is === 'True' ? type : []));
const taken = { sizeBytes: 1, version: '8.4.2', from: 'shop-1', deleted: [] };

test('system databases are rejected', () => {
  assert.match(String(mysqlBackupSpec.safeParse(backupSpec('mysql')).error), /would lock Quorate out/);
});

test('a Backup is a plain file, and the cluster does not count it as one of its own', async () => {
  const { put, pass, jobs, end } = world();
  put(backup, 'once', backupSpec());
  assert.deepEqual(holding(await pass(backup, 'once', at('03:00:00'))), ['Scheduled', 'Running']);
  assert.doesNotMatch(JSON.stringify(jobs()), /encryption/);
  end('Succeeded', taken);
  const { steps, status } = await pass(backup, 'once', at('03:06:00'));
  assert.ok(status?.['outcome'], 'a complete Backup has its location');
  assert.deepEqual(
    steps.map(({ step }) => step),
    ['recordNotes'],
  );
  const plan = await pass(backup, 'once', at('04:00:00'));
  assert.deepEqual(holding(plan), ['Scheduled', 'Complete']);
  assert.partialDeepStrictEqual(plan.status, {
    timeStarted: '2026-12-25T03:00:00Z',
    timeCompleted: '2026-12-25T03:06:00Z',
  });
  assert.match(JSON.stringify(plan.status?.['outcome']), /"shop\.20261225T030000\..*\.sql\.gz"/);
});

test('work started by the archived operator is not repeated, and its backups can be restored', async () => {
  const { put, pass, jobs, end } = world();
  const scheduledMember = 'shop-0';
  const asked = { cluster: { name: 'shop' }, backup: { name: 'old' } };
  put(
    backup,
    'old',
    { ...backupSpec(), scheduledMember },
    { status: { outcome: { location: 'old.sql.gz' } } },
  );
  put(restore, 'old', { ...asked, scheduledMember });
  for (const engine of [backup, restore])
    assert.partialDeepStrictEqual(await pass(engine, 'old', at('03:00:00')), {
      reason: 'DoneBefore',
      status: undefined,
    });
  assert.deepEqual(jobs(), []);

  put(restore, 'new', asked);
  await pass(restore, 'new', at('03:00:00'));
  assert.match(JSON.stringify(jobs()), /old\.sql\.gz.*shop-primary\.default\.svc/);
  end('Succeeded', { isWhole: true });
  assert.deepEqual(
    holding(await pass(restore, 'new', at('03:06:00'))),
    ['Scheduled', 'Running'],
    'not before it is recorded',
  );
  for (const time of ['03:06:01', '03:06:02'])
    assert.deepEqual(holding(await pass(restore, 'new', at(time))), ['Scheduled', 'Complete']);
  assert.deepEqual(
    jobs().filter(({ metadata }) => !metadata.deletionTimestamp),
    [],
  );
});

test('a Restore waits while its cluster is paused, and stops the earlier load after a spec correction', async () => {
  const { kube, put, pass, jobs } = world();
  const [cluster] = kube.kept(resourceTypeOf(mysql.resource));
  const pause = (paused: boolean) => Object.assign(cluster?.['spec'] ?? {}, { paused });
  put(
    backup,
    'old',
    { ...backupSpec(), scheduledMember: 'a' },
    { status: { outcome: { location: 'old.sql.gz' } } },
  );
  put(restore, 'back', { cluster: { name: 'shop' }, backup: { name: 'old' } });
  const reason = async () => (await pass(restore, 'back', at('03:00:00'))).reason;
  pause(true);
  assert.equal(await reason(), 'Paused');
  pause(false);
  assert.equal(await reason(), 'Verifying');
  assert.match(JSON.stringify(jobs()), RegExp(`notAfterMs..:${Date.parse(createdAt) + 24 * 3_600_000}`));
  for (const { metadata } of kube.kept(resourceTypeOf(restore.resource))) metadata.generation = 2;
  assert.equal(await reason(), 'Correcting');
  assert.deepEqual(
    jobs().filter(({ metadata }) => !metadata.deletionTimestamp),
    [],
  );
});

test('a Restore that has waited for a day changes nothing', async () => {
  const { put, pass, jobs } = world();
  put(
    backup,
    'old',
    { ...backupSpec(), scheduledMember: 'a' },
    { status: { outcome: { location: 'old.sql.gz' } } },
  );
  put(restore, 'late', { cluster: { name: 'shop' }, backup: { name: 'old' } });
  assert.equal((await pass(restore, 'late', at('03:00:00') + 24 * 3_600_000)).reason, 'TooLate');
  assert.deepEqual(jobs(), []);
});

test('a schedule creates one backup per due time, and none while one is running', async () => {
  const { put, pass, end, backups } = world();
  put(schedule, 'hourly', { schedule: '0 * * * *', backupTemplate: backupSpec() });
  assert.equal((await pass(schedule, 'hourly', at('02:31:00'))).dueAtMs, at('03:00:00'));
  for (const time of ['03:00:00', '03:00:01', '05:10:00']) await pass(schedule, 'hourly', at(time));
  assert.deepEqual(backups(), ['hourly-20261225-030000']);
  assert.equal((await pass(schedule, 'hourly', at('05:10:00'))).status?.conditions[0]?.reason, 'Overdue');

  await pass(backup, 'hourly-20261225-030000', at('05:10:00'));
  end('Failed', { code: 'STORE_MISSING', message: 'no such bucket', retryable: false });
  await pass(backup, 'hourly-20261225-030000', at('05:11:00'));
  const { status } = await pass(schedule, 'hourly', at('05:12:00'));
  assert.match(status?.conditions[0]?.message ?? '', /no such bucket/);
  assert.deepEqual(backups(), ['hourly-20261225-030000', 'hourly-20261225-050000']);
});
