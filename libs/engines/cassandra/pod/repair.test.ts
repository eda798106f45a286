import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { script } from '../../../sdk/engine.ts';

const ring = `
Datacenter: dc1
==========
Address   Rack  Status State   Load      Owns     Token
                                                  9000000000000000001
10.0.0.1  a     Up     Normal  2.1 GiB   100.00%  -9000000000000000001
10.0.0.11 b     Up     Normal  2.1 GiB   100.00%  -5
10.0.0.1  a     Up     Normal  2.1 GiB   100.00%  3
10.0.0.1  a     Up     Normal  2.1 GiB   100.00%  7
10.0.0.11 b     Up     Normal  2.1 GiB   100.00%  9000000000000000001
`;

test('an interrupted repair resumes with its token range, and the next one starts over', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'quorate-repair-'));
  const repair = (failing = 'none', mib = 2000) => {
    const text = `nodetool() { echo '${ring}'; }; du() { echo ${mib}; }; tell() { echo "$*"; [ "$6" != ${failing} ]; }
      POD_IP=10.0.0.1\n${script('libs/engines/cassandra/pod/repair.sh')}\nrepair_ranges repair -full -pr`;
    return spawnSync('bash', ['-c', text], { cwd: folder.path, encoding: 'utf8' }).stdout.trim().split('\n');
  };
  const all = [
    'repair -full -st -5 -et 3',
    'repair -full -st 3 -et 7',
    'repair -full -pr -st 9000000000000000001 -et -9000000000000000001',
  ];
  assert.deepEqual(repair('7'), all.slice(0, 2));
  assert.deepEqual(repair(), all.slice(1));
  assert.deepEqual(repair(), all);
  assert.deepEqual(repair('none', 10), ['repair -full -pr']);
});
