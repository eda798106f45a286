import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { script } from '../../../members/scripts/load.ts';

test('a node whose nodes.conf was emptied by a power loss starts with the last one', (t) => {
  const data = mkdtempSync(join(tmpdir(), 'quorate-redis-'));
  t.after(() => rmSync(data, { recursive: true, maxRetries: 3 }));
  // As Kubernetes expands it.
  const text = script('libs/engines/redis/pod/start.sh').replaceAll('/data', data).replaceAll('$$', '$');
  function start(server: string): string {
    writeFileSync(join(data, 'redis-server'), `#!/bin/sh\ncd ${data}\n${server}`, { mode: 0o755 });
    return execFileSync('sh', ['-c', text], {
      env: { PATH: `${data}:${process.env['PATH']}` },
      encoding: 'utf8',
      timeout: 60_000,
    });
  }
  const reach = (epoch: number) =>
    `echo vars currentEpoch ${epoch} >nodes.conf; until cmp -s nodes.conf nodes.saved; do sleep 0.1; done`;
  start(`${reach(6)}; ${reach(7)}; : >nodes.conf`);
  assert.equal(start('cat nodes.conf'), 'vars currentEpoch 7\n');
});
