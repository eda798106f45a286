import assert from 'node:assert/strict';
import { test } from 'node:test';
import { labels } from '../kube/object.ts';
import { withoutSecrets, withRedactedMessages } from './quoted-secrets.ts';

const canary = 'canary-5f2d8c';
const quoted = (text: string, ...values: string[]) =>
  withoutSecrets(text, { env: values.map((value) => ({ name: 'A', value })) }, ['prod', 'database']);

test('a secret is found in a text however it is written there', () => {
  const lines = 'first line of it\nsecond "line"';
  const texts = [
    `refused: ${canary}`,
    `-p${canary}.`,
    `{"msg":"a\\n${canary}"}`,
    lines,
    JSON.stringify({ lines }),
  ];
  for (const text of [...texts, 'it ends: second "line"'])
    assert.doesNotMatch(quoted(text, canary, lines), /canary|second|first/, text);
  assert.equal(quoted(`a ${canary}-longer b`, canary, `${canary}-longer`), 'a (secret) b');
  assert.equal(quoted('it has (a.b*c)$& in it', '(a.b*c)$&'), 'it has (secret) in it');
});

test('other words and public values are not redacted', () => {
  const names = 'pod production-db-1 of my.production.svc, quota: a-production';
  assert.equal(quoted(names, 'production'), names);
  assert.equal(quoted('namespace database', 'database'), 'namespace database');
  assert.equal(quoted(`level 3, A=3 and "3", not "30"`, '3'), 'level 3, A=(secret) and "(secret)", not "30"');
  assert.equal(quoted('nothing is hidden', ''), 'nothing is hidden');
});

function lastLogLine(message: string): string | undefined {
  const env = [
    { name: 'PASSWORD', value: canary },
    { name: 'ETCD_TOKEN', valueFrom: { secretKeyRef: { name: 'login', key: 'token' } } },
    { name: '(odd', valueFrom: { secretKeyRef: { name: 'login', key: 'odd' } } },
    { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
  ];
  const { status } = withRedactedMessages({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'db-1', namespace: 'default', labels: { [labels.cluster]: 'db' } },
    spec: { containers: [{ name: 'etcd', env }] },
    status: {
      message: canary,
      containerStatuses: [{ name: 'etcd', lastState: { terminated: { message } } }],
    },
  }) as unknown as {
    status: { message: string; containerStatuses: { lastState: { terminated: { message: string } } }[] };
  };
  assert.equal(status.message, canary, 'what is not the words of a container stays');
  return status.containerStatuses[0]?.lastState.terminated.message;
}

test("a termination message leaks no variable's value, known or not", () => {
  assert.equal(lastLogLine(`wrong: ${canary}\nPOD_IP is 10.0.0.1`), 'wrong: (secret)\nPOD_IP is 10.0.0.1');
  const refused = 'started\ninvalid value "hunter2" for ETCD_TOKEN: invalid syntax';
  assert.equal(lastLogLine(refused), 'started\n(a line about ETCD_TOKEN, which is secret)');
});

test('the first line of a truncated log is dropped, because it may start inside a secret', () => {
  const words = `${canary.slice(3)} is wrong\nthe end`;
  assert.equal(lastLogLine(words), words);
  assert.equal(lastLogLine(words.padEnd(2048))?.trimEnd(), 'the end');
});

test("the values of Quorate's own variables are no secrets", () => {
  const env = [
    { name: 'PGHOST', value: '/data' },
    { name: 'PGUSER', value: 'postgres' },
    { name: 'TOKEN', value: canary },
  ];
  const annotations = { 'quorate.io/made-with': JSON.stringify({ parts: {}, ownVariables: 2 }) };
  const { status } = withRedactedMessages({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'db-1', labels: { [labels.engine]: 'db' }, annotations },
    spec: { containers: [{ name: 'db', env }] },
    status: { terminated: { message: `"/data/postgresql.conf" has ${canary}` } },
  });
  assert.deepEqual(status, { terminated: { message: '"/data/postgresql.conf" has (secret)' } });
});
