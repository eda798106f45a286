import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { until } from '../../../../test/support/wait.ts';
import { leaveMark } from './cleanup-mark.ts';
import { begin, commandFile, dataFolder, ports, tlsFolder, tlsPair } from './start.ts';

/** An address of this machine that no pod of a sandbox has. */
const host = '127.94.2.2';

test('a member whose disk is full when its certificate is renewed keeps the old one, and still does what it is told to', async (t) => {
  const root = mkdtempSync(join(tmpdir(), 'quorate-cassandra-'));
  t.after(() => rmSync(root, { recursive: true, force: true }));
  const here = (path: string) => join(root, path);
  const write = (path: string, text: string) => {
    mkdirSync(dirname(here(path)), { recursive: true });
    writeFileSync(here(path), text);
  };
  const program = (name: string, text: string) => {
    write(`/bin/${name}`, `#!/bin/sh\n${text}\n`);
    chmodSync(here(`/bin/${name}`), 0o755);
  };
  mkdirSync(here(dataFolder));
  write('/etc/cassandra/cassandra.yaml', '');
  write(`${tlsFolder}/tls.key`, 'key\n');
  write(`${tlsFolder}/tls.crt`, 'first certificate\n');
  program('sleep', 'exec /bin/sleep 0.01');
  program('nodetool', `echo "$@" >>${here('/told')}`);
  // All that is written to /dev/full finds no room.
  const renewal = `ln -s /dev/full ${here(tlsPair)}.new; echo renewed >${here(`${tlsFolder}/tls.crt`)}`;
  program('cassandra', `${renewal}; while :; do /bin/sleep 0.1; done`);
  const script = begin.replaceAll(/\/(data|etc|quorate)\b/g, `${root}$&`);
  const member = spawn('bash', ['-c', script, 'cassandra', '', 'begins', '', 'ring', 'rack1'], {
    detached: true,
    env: { PATH: `${here('/bin')}:${process.env['PATH']}`, POD_IP: host, SETTINGS: '' },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  t.after(async () => {
    const ended = once(member, 'close');
    // With all that it has started.
    process.kill(-(member.pid ?? 0));
    await ended;
  });
  let words = '';
  member.stderr.on('data', (chunk) => {
    words += chunk;
  });
  await until('it finds no room for the new certificate', () => words.includes('No space left'));
  write(commandFile, 'flush');
  const told = () => existsSync(here('/told')) && readFileSync(here('/told'), 'utf8');
  await until('it does what it is told to', () => told() && `${told()}`.includes('flush'), 10_000);
  assert.equal(readFileSync(here(tlsPair), 'utf8'), 'key\nfirst certificate\n');

  // Others may have been told meanwhile who may come.
  const server = createServer().listen(ports.client, host);
  t.after(() => server.close());
  await until('it notes that it has joined', () => existsSync(here(`${dataFolder}/joined`)), 10_000);
  rmSync(here(`${dataFolder}/joined`));
  await until(
    'it asks for what it has missed',
    () => `${told()}`.includes('repair -full system_auth'),
    10_000,
  );

  // The first try fails, and leaves no mark.
  const failsOnce = `[ "$1" != cleanup ] || ! mkdir ${here('/failed')}`;
  program('nodetool', `echo "$@" >>${here('/told')}; ${failsOnce}`);
  write(commandFile, 'cleanup 1000004');
  await until('it leaves its mark', () => `${told()}`.includes(`${leaveMark} 1000004`), 10_000);
  assert.match(`${told()}`, RegExp(`^cleanup\ncleanup\n${leaveMark} `, 'm'));

  // Keyspaces may have come meanwhile.
  write(commandFile, 'repair -full -pr');
  await until('it is repaired again', () => `${told()}`.split('repair -full -pr').length > 2, 10_000);

  // A repair takes hours, and nothing waits for its end.
  program('nodetool', `echo "$@" >>${here('/told')}; [ "$1" != repair ] || exec /bin/sleep 600`);
  for (const command of ['repair -full -pr', 'removenode 1']) {
    write(commandFile, command);
    await until(`it is told to ${command}`, () => `${told()}`.endsWith(`${command}\n`), 10_000);
  }
  assert.ok(
    !existsSync(here(`${dataFolder}/joined`)),
    'who has lost its data does not count as joined again',
  );
});
