import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { type TestContext, test } from 'node:test';
import { reconciled } from '../../libs/engines/testing/reconciled.ts';
import type { Simulated } from '../../libs/engines/testing/simulated.ts';
import { configAnnotation } from '../../libs/members/provision/pod.ts';
import { script } from '../../libs/members/scripts/load.ts';
import { mountsOf, prepareVolumes } from '../../libs/sandbox/node/volumes.ts';

/** What `kubectl exec` runs in a member with TLS. The clients are stand-ins that print their arguments. */

interface Container {
  name: string;
  env: { name: string; value?: string }[];
  volumeMounts?: { name: string; mountPath: string }[];
}

async function memberOf(t: TestContext, name: Simulated, spec: object) {
  const root = mkdtempSync(join(tmpdir(), 'quorate-exec-'));
  t.after(() => rmSync(root, { recursive: true }));
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text.replaceAll('/opt/kafka', `${root}$&`), { mode: 0o755 });
  };
  const pod = (await reconciled(name, spec)).pods()[0] ?? assert.fail();
  const { containers, volumes } = pod['spec'] as { containers: Container[]; volumes: { name: string }[] };
  const [member = assert.fail(), ...others] = containers;
  const isWrapper = (each: { name: string }): boolean => each.name === 'client-wrapper';
  assert.ok(!others.some(({ volumeMounts = [] }) => volumeMounts.some(isWrapper)));
  const folders = prepareVolumes(
    { ...pod, spec: { volumes: volumes.filter(isWrapper) } },
    join(root, 'volumes'),
    assert.fail,
    assert.fail,
  );
  const volumeMounts = member.volumeMounts?.filter(isWrapper) ?? [];
  for (const { source, target } of mountsOf({ name, image: name, volumeMounts }, folders)) {
    assert.match(execFileSync('stat', ['-c', '%A', source], { encoding: 'utf8' }), /x\n$/);
    write(target, readFileSync(source, 'utf8'));
  }
  for (const program of ['redis-cli', 'mongosh', 'java'])
    write(`/usr/bin/${program}`, '#!/bin/sh\necho "$@"');
  const variable = (wanted: string): string | undefined =>
    member.env.find((each) => each.name === wanted)?.value;
  const env = {
    PATH: `${root}/usr/local/sbin:${root}/usr/bin:${process.env['PATH']}`,
    JAVA_HOME: `${root}${variable('JAVA_HOME') ?? '/usr'}`,
  };
  const exec = (command: string): string =>
    execFileSync('sh', ['-c', command], { env, cwd: root, encoding: 'utf8' }).trim();
  return { pod, write, exec, variable };
}

test('redis-cli uses TLS where no plaintext port is open, unless the command chooses otherwise', async (t) => {
  const { exec } = await memberOf(t, 'redis', { tls: {}, password: {}, monitoring: {} });
  const tls = '-p 6380 --tls --cacert /etc/redis-tls/ca.crt';
  assert.equal(exec('redis-cli -c -h example-1 set a "b -p c"'), `${tls} -c -h example-1 set a b -p c`);
  assert.equal(exec('redis-cli -p 6380 ping'), `${tls} -p 6380 ping`);
  for (const words of ['-h other -p 6379 ping', '-u redis://other ping', `${tls} ping`])
    assert.equal(exec(`redis-cli ${words}`), words);
  for (const spec of [{}, { tls: { allowPlaintext: true } }])
    assert.equal((await memberOf(t, 'redis', spec)).exec('redis-cli ping'), 'ping');
});

test('mongosh uses TLS, unless the command has a connection string', async (t) => {
  const { exec } = await memberOf(t, 'mongodb', { tls: {} });
  assert.equal(exec('mongosh -u a'), '--tls --tlsCAFile /etc/mongodb-tls/ca.crt -u a');
  assert.equal(exec('mongosh mongodb://other'), 'mongodb://other');
  assert.equal((await memberOf(t, 'mongodb', {})).exec('mongosh -u a'), '-u a');
});

test("Kafka's tools reach their own cluster with the member's certificate, and others as they are told", async (t) => {
  const { exec, write } = await memberOf(t, 'kafka', { tls: {}, users: [] });
  const tool = (words: string): string => exec(`"$JAVA_HOME/bin/java" ${words}`);
  const secured = (flag: string): string =>
    `--bootstrap-server example-1.example.default.svc:9094 ${flag} /data/client.properties`;
  assert.equal(
    tool('a.MetadataQuorumCommand --bootstrap-server=localhost:9092 describe'),
    `a.MetadataQuorumCommand ${secured('--command-config')} describe`,
  );
  const producer = 'a.ConsoleProducer --bootstrap-server example-client:9092 --topic t';
  assert.equal(tool(producer), `a.ConsoleProducer ${secured('--command-config')} --topic t`);
  write('/opt/kafka/libs/kafka-clients-3.9.2.jar', '');
  assert.equal(tool(producer), `a.ConsoleProducer ${secured('--producer.config')} --topic t`);
  for (const words of [
    'a.TopicCommand --bootstrap-server other-client:9092',
    'a.TopicCommand --bootstrap-server example-client.other.svc:9092',
    'a.TopicCommand --bootstrap-server example-client:9096',
    `${producer} --producer.config own.properties`,
  ])
    assert.equal(tool(words), words);
});

test('cqlsh finds TLS in its cqlshrc where clients must use it', async (t) => {
  async function cqlshrcWith(tls: object): Promise<string> {
    const { pod, write, exec, variable } = await memberOf(t, 'cassandra', { tls });
    write('/data/conf/cassandra.yaml', pod.metadata.annotations?.[configAnnotation] ?? '');
    const written = `(cd data\n${script('libs/engines/cassandra/pod/cqlshrc.sh')}\n)`;
    return exec(`${written}; cat .${variable('HOME')}/.cassandra/cqlshrc 2>/dev/null || true`);
  }
  assert.match(await cqlshrcWith({}), /^ssl = true\n\[ssl\]\ncertfile = \/etc\/cassandra-tls\/ca\.crt$/m);
  assert.equal(await cqlshrcWith({ allowPlaintext: true }), '');
});
