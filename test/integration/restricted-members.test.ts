import assert from 'node:assert/strict';
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { backupDriver } from '../../libs/engines/postgres/backup/index.ts';
import { programs } from '../../libs/engines/postgres/pod/files.ts';
import { postgresRules } from '../../libs/engines/postgres/rules.ts';
import { redisRules } from '../../libs/engines/redis/rules.ts';
import type { Rules } from '../../libs/members/rules.ts';
import { until } from '../support/wait.ts';

/** Real start scripts and servers as under Pod Security `restricted`: uids without a name, no capabilities, and fsGroup. */

const fsGroup = 70_000;
const [oneUser, otherUser, thirdUser] = [70_001, 70_002, 70_003];

const succeeds = (script: string): boolean => spawnSync('sh', ['-c', script]).status === 0;
const skip = !succeeds('unshare --net true') && 'needs root';
const skipPostgres =
  skip ||
  (!succeeds(`${programs}; command -v postgres && ls /usr/lib/*/libnss_wrapper.so`) &&
    'needs the packages postgresql and libnss-wrapper');

const as = (uid: number): string[] => [
  ...['setpriv', `--reuid=${uid}`, '--regid=0', `--groups=${fsGroup}`],
  ...['--bounding-set=-all', '--inh-caps=-all', '--no-new-privs'],
];

/** A volume with a memory limit of 256 MiB beside it. Each start is a pod with a network of its own. */
function volumeFor(t: TestContext, rules: Rules, asked: object, variables: Record<string, string>) {
  const root = mkdtempSync(join(tmpdir(), 'quorate-restricted-'));
  chmodSync(root, 0o755);
  const data = join(root, 'data');
  mkdirSync(data);
  writeFileSync(join(root, 'memory.max'), `${256 * 2 ** 20}\n`);
  const stops: (() => Promise<void>)[] = [];
  t.after(async () => {
    for (const stop of stops) await stop();
    rmSync(root, { recursive: true });
  });
  const spec = rules.resource.spec.parse(asked);
  const cluster = { namespace: 'default', name: 'shop', uid: 'uid' };
  const member = { cluster, spec, template: rules.template(spec), number: 1, name: 'shop-1', start: 'first' };
  const { command = [], restore = [], readinessProbe } = rules.process(member);
  const local = (words: string[]): string[] =>
    words.map((word) =>
      word.replaceAll('/data', data).replaceAll('/sys/fs/cgroup', root).replaceAll('$(POD_IP)', '::1'),
    );
  const env = {
    PATH: process.env['PATH'],
    POD_IP: '::1',
    PGHOST: data,
    PGPASSFILE: `${data}/passwords`,
    ...variables,
  };
  const applyFsGroup = (): void =>
    void execFileSync(
      'sh',
      ['-c', `chgrp -R ${fsGroup} .; chmod -R g+rwX .; find . -type d -exec chmod g+s {} +`],
      { cwd: data },
    );

  async function start(uid: number, isReady: string[] | undefined, settings = '') {
    const words = [
      '--net',
      'sh',
      '-c',
      'ip link set lo up && exec "$@"',
      'sh',
      ...as(uid),
      ...local(command),
    ];
    const server = spawn('unshare', words, { env: { ...env, SETTINGS: settings }, cwd: data });
    let log = '';
    for (const stream of [server.stdout, server.stderr]) stream.on('data', (text) => (log += text));
    const exited = once(server, 'exit');
    const stop = async (): Promise<void> => {
      server.kill();
      await exited;
    };
    stops.push(stop);
    const exec = (...inPod: string[]) =>
      spawnSync('nsenter', [`--net=/proc/${server.pid}/ns/net`, ...as(uid), ...local(inPod)], {
        env,
        cwd: data,
        encoding: 'utf8',
      });
    const probe = isReady ?? (readinessProbe as { exec: { command: string[] } }).exec.command;
    await until('it is ready', () => server.exitCode !== null || (log !== '' && exec(...probe).status === 0));
    assert.equal(server.exitCode, null, log);
    return { exec, stop };
  }

  const run = (uid: number, words: string[], input?: Buffer): void => {
    const [program = '', ...rest] = [...as(uid), ...local(words)];
    execFileSync(program, rest, { env, cwd: data, ...(input && { input }) });
  };
  applyFsGroup();
  return { data, start, run, restore, applyFsGroup };
}

test('PostgreSQL keeps its data when its uid changes, also through a crash and a restore', {
  skip: skipPostgres,
}, async (t) => {
  const variables = { PGUSER: 'postgres', PASSWORD: 'a', MEMBERS_PASSWORD: 'b' };
  const volume = volumeFor(t, postgresRules, {}, variables);
  let pod = await volume.start(oneUser, undefined);
  const sql = (text: string): string => {
    const { stdout, stderr } = pod.exec('psql', 'host=::1 user=quorate-admin dbname=app', '-XqtAc', text);
    return (stdout + stderr).trim();
  };
  assert.equal(sql('CREATE TABLE t AS SELECT 1 AS n; SHOW shared_buffers'), '64MB');
  await pod.stop();

  volume.applyFsGroup();
  pod = await volume.start(otherUser, undefined, "shared_buffers = '20MB'\n");
  assert.equal(sql('INSERT INTO t VALUES (2); CHECKPOINT; SHOW shared_buffers'), '20MB');
  await pod.stop();

  // The move of one uid is interrupted, and another uid finishes it.
  volume.applyFsGroup();
  volume.run(oneUser, ['sh', '-c', 'mkdir -m 770 db.own && mv db/base db/PG_VERSION db.own']);
  pod = await volume.start(thirdUser, undefined);
  assert.equal(sql('SELECT sum(n) FROM t'), '3');
  assert.equal(statSync(join(volume.data, 'db')).uid, thirdUser);
  assert.equal(existsSync(join(volume.data, 'db.own')), false);

  const backup = `${programs}; pg_basebackup -h ::1 -U quorate-admin -D taken --format=tar --wal-method=fetch --checkpoint=fast`;
  assert.equal(pod.exec('sh', '-c', backup).status, 0);
  const target = volumeFor(t, postgresRules, {}, variables);
  const fetch = 'umask 002; mkdir backup; cat >backup/base.tar';
  target.run(oneUser, ['sh', '-c', fetch], readFileSync(join(volume.data, 'taken/base.tar')));
  target.run(otherUser, target.restore);
  await backupDriver.settle?.(target.data);
  target.applyFsGroup();
  pod = await target.start(otherUser, undefined);
  assert.equal(sql('SELECT sum(n) FROM t'), '3');
});

test('Redis keeps its data when its uid changes', { skip }, async (t) => {
  const volume = volumeFor(t, redisRules, { shards: 1 }, { POD_UID: 'uid' });
  const answers = ['sh', '-c', 'redis-cli -h ::1 ping | grep -q PONG'];
  let pod = await volume.start(oneUser, answers);
  const redis = (...words: string[]): string => pod.exec('redis-cli', '-h', '::1', ...words).stdout.trim();
  assert.equal(redis('config', 'get', 'maxmemory'), `maxmemory\n${192 * 2 ** 20}`);
  assert.deepEqual([redis('replicaof', 'no', 'one'), redis('incr', 'n')], ['OK', '1']);
  await pod.stop();

  volume.applyFsGroup();
  pod = await volume.start(otherUser, answers, 'maxmemory 10mb\n');
  assert.equal(redis('config', 'get', 'maxmemory'), `maxmemory\n${10 * 2 ** 20}`);
  assert.deepEqual([redis('replicaof', 'no', 'one'), redis('incr', 'n')], ['OK', '2']);
  assert.equal(redis('config', 'rewrite'), 'OK');
  assert.equal(pod.exec('redis-cli', 'get', 'n').stdout.trim(), '2');
});
