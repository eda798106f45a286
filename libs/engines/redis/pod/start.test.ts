import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { script } from '../../../members/scripts/load.ts';

/** Returns what runs the script on one volume, with a shell script as its server. */
function member(t: TestContext) {
  const data = mkdtempSync(join(tmpdir(), 'quorate-redis-'));
  t.after(() => rmSync(data, { recursive: true, maxRetries: 3 }));
  // As Kubernetes expands it.
  const text = script('libs/engines/redis/pod/start.sh').replaceAll('/data', data).replaceAll('$$', '$');
  const client = `#!/bin/sh\ncd ${data}\ncase "$*" in *role) cat role ;; *) echo "$*" >>commands; echo OK ;; esac`;
  writeFileSync(join(data, 'redis-cli'), client, { mode: 0o755 });
  return (server: string, variables = {}): string => {
    writeFileSync(join(data, 'redis-server'), `#!/bin/sh\ncd ${data}\n${server}`, { mode: 0o755 });
    return execFileSync('sh', ['-c', text], {
      env: { PATH: `${data}:${process.env['PATH']}`, ...variables },
      encoding: 'utf8',
      timeout: 60_000,
    });
  };
}

test('a node whose nodes.conf was emptied by a power loss starts with the last one', (t) => {
  const start = member(t);
  const reach = (epoch: number) =>
    `echo vars currentEpoch ${epoch} >nodes.conf; until cmp -s nodes.conf nodes.saved; do sleep 0.1; done`;
  start(`${reach(6)}; ${reach(7)}; : >nodes.conf`);
  assert.equal(start('cat nodes.conf'), 'vars currentEpoch 7\n');
});

test('only a primary with replicas that restarts within its pod refuses stale reads', (t) => {
  const start = member(t);
  const refuses = (rewritten: string, POD_UID = 'a') =>
    start(`[ "$1" = --version ] || { cat redis.conf; echo '${rewritten}' >>redis.conf; }`, {
      PRIMARY: 'db-primary',
      POD_UID,
    }).includes('replica-serve-stale-data no');
  const withReplicas = 'min-replicas-to-write 1';
  assert.equal(refuses(''), false);
  assert.equal(refuses(withReplicas), false, 'it had no replica');
  assert.equal(refuses(''), true);
  assert.equal(refuses('replicaof 10.0.0.2 6379'), true, 'it restarts once more');
  assert.equal(refuses(withReplicas), false, 'it was a replica');
  assert.equal(refuses('', 'b'), false, 'a new pod is in no Service');
});

test('it serves reads by default again once it is in sync, and a setting of the user is left alone', (t) => {
  const start = member(t);
  const run = (server: string, SETTINGS = '') =>
    start(`[ "$1" = --version ] || { ${server}; }`, { PRIMARY: 'db-primary', POD_UID: 'a', SETTINGS });
  run('echo min-replicas-to-write 1 >>redis.conf');
  assert.match(
    run('echo connected >role; until [ -s commands ]; do sleep 0.1; done; cat commands'),
    /config set replica-serve-stale-data yes/,
  );
  assert.doesNotMatch(run('cat redis.conf', 'slave-serve-stale-data yes\n'), /serve-stale-data no/);
});

test('users are kept, and another version has their rules applied again', (t) => {
  const start = member(t);
  const users = ['user shop on +@read -ts.queryindex -scan', 'user shop:0123456789ab off'];
  const usersWith = (version: string, added: string[] = []): string[] => {
    const rewrite = added.map((line) => `echo '${line}' >>redis.conf`).join('; ');
    const server = `[ "$1" = --version ] && echo ${version} && exit\ncat redis.conf\n${rewrite}`;
    return start(server, { PRIMARY: 'db-primary' }).match(/^user shop.*/gm) ?? [];
  };
  usersWith('Redis v=8.2.9', users);
  assert.deepEqual(usersWith('Redis v=8.2.9'), users);
  assert.deepEqual(usersWith('Valkey v=9.1.0'), ['user shop on +@read -scan', 'user shop:000000000000 off']);
});
