import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { engine as app } from '../../libs/engines/app/index.ts';
import { appResource } from '../../libs/engines/app/resource.ts';
import { isError } from '../../libs/errors/catalogue.ts';
import { connectKube } from '../../libs/kube/client.ts';
import { crdOf } from '../../libs/kube/crd.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { installCrds } from '../../libs/kube/install.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import type { Engine } from '../../libs/reconciler/contract.ts';
import type { Decision } from '../../libs/reconciler/decision.ts';
import { runReconcile } from '../../libs/reconciler/reconcile.ts';
import { manageProcess } from '../../services/cli/processes/managed.ts';
import { sandbox } from '../../services/cli/processes/sandbox.ts';
import { freePort } from '../../services/cli/processes/servers.ts';
import { createTestLog } from '../support/log.ts';
import { until } from '../support/wait.ts';

/** An App whose "database" is a script, on the sandbox. Its own commands query the members. */

const dir = await mkdtemp(join(tmpdir(), 'quorate-app-'));
let kubeconfigPath = '';
const server = manageProcess(
  sandbox({
    dir,
    images: {},
    environment: process.env,
    port: await freePort(),
    main: join(import.meta.dirname, '../../libs/sandbox/main.ts'),
    logPath: join(dir, 'log'),
    onReady(path) {
      kubeconfigPath = path;
    },
  }),
  () => {},
);
await server.start();
const kube = connectKube({ id: 'local', kubeconfigPath });
after(async () => {
  await kube.close();
  await server.stop();
  await rm(dir, { recursive: true, force: true });
});

const namespace = 'default';
const signal = AbortSignal.timeout(280_000);
const type = resourceTypeOf(appResource);
const shell = (script: string) => ['sh', '-c', script];
const spec = {
  members: 2,
  image: 'script',
  command: shell('trap "exit 0" TERM; sleep 1000 & wait'),
  role: shell('case $(hostname) in *-0) echo primary ;; *) echo replica ;; esac'),
  leave: shell('test -e /data/copied || { echo still copying; exit 1; }'),
};

const reconcile = (): Promise<Decision> =>
  runReconcile({
    engine: app as Engine,
    kube,
    key: { engine: 'app', namespace, name: 'db' },
    scope: { namespaces: undefined, annotatedOnly: false },
    wokenBy: [],
    id: randomUUID(),
    traceId: '',
    worker: 'test',
    digestKey: 'a key',
    now: Date.now,
    signal,
  });

test('App members report their role, and are removed only when they allow it', async () => {
  await installCrds(kube, [crdOf(appResource)], { log: createTestLog(), signal });
  await kube.create(type, {
    apiVersion: 'quorate.io/v1alpha1',
    kind: 'App',
    metadata: { namespace, name: 'db' },
    spec,
  });
  const { facts } = await until('healthy', async () => {
    const decision = await reconcile();
    return decision.plan?.reason === 'Healthy' && decision.plan.steps.length === 0 && decision;
  });
  assert.deepEqual(app.roles?.(facts as never), { 'db-0': 'primary', 'db-1': 'replica' });

  await kube.patch(type, namespace, 'db', { spec: { members: 1 } });
  const { plan, steps } = await reconcile();
  assert.match(plan?.message ?? '', /does not allow it to stop yet \(still copying\)/);
  assert.ok(steps.every(({ step }) => step !== 'deletePod'));

  const member = { namespace, name: 'db-1', container: 'app' };
  assert.equal((await kube.exec(member, ['touch', '/data/copied'], { timeoutMs: 60_000 })).exitCode, 0);
  await until('it has left', async () => {
    await reconcile();
    return (await kube.get(resourceTypes.pod, namespace, 'db-1')) === undefined;
  });
});

test('a command in a pod has a timeout and an output limit, and reports its exit code', async () => {
  const member = { namespace, name: 'db-0', container: 'app' };
  const run = (script: string, timeoutMs = 60_000) => kube.exec(member, shell(script), { timeoutMs });
  assert.deepEqual(await run('echo one; exit 3'), { exitCode: 3, output: 'one\n' });
  await assert.rejects(run('sleep 1000', 500), (error) => isError(error, 'KUBE_UNREACHABLE'));
  await assert.rejects(run('yes'), /prints more than/);
  await assert.rejects(kube.exec({ ...member, name: 'nobody' }, ['true'], { timeoutMs: 60_000 }));
});
