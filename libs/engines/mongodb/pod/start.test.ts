import assert from 'node:assert/strict';
import { test } from 'node:test';
import { script } from '../../../members/scripts/load.ts';
import { runInContainer } from '../../../members/testing/in-container.ts';

const fitNode = script('libs/engines/mongodb/pod/fit-node.sh');

test('the soft limit of open files is raised to the hard one', () => {
  const script = `ulimit -S -n 1024; ulimit -H -n 4096\n${fitNode}\nsh -c 'ulimit -S -n'`;
  assert.equal(runInContainer(script, {}), '4096');
});

test("tcmalloc's per-CPU caches are turned off on Linux 6.19 and later, and only there", () => {
  const tunablesOn = (kernel: string, env: object = { GLIBC_TUNABLES: 'a=1:glibc.pthread.rseq=0' }) =>
    runInContainer(`uname() { echo ${kernel}; }\n${fitNode}\nprintenv GLIBC_TUNABLES || echo unset`, {}, env);
  for (const kernel of ['6.19.0-1-generic', '7.0.14'])
    assert.equal(tunablesOn(kernel), 'a=1:glibc.pthread.rseq=1');
  for (const kernel of ['5.15.0', '6.8.0-45-generic', '6.18.9'])
    assert.equal(tunablesOn(kernel), 'a=1:glibc.pthread.rseq=0');
  assert.equal(tunablesOn('7.0.14', {}), 'unset');
});
