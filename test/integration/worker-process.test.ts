import assert from 'node:assert/strict';
import type { ServerResponse } from 'node:http';
import { type TestContext, test } from 'node:test';
import { connectBus } from '../../libs/bus/bus.ts';
import { allDecisionsFilter } from '../../libs/bus/subjects.ts';
import { event, parts } from '../contract/bus-setup.ts';
import { reply, startScriptedApi } from '../support/kube-api.ts';
import { createTestLog } from '../support/log.ts';
import { startNats, startRedis, type TestServer } from '../support/servers.ts';
import { type ServiceProcess, startService } from '../support/service-process.ts';
import { until } from '../support/wait.ts';

/**
 * The worker as Kubernetes sees it: probes and shutdown. The API has one cluster, and can stall its reconcile for as
 * long as a test wants.
 */
interface World {
  worker: ServiceProcess;
  nats: TestServer;
  redis: TestServer;
  /** The stalled request of a reconcile. */
  held(): ServerResponse | undefined;
}

const resource = '/apis/etcd.database.coreos.com/v1beta2/namespaces/default/etcdclusters/example';

async function createWorld(t: TestContext): Promise<World> {
  const metadata = { name: 'example', namespace: 'default', uid: 'u', resourceVersion: '1' };
  let held: ServerResponse | undefined;
  const api = await startScriptedApi(({ url }, response) => {
    const path = url.split('?')[0] ?? '';
    if (path === resource) held = response;
    else if (path.endsWith('/v1beta2/etcdclusters'))
      reply(response, 200, { metadata: {}, items: [{ metadata }] });
    else reply(response, 200, { metadata: {}, items: [], groupVersion: '', versions: [] });
  });
  t.after(() => api.stop());
  const [nats, redis] = await Promise.all([startNats(), startRedis()]);
  t.after(() => Promise.all([nats.stop(), redis.stop()]));
  const worker = startService(t, [process.execPath, 'services/worker/main.ts'], {
    PATH: process.env['PATH'],
    KUBECONFIG: api.kubeconfigPath,
    NATS_URL: nats.url,
    REDIS_URL: redis.url,
  });
  return { worker, nats, redis, held: () => held };
}

async function isReady(worker: ServiceProcess): Promise<boolean> {
  return (await worker.get('/readyz'))?.status === 200;
}

async function says(worker: ServiceProcess, problem: string): Promise<boolean> {
  const answer = await worker.get('/readyz');
  return answer?.status === 503 && answer.text === `${problem}\n`;
}

function letGo(response: ServerResponse): void {
  reply(response, 404, { kind: 'Status', reason: 'NotFound', code: 404, details: { name: 'example' } });
}

test('before NATS is there, it is alive and starting', async (t) => {
  const { kubeconfigPath, stop } = await startScriptedApi((_request, response) => reply(response, 200, {}));
  t.after(stop);
  const nowhere = { NATS_URL: 'nats://127.0.0.1:1', REDIS_URL: 'redis://127.0.0.1:1' };
  const environment = { ...nowhere, KUBECONFIG: kubeconfigPath, PATH: process.env['PATH'] };
  const worker = startService(t, [process.execPath, 'services/worker/main.ts'], environment);
  await until('it says so', () => says(worker, 'starting'));
  assert.equal((await worker.get('/livez'))?.status, 200);
  assert.equal(await worker.stop(), 0);
});

test('on shutdown it turns unready, finishes its reconcile, sends the record and exits cleanly', async (t) => {
  const { worker, nats, held } = await createWorld(t);
  await until('it is ready', () => isReady(worker));
  const pass = await until('a reconcile has started', held);
  const stopped = worker.stop();
  await until('it is no longer ready', () => says(worker, 'stopping'));
  assert.equal((await worker.get('/livez'))?.status, 200);
  letGo(pass);
  assert.equal(await stopped, 0);

  const signal = AbortSignal.timeout(10_000);
  const bus = await connectBus({ url: nats.url, name: 'test', log: createTestLog(), signal });
  const records: string[] = [];
  for await (const { payload } of bus.read({ stream: 'decisions', filter: allDecisionsFilter, signal }))
    records.push(payload);
  await bus.close();
  assert.equal(records.length, 1);
  assert.equal(JSON.parse(records[0] ?? '').error, undefined);
});

test("an unresponsive API does not delay shutdown beyond the pod's grace period", async (t) => {
  const { worker, held } = await createWorld(t);
  await until('a reconcile has started', held);
  const beganMs = performance.now();
  assert.equal(await worker.stop(), 0);
  assert.ok(performance.now() - beganMs < 30_000);
});

test('counts reconciles and events, and identifies itself', async (t) => {
  const { worker, nats, held } = await createWorld(t);
  const signal = AbortSignal.timeout(20_000);
  const bus = await connectBus({ url: nats.url, name: 'test', log: createTestLog(), signal });
  await bus.publishEvent(parts('example'), event('example', 1));
  await bus.close();
  letGo(await until('a reconcile has started', held));
  const text = await until('both are counted', async () => {
    const answer = await worker.get('/metrics');
    const counted = ['pass_duration_seconds', 'event_lag_seconds'];
    const isCounted = (name: string) =>
      new RegExp(`^quorate_${name}_count\\{.*\\} [1-9]`, 'm').test(answer?.text ?? '');
    return counted.every(isCounted) && answer?.text;
  });
  assert.match(text, /^quorate_build_info\{service="worker",version="\d+\.\d+\.\d+",node="v\d+\.\S+"\} 1$/m);
  assert.match(text, /^quorate_tasks\{kube="local",state="waiting"\} \d+$/m);
  assert.match(text, /^quorate_task_age_seconds\{kube="local"\} [\d.]+$/m);
  assert.match(text, /^quorate_event_lag_seconds_count\{kube="local"\} 1$/m);
  assert.match(text, /^quorate_lock_losses_total\{kube="local"\} 0$/m);
  assert.match(text, /^quorate_redeliveries_total 0$/m);
  assert.match(text, /^quorate_dead_letters_total 0$/m);
  assert.equal((await worker.get('/'))?.status, 404);
});
