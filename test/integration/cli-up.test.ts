import assert from 'node:assert/strict';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import test from 'node:test';
import { freshFolder, quorate, said } from '../support/command.ts';
import { replyWithoutLogin } from '../support/logins.ts';
import { descendantsOf, pidOf, stillRunning } from '../support/processes.ts';
import { until } from '../support/wait.ts';

test('up brings the example to Available, refuses a second run, scales its workers, restarts dead processes and leaves nothing behind', async (t) => {
  const dir = freshFolder(t);
  const run = quorate(t, ['up', '--example', '--dir', dir], { REDIS_PASSWORD: 'of-a-database' });
  const [, kubeconfig] = await said(run, /^KUBECONFIG=(\/.+)$/m);
  assert.ok(kubeconfig?.startsWith(dir));
  await said(run, /etcd\/default\/example-etcd-cluster: Available, 3 of 3 members ready/);
  await said(run, /Running until Ctrl-C/);
  assert.doesNotMatch(run.output, /The sandbox runs|end of life/);
  assert.ok(run.output.includes(`export KUBECONFIG=${kubeconfig}`));

  const [, natsPort, redisPort] = await said(
    run,
    /NATS: nats:\/\/127.0.0.1:(\d+).* Redis: redis:\/\/127.0.0.1:(\d+)/,
  );
  assert.match(await replyWithoutLogin('nats', Number(natsPort)), /^-ERR 'Authorization Violation'/);
  assert.match(await replyWithoutLogin('redis', Number(redisPort)), /^-NOAUTH/);
  // The passwords are where no other user of the machine can read them.
  const commandLines = descendantsOf(pidOf(run.child)).map(({ command }) => command);
  for (const server of ['nats', 'redis']) {
    const config = readFileSync(join(dir, `logins/${server}.conf`), 'utf8');
    const password = /[0-9a-f]{64}/.exec(config)?.[0] ?? assert.fail(config);
    assert.ok(![run.output, ...commandLines].some((text) => text.includes(password)));
  }
  for (const name of ['logins', 'up.json']) assert.equal(statSync(join(dir, name)).mode & 0o077, 0, name);

  const second = quorate(t, ['up', '--dir', dir]);
  assert.equal(await second.exited, 1);
  assert.match(second.output, new RegExp(`already running in this folder: process ${run.child.pid} `));

  // On a busy machine an election may be running, or NATS may be late with the last reconcile, which the command
  // reports.
  await until('it tells the role of each member', async () => {
    const status = quorate(t, ['status', '--json', '--dir', dir]);
    assert.equal(await status.exited, 0);
    const [cluster] = JSON.parse(/^\[.*^\]$/ms.exec(status.output)?.[0] ?? '') as {
      key: string;
      members: { role: string; ready: boolean }[];
    }[];
    assert.equal(cluster?.key, 'etcd/default/example-etcd-cluster');
    return (
      cluster?.members
        .map(({ role }) => role)
        .sort()
        .join() === 'follower,follower,leader'
    );
  });

  const scaled = quorate(t, ['workers', '--scale', '2', '--dir', dir]);
  assert.equal(await scaled.exited, 0);
  assert.match(scaled.output, /^NAME +VERSION.*\noperator +\d.*\nworker-2 +\d.*\n\nQueue: /m);
  const back = quorate(t, ['workers', '--scale', '1', '--json', '--dir', dir]);
  assert.equal(await back.exited, 0);
  assert.deepEqual(back.output.match(/"name": ".*"/g), ['"name": "operator"']);
  await said(run, /Running: .*, worker-2\n.*Running: [^\n]*, operator\n/s);

  const started = descendantsOf(pidOf(run.child));
  for (const program of ['nats-server', 'redis-server', 'sandbox', 'services/operator', 'etcd ']) {
    assert.ok(
      started.some(({ command }) => command.includes(program)),
      `${program} is among what was started`,
    );
  }
  const nats =
    started.find(({ command }) => /nats-server --addr/.test(command)) ?? assert.fail('no nats-server');
  process.kill(nats.pid, 'SIGKILL');
  await said(run, /nats-server exited \(SIGKILL\); restarting it in [\d.]+ s/);
  await until('nats-server runs again', () =>
    descendantsOf(pidOf(run.child)).some(({ command }) => /nats-server --addr/.test(command)),
  );

  const running = descendantsOf(pidOf(run.child));
  run.child.kill('SIGINT');
  assert.equal(await run.exited, 0);
  assert.deepEqual(stillRunning(running), []);
  assert.match(run.output, /All processes are stopped\.\n$/);
  assert.equal(await quorate(t, ['status', '--dir', dir]).exited, 1);
});

test('interrupted during startup, it stops what it has started', async (t) => {
  const dir = freshFolder(t);
  const run = quorate(t, ['up', '--dir', dir]);
  await until('something runs', () =>
    descendantsOf(pidOf(run.child)).some(({ command }) => /nats/.test(command)),
  );
  const started = descendantsOf(pidOf(run.child));
  run.child.kill('SIGINT');
  assert.equal(await run.exited, 0);
  assert.deepEqual(stillRunning(started), []);
});

test('missing programs are listed together, with their packages and variables', async (t) => {
  const dir = freshFolder(t);
  const nowhere = { PATH: dir, BWRAP: undefined };
  const run = quorate(t, ['up', '--no-install', '--dir', join(dir, 'run')], nowhere);
  assert.equal(await run.exited, 1);
  assert.match(run.output, /etcd +Debian packages etcd-server, etcd-client\n/);
  assert.match(run.output, /bwrap +Debian package bubblewrap, or its path in BWRAP\n/);
  assert.match(run.output, /All at once: sudo apt-get install .*bubblewrap etcd-server etcd-client\n/);
});

test('wrong usage exits with 2 and says what is wrong', async (t) => {
  for (const [parameters, answer] of [
    [['up', '--workers', 'none'], /--workers <n>.*Use a number/],
    [['status', 'etcd//no-key'], /"etcd\/\/no-key" is not a cluster key/],
    [['destroy'], /unknown command 'destroy'/],
  ] as const) {
    const run = quorate(t, [...parameters]);
    assert.equal(await run.exited, 2);
    assert.match(run.output, answer);
  }
});
