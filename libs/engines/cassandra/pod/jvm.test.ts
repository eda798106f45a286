import assert from 'node:assert/strict';
import { test } from 'node:test';
import { script } from '../../../members/scripts/load.ts';
import { runInContainer } from '../../../members/testing/in-container.ts';

const configureJvm = script('libs/engines/cassandra/pod/jvm.sh');

const limited = { 'memory.max': String(8 * 2 ** 30), 'cpu.max': '200000 100000' };
const always = '-XX:+ExitOnOutOfMemoryError -XX:-HeapDumpOnOutOfMemoryError';

const variables = (cgroup: Record<string, string>, env = {}) =>
  runInContainer(
    `${configureJvm}\nsh -c 'echo $MAX_HEAP_SIZE/$MAX_DIRECT_MEMORY_SIZE/$JVM_EXTRA_OPTS'`,
    cgroup,
    env,
  );

test('heap, direct memory and GC threads follow the limits of the container', () => {
  assert.equal(variables(limited), `4096M/2048M/${always} -XX:ParallelGCThreads=2 -XX:ConcGCThreads=2`);
  assert.equal(variables({}), `1024M//${always}`);
});

test('what spec.pod.env sets takes precedence', () => {
  const env = { MAX_HEAP_SIZE: '3G', MAX_DIRECT_MEMORY_SIZE: '1G', JVM_EXTRA_OPTS: '-XX:ConcGCThreads=1' };
  assert.match(variables(limited, env), /^3G\/1G\/.* -XX:ConcGCThreads=1$/);
});
