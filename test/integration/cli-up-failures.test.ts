import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { join } from 'node:path';
import test from 'node:test';
import { promisify } from 'node:util';
import { freshFolder, quorate, said } from '../support/command.ts';
import { descendantsOf, pidOf, stillRunning } from '../support/processes.ts';
import { startRedis } from '../support/servers.ts';
import { until } from '../support/wait.ts';

test('after kill -9 its children exit, external servers keep running, and the folder is unlocked', async (t) => {
  const dir = freshFolder(t);
  const redis = await startRedis();
  t.after(() => redis.stop());
  const run = quorate(t, ['up', '--example', '--dir', dir], { REDIS_URL: redis.url });
  await said(run, /Available, 3 of 3 members ready/);
  assert.match(run.output, new RegExp(`Redis: ${redis.url} \\(given\\)`));
  const started = descendantsOf(pidOf(run.child));
  assert.ok(!started.some(({ command }) => command.includes('redis-server')));

  run.child.kill('SIGKILL');
  await until('all of it has ended', () => stillRunning(started).length === 0);
  process.kill(redis.pid, 0);

  const next = quorate(t, ['up', '--workers', '2', '--dir', dir]);
  await said(next, /Running: .*watcher, worker-1, worker-2, observer\n/);
  // A cluster can be applied once that line is printed. This one is the example of CoreOS, unchanged.
  const example = join(import.meta.dirname, '../../deploy/examples/etcd-cluster.yaml');
  const environment = { ...process.env, KUBECONFIG: join(dir, 'sandbox/kubeconfig') };
  await promisify(execFile)(process.env['KUBECTL'] ?? 'kubectl', ['apply', '-f', example], {
    env: environment,
  });
  await said(next, /Running until Ctrl-C/);
  await said(next, /example-etcd-cluster: Available, 3 of 3 members ready/);
  const notices = next.output.match(/The sandbox runs etcd 3\.\d+\.\d+, not the requested 3\.2\.13/g);
  assert.equal(notices?.length, 1);
  next.child.kill('SIGTERM');
  assert.equal(await next.exited, 0);
});

test("exits with kubectl's error if the API rejects a file, and leaves nothing running", async (t) => {
  const dir = freshFolder(t);
  const file = join(dir, 'missing.yaml');
  const run = quorate(t, ['up', '--file', file, '--dir', join(dir, 'run')]);
  await said(run, /^KUBECONFIG=/m);
  const started = descendantsOf(pidOf(run.child));
  assert.equal(await run.exited, 1);
  assert.deepEqual(stillRunning(started), []);
  assert.match(run.output, /kubectl did not apply the file: .*missing\.yaml/);
});

test('says that the disk is too small for NATS, instead of waiting for ever', async (t) => {
  const pebibyteInMebibytes = String(2 ** 30);
  const run = quorate(t, ['up', '--dir', freshFolder(t)], { QUORATE_EVENTS_MIB: pebibyteInMebibytes });
  assert.equal(await run.exited, 1);
  assert.match(
    run.output,
    /NATS has too little disk space for Quorate's streams: .* free, and needs 1365 TiB/,
  );
  assert.match(run.output, /lower QUORATE_EVENTS_MIB/);
});
