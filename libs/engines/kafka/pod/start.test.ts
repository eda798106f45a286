import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { script } from '../../../members/scripts/load.ts';
import { runInContainer } from '../../../members/testing/in-container.ts';

const jvmOptions = script('libs/engines/kafka/pod/jvm.sh');

const optionsWith = (env: object, cgroup = {}) => runInContainer(`${jvmOptions}\necho $options`, cgroup, env);

test('the JVM gets G1, and half of the memory limit up to 5 GiB', () => {
  assert.equal(optionsWith({}), '-Xmx1024M -XX:+UseG1GC');
  assert.equal(optionsWith({}, { 'memory.max': String(2 ** 30) }), '-Xmx512M -XX:+UseG1GC');
  assert.equal(optionsWith({}, { 'memory.max': String(2 ** 35) }), '-Xmx5120M -XX:+UseG1GC');
});

test('the launcher is compiled from its present source', () => {
  const source = readFileSync(new URL('Launcher.java', import.meta.url));
  const sha256 = createHash('sha256').update(source).digest('hex');
  assert.ok(script('libs/engines/kafka/pod/start.sh').includes(sha256), 'run compile-launcher.sh');
});

test('heap and GC options in spec.pod.env are not overridden', () => {
  assert.equal(optionsWith({ KAFKA_HEAP_OPTS: '-Xms4G' }), '-XX:+UseG1GC -Xms4G');
  assert.equal(optionsWith({ JAVA_TOOL_OPTIONS: '-XX:MaxRAMPercentage=50 -XX:+UseSerialGC' }), '');
});
