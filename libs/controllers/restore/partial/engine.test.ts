import assert from 'node:assert/strict';
import { test } from 'node:test';
import { z } from 'zod';
import { resourceTypeOf } from '../../../kube/definition.ts';
import { createMemoryKube } from '../../../kube/memory-kube.ts';
import { type KubeObject, labels, type ResourceType, resourceTypes } from '../../../kube/object.ts';
import { jobVariable } from '../../../members/backup/job.ts';
import type { PartialJob } from '../../../members/backup/partial/job.ts';
import { restoreSpec, restoreType } from '../../../members/backup/restore-resource.ts';
import { stateAnnotation } from '../../../members/state/stored.ts';
import { type Engine, labelsOf } from '../../../reconciler/contract.ts';
import { decide } from '../../../reconciler/decide.ts';
import { restoreEngine } from '../engine.ts';
import { withPartialRestores } from './engine.ts';

/** The real observe, plan and steps, against a model of the scratch cluster's Restore and of the pods. */

const postgres = {
  name: 'postgres',
  resource: {
    group: 'quorate.io',
    version: 'v1alpha1',
    kind: 'Postgres',
    plural: 'postgreses',
    spec: z.looseObject({}),
  },
  copying: { smallest: { members: 1 }, partial: () => assert.fail() },
} as unknown as Engine;
const engine = withPartialRestores(restoreEngine([postgres]), [postgres]);
const clusterType = resourceTypeOf(postgres.resource);
const isTrue = (type: string) => ({ conditions: [{ type, status: 'True' }] });
const [of, at] = [{ kind: 'Postgres', name: 'shared' }, '2026-01-01T03:00:00Z'];
const database = { name: 'shop_orders', table: 'invoices', replace: true };
const outcome = { name: 'invoices', kept: 'table replaced_1.invoices', checked: '3 objects', notes: [] };

type Ending = { partial: object } | { code: string; message: string; retryable: boolean } | undefined;

function succeeds({ task }: PartialJob): Ending {
  const results = {
    copy: outcome,
    undo: { ...outcome, isUndone: true },
    expire: { ...outcome, kept: undefined },
  };
  return { partial: { outcome: Object(results)[task] } };
}

/** With the API server's finalizers and generations. */
function createKube() {
  const memory = createMemoryKube();
  const find = (type: ResourceType, name: string) =>
    memory.kept(type).find(({ metadata }) => metadata.name === name);
  const own: Pick<typeof memory, 'delete' | 'patch'> = {
    async delete(type, namespace, name, ...rest) {
      const { metadata } = find(type, name) ?? {};
      if (metadata?.finalizers?.length) metadata.deletionTimestamp = '2026-01-01T04:00:00Z';
      else await memory.delete(type, namespace, name, ...rest);
      return undefined as never;
    },
    async patch(type, namespace, name, patch) {
      const patched = await memory.patch(type, namespace, name, patch);
      const { metadata } = find(type, name) as KubeObject;
      if ('spec' in patch) metadata.generation = (metadata.generation ?? 0) + 1;
      if (metadata.deletionTimestamp) await own.delete(type, namespace, name, { uid: metadata.uid ?? '' });
      return patched;
    },
  };
  return { ...memory, ...own };
}

function world() {
  const kube = createKube();
  const put = (type: ResourceType, namespace: string, metadata: object, rest: object) =>
    kube.put(type, {
      apiVersion: 'v1',
      kind: type.kind,
      metadata: { namespace, name: '', ...metadata },
      ...rest,
    });
  function putCluster(name: string, spec: object): void {
    put(clusterType, 'data', { name }, { spec, status: isTrue('Available') });
    const own = { ...labelsOf({ engine: 'postgres', namespace: 'data', name }), [labels.member]: '1' };
    put(resourceTypes.pod, 'data', { name: `${name}-1`, labels: own }, { spec: {}, status: isTrue('Ready') });
  }
  const tenants = [{ namespace: 'shop', maxRestores: 1 }, { namespace: 'blog' }];
  putCluster('shared', { members: 3, tenants, pooler: {} });
  const restores = () => kube.kept(restoreType);
  const isRecovery = ({ spec }: KubeObject): boolean => Object(spec).cluster.temporary === true;
  const named = (name: string) => restores().find(({ metadata }) => metadata.name === name) as KubeObject;
  const model = {
    nowMs: Date.parse('2026-01-01T04:00:00Z'),
    ending: succeeds,
    recoveryFailure: '',
    mostScratches: 0,
  };
  const jobs: PartialJob[] = [];

  async function reconcile(resource: KubeObject): Promise<void> {
    const { namespace = '', name, deletionTimestamp } = resource.metadata;
    const context = {
      key: { engine: engine.name, namespace, name },
      kube,
      resource: structuredClone(resource),
      signal: new AbortController().signal,
    };
    const facts = JSON.parse(JSON.stringify(await engine.observe(context)));
    const { plan } = decide(engine, {
      spec: resource['spec'],
      deleting: deletionTimestamp !== undefined,
      facts,
      nowMs: model.nowMs,
    });
    for (const { step, args } of plan.steps)
      if ((await engine.steps[step]?.(JSON.parse(JSON.stringify(args)), context))?.outcome === 'moved') break;
    if (plan.status && named(name)) named(name)['status'] = plan.status;
  }

  function runOthers(): void {
    for (const recovery of restores().filter((each) => isRecovery(each) && !each.metadata.annotations)) {
      const failed = model.recoveryFailure
        ? { reason: 'BackupUnfit', message: model.recoveryFailure }
        : undefined;
      recovery.metadata.annotations = { [stateAnnotation]: JSON.stringify({ isDone: true, failed }) };
      putCluster(Object(recovery['spec']).cluster.name, {});
    }
    model.mostScratches = Math.max(model.mostScratches, restores().filter(isRecovery).length);
    for (const pod of kube.kept(resourceTypes.pod).filter(({ status }) => !status)) {
      const job = JSON.parse(
        Object(pod['spec']).containers[0].env.find(({ name }: { name: string }) => name === jobVariable)
          .value,
      );
      const ending = model.ending(job);
      jobs.push(job);
      const terminated = ending && { exitCode: 'partial' in ending ? 0 : 1, message: JSON.stringify(ending) };
      pod['status'] = { phase: 'Running', containerStatuses: [{ name: 'backup', state: { terminated } }] };
    }
  }

  return {
    ...{ kube, model, jobs, named, restores },
    tasks: () => jobs.map(({ task }) => task).join(' '),
    ask: (namespace: string, name: string, more: object = {}) =>
      put(
        restoreType,
        namespace,
        { name, generation: 1 },
        {
          spec: restoreSpec.parse({
            of,
            at,
            cluster: { name: 'shared', namespace: 'data' },
            database,
            ...more,
          }),
        },
      ),
    edit: (name: string, change: object) =>
      kube.patch(restoreType, named(name).metadata.namespace, name, { spec: { database: change } }),
    async remove(name: string): Promise<void> {
      const { namespace, uid = '' } = named(name).metadata;
      await kube.delete(restoreType, namespace, name, { uid });
    },
    shown(name: string): string {
      const { state, conditions } = Object(named(name)['status']);
      return `${state} ${conditions[0].reason}: ${conditions[0].message}`;
    },
    async run(): Promise<void> {
      for (let round = 0; round < 60; round++) {
        for (const { metadata } of restores().filter((each) => !isRecovery(each)))
          if (named(metadata.name)) await reconcile(named(metadata.name));
        runOthers();
      }
    },
  };
}

for (const namespace of ['data', 'shop'])
  test(`from ${namespace}: it restores, undoes, and drops what it has kept when the time has come`, async () => {
    const { ask, edit, run, tasks, shown, model, restores, kube, jobs } = world();
    ask(namespace, 'back');
    await run();
    assert.match(
      shown('back'),
      /^Complete Complete: table invoices .* kept in table replaced_1.invoices until 2026-01-02T04:00:00Z$/,
    );
    assert.deepEqual(jobs[1]?.part.tenant?.prefix, namespace === 'shop' ? 'shop' : undefined);
    assert.ok(
      restores().every(
        ({ metadata, spec }) => !metadata.finalizers?.length && !Object(spec).cluster.temporary,
      ),
    );
    model.nowMs += 23 * 3_600_000;
    await edit('back', { undo: true });
    await run();
    assert.match(shown('back'), /^Complete Undone: .* until 2026-01-03T03:00:00Z$/);
    model.ending = (job) => ({
      partial: { outcome: { ...outcome, kept: undefined, isUndone: job.task === 'expire' } },
    });
    await edit('back', { keepReplaced: '1h' });
    model.nowMs += 3_599_000;
    await run();
    assert.equal(tasks(), 'check copy undo');
    model.nowMs += 1000;
    await run();
    assert.equal(tasks(), 'check copy undo expire');
    assert.ok(kube.kept(resourceTypes.pod).every(({ metadata }) => metadata.labels?.[labels.member]));
  });

test('the scratch cluster has one member, no tenants and no clients', async () => {
  const { ask, run, model, restores } = world();
  model.ending = (job) => (job.task === 'copy' ? undefined : succeeds(job));
  ask('shop', 'back');
  await run();
  const { cluster } = Object(restores().find(({ spec }) => Object(spec).cluster.temporary)?.['spec']);
  assert.partialDeepStrictEqual(cluster.spec, {
    members: 1,
    tenants: null,
    pooler: null,
    networkPolicy: { clients: [] },
  });
});

test('a tenant names only its own databases, and only if it is allowed to restore', async () => {
  const { ask, run, shown, tasks, restores } = world();
  const refused: [string, object, RegExp][] = [
    ['blog', { database: { name: 'blog_posts' } }, /allows this namespace no restores/],
    [
      'other',
      { cluster: { name: 'none', namespace: 'data' }, of: { ...of, name: 'none' } },
      /does not exist, or allows/,
    ],
    ['shop', { database: { name: 'blog_posts' } }, /blog_posts is not one of this namespace's names/],
    ['shop', { database: { name: 'shop_orders', as: 'shopping' } }, /shopping is not one/],
    ['shop', { database: undefined, listDrops: { database: 'blog_posts' } }, /blog_posts is not one/],
    ['shop', { of: { ...of, name: 'other' } }, /only from the cluster's own backups/],
    [
      'shop',
      { from: { kind: 'Postgres', location: 'a', to: { claim: { name: 'a' } } } },
      /only from the cluster's own backups/,
    ],
    [
      'shop',
      { cluster: { name: 'shared', namespace: 'data', spec: { image: 'mine' } } },
      /only the cluster's owner can set/,
    ],
  ];
  for (const [index, [namespace, more]] of refused.entries()) ask(namespace, `asked-${index}`, more);
  await run();
  for (const [index, [, , why]] of refused.entries()) assert.match(shown(`asked-${index}`), why);
  assert.deepEqual([tasks(), restores().length], ['', refused.length]);
});

test('a tenant that forges its stored state reaches no cluster of another namespace', async () => {
  const { ask, run, named, tasks } = world();
  ask('blog', 'forged');
  const request = { of, cluster: 'shared', database: { name: 'shop_orders', replace: true } };
  const partial = {
    request,
    kind: 'Postgres',
    id: '0'.repeat(16),
    task: 'expire',
    attempt: 1,
    failures: 0,
    outcome,
  };
  named('forged').metadata.annotations = { [stateAnnotation]: JSON.stringify({ partial }) };
  await run();
  assert.equal(tasks(), '');
});

test("a tenant's restores take turns, and it learns nothing of the backup storage", async () => {
  const { ask, run, shown, model } = world();
  for (const name of ['a', 'b', 'c']) ask('shop', name);
  await run();
  assert.deepEqual(
    [model.mostScratches, ...['a', 'b', 'c'].map((name) => shown(name).split(' ')[0])],
    [1, 'Complete', 'Complete', 'Complete'],
  );
  model.recoveryFailure = 'the bucket secret-bucket refuses';
  ask('shop', 'tenant');
  ask('data', 'owner');
  await run();
  assert.match(shown('owner'), /^Failed RecoveryFailed: .*secret-bucket/);
  assert.match(
    shown('tenant'),
    /^Failed RecoveryFailed: the backup could not be recovered to 2026(?!.*secret-bucket)/,
  );
});

const stops: Record<string, (found: ReturnType<typeof world>) => unknown> = {
  'is undone': ({ edit }) => edit('back', { undo: true }),
  'is deleted': ({ remove }) => remove('back'),
  'is no longer allowed': ({ kube }) => kube.patch(clusterType, 'data', 'shared', { spec: { tenants: [] } }),
};

for (const [how, stop] of Object.entries(stops))
  test(`a copy that ${how} is dropped, and its scratch cluster deleted`, async () => {
    const found = world();
    const { ask, run, tasks, model, restores } = found;
    model.ending = (job) => (job.task === 'copy' ? undefined : succeeds(job));
    ask('shop', 'back');
    await run();
    await stop(found);
    await run();
    assert.equal(tasks(), 'check copy discard');
    assert.deepEqual(
      restores().map(({ metadata, status }) => [Object(status).state, metadata.finalizers ?? []]),
      how === 'is deleted'
        ? []
        : [
            ['Failed', []],
            ['Failed', []],
          ],
    );
  });

for (const [code, retryable, copies] of [
  ['UNEXPECTED', true, 10],
  ['MYSQL_REFUSED', false, 10],
  ['COPY_DIFFERS', false, 2],
  ['PARTIAL_RESTORE_REFUSED', false, 1],
] as const)
  test(`after ${code}, the copy is tried ${copies} times in all`, async () => {
    const { ask, run, tasks, shown, model } = world();
    model.ending = (job) => (job.task === 'copy' ? { code, message: 'it fails', retryable } : succeeds(job));
    ask('data', 'back');
    await run();
    assert.equal(tasks(), `check ${'copy '.repeat(copies)}discard`);
    assert.match(shown('back'), /^Failed CopyFailed: .*it fails$/);
  });

test('an undo that is refused keeps the replaced data, and says so', async () => {
  const { ask, edit, run, tasks, shown, model } = world();
  model.ending = (job) =>
    job.task === 'undo'
      ? { code: 'PARTIAL_RESTORE_REFUSED', message: 'a view does not fit', retryable: false }
      : succeeds(job);
  ask('shop', 'back');
  await run();
  await edit('back', { undo: true });
  await run();
  model.nowMs += 48 * 3_600_000;
  await run();
  assert.deepEqual(
    [tasks(), shown('back')],
    [
      'check copy undo',
      'Failed UndoFailed: the restore of table invoices of database shop_orders was not undone: a view does not fit',
    ],
  );
});

test('the same Restore has the same ID when it is created again, and an edit does not change what is restored', async () => {
  const { ask, edit, remove, run, jobs, model } = world();
  for (const name of ['back', 'back', 'other']) {
    model.ending = () => undefined;
    ask('shop', name);
    await run();
    await edit(name, { name: 'blog_posts' });
    await run();
    await remove(name);
    await run();
  }
  const [first, second, third] = jobs.map(({ part }) => part.id);
  assert.ok(
    first === second && second !== third && jobs.every(({ part }) => part.database === 'shop_orders'),
  );
});

test('a spec that could replace the whole cluster by mistake is refused', () => {
  const problemOf = (spec: object) =>
    restoreSpec.safeParse({ of, cluster: { name: 'shared' }, ...spec }).error?.issues[0]?.message;
  assert.match(
    problemOf({ database, cluster: { name: 'shared', replace: true } }) ?? '',
    /would replace the whole cluster/,
  );
  assert.match(problemOf({ cluster: { name: 'shared', namespace: 'data' } }) ?? '', /needs spec.database/);
  assert.match(problemOf({ database: { ...database, as: 'other' } }) ?? '', /cannot be combined/);
});
