import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { until } from '../../../../test/support/wait.ts';
import { leaveMark } from './cleanup-mark.ts';
import { commandFile, dataFolder, ports, startScript, tlsFolder, tlsPair } from './start.ts';

/** A loopback address that no sandbox pod uses. */
const host = '127.94.2.2';

/** A member's file system in a temporary folder, with stand-ins for its programs. */
function container(t: TestContext) {
  const root = mkdtempSync(join(tmpdir(), 'quorate-cassandra-'));
  const here = (path: string) => join(root, path);
  const write = (path: string, text: string) => {
    mkdirSync(dirname(here(path)), { recursive: true });
    writeFileSync(here(path), text);
  };
  const program = (name: string, text: string) => {
    // The script may be running the previous one.
    write('/bin/new', `#!/bin/sh\n${text}\n`);
    chmodSync(here('/bin/new'), 0o755);
    renameSync(here('/bin/new'), here(`/bin/${name}`));
  };
  mkdirSync(here(dataFolder));
  write('/etc/cassandra/cassandra.yaml', '');
  // It would wait for all that other tests write.
  program('sync', '');
  program('sleep', 'exec /bin/sleep 0.01');
  /** Runs the script. Returns a function for its stderr so far. */
  function start(seeds: string, begins: string) {
    const script = startScript.replaceAll(/\/(data|etc|quorate)\b/g, `${root}$&`);
    const member = spawn('bash', ['-c', script, 'cassandra', seeds, begins, '', 'ring', 'rack1'], {
      detached: true,
      env: { PATH: `${here('/bin')}:${process.env['PATH']}`, POD_IP: host, SETTINGS: '' },
      stdio: ['ignore', 'ignore', 'pipe'],
    });
    t.after(async () => {
      const ended = once(member, 'close');
      // Kills the whole process group.
      if (member.pid) process.kill(-member.pid);
      await ended;
      rmSync(root, { recursive: true, force: true });
    });
    let words = '';
    member.stderr.on('data', (chunk) => {
      words += chunk;
    });
    return () => words;
  }
  return { here, write, program, start };
}

test('if the disk is full during certificate renewal, the member keeps the old certificate and still runs commands', async (t) => {
  const { here, write, program, start } = container(t);
  write(`${tlsFolder}/tls.key`, 'key\n');
  write(`${tlsFolder}/tls.crt`, 'first certificate\n');
  program('nodetool', `echo "$@" >>${here('/told')}`);
  // Every write to /dev/full fails with ENOSPC.
  const renewal = `ln -s /dev/full ${here(tlsPair)}.new; echo renewed >${here(`${tlsFolder}/tls.crt`)}`;
  program('cassandra', `${renewal}; while :; do /bin/sleep 0.1; done`);
  const logged = start('', 'begins');
  await until('writing the new certificate fails', () => logged().includes('No space left'));
  write(commandFile, 'flush');
  const reported = () => existsSync(here('/told')) && readFileSync(here('/told'), 'utf8');
  await until('the member runs the command', () => reported() && `${reported()}`.includes('flush'), 10_000);
  assert.equal(readFileSync(here(tlsPair), 'utf8'), 'key\nfirst certificate\n');

  // Roles may have changed on other members meanwhile.
  const server = createServer().listen(ports.client, host);
  t.after(() => server.close());
  await until(
    'the member records that it has joined',
    () => existsSync(here(`${dataFolder}/joined`)),
    10_000,
  );
  rmSync(here(`${dataFolder}/joined`));
  await until(
    'the member repairs system_auth',
    () => `${reported()}`.includes('repair -full system_auth'),
    10_000,
  );

  // The first attempt fails and sets no marker.
  const failsOnce = `[ "$1" != cleanup ] || ! mkdir ${here('/failed')}`;
  program('nodetool', `echo "$@" >>${here('/told')}; ${failsOnce}`);
  write(commandFile, 'cleanup 1000004');
  await until('the cleanup marker is set', () => `${reported()}`.includes(`${leaveMark} 1000004`), 10_000);
  assert.match(`${reported()}`, RegExp(`^cleanup\ncleanup\n${leaveMark} `, 'm'));

  // Keyspaces may have been created meanwhile.
  write(commandFile, 'repair -full -pr');
  await until('the repair runs again', () => `${reported()}`.split('repair -full -pr').length > 2, 10_000);

  // A repair takes hours, so other commands must not wait for it.
  program('nodetool', `echo "$@" >>${here('/told')}; [ "$1" != repair ] || exec /bin/sleep 600`);
  for (const command of ['repair -full -pr', 'removenode 1']) {
    write(commandFile, command);
    await until(`the member runs ${command}`, () => `${reported()}`.endsWith(`${command}\n`), 10_000);
  }
  assert.ok(
    !existsSync(here(`${dataFolder}/joined`)),
    'a member that lost its data does not count as joined',
  );
});

for (const hasJoined of [true, false])
  test(`a node that has ${hasJoined ? 'joined does not wait' : 'not joined waits'} for a seed that does not resolve`, async (t) => {
    const { write, program, start } = container(t);
    if (hasJoined) write(`${dataFolder}/joined`, '');
    program('getent', 'echo 127.94.2.3 there; exit 2');
    program('cassandra', 'echo started >&2; while :; do /bin/sleep 0.1; done');
    const logged = start('gone there', '');
    await until('the script waits, or starts Cassandra', () => /waiting until DNS|started/.test(logged()));
    assert.equal(logged().includes('waiting until DNS knows gone there'), !hasJoined);
  });
