import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nameFindings } from './names.ts';
import { readShipped } from './sources.ts';

const findings = (path: string, text: string) => nameFindings([{ path, text }]);

test('finds a database named outside its folder, also in strings, comments and imports', () => {
  const naming = [
    `const folders = ['ssl', 'mysql'];`,
    '/** As PostgreSQL does. */',
    `import { client } from '../engines/kafka/client.ts';`,
  ];
  for (const text of naming) {
    assert.equal(findings('libs/members/some.ts', `\n${text}`).length, 1, text);
    assert.match(findings('services/cli/some.ts', `\n${text}`).join(), /^services\/cli\/some\.ts:2: /);
    for (const path of ['libs/engines/kafka/some.ts', 'libs/members/some.test.ts', 'test/some.ts'])
      assert.deepEqual(findings(path, text), []);
  }
});

test("Quorate's own servers may be named by the code that uses them, but not by shared code", () => {
  for (const text of ['/** NATS is away. */', 'const what = `Redis is away`;']) {
    assert.deepEqual(findings('services/worker/some.ts', text), []);
    assert.equal(findings('libs/members/some.ts', text).length, 1, text);
  }
});

test('Redis, NATS and App are found anywhere as engines', () => {
  const naming = [
    `z.string().describe('Its kind, e.g. "Redis".')`,
    `const cluster = { kind: 'Nats', name };`,
    '// Of an App, the tag of its image.',
    `import { plan } from '../../libs/engines/redis/runbook.ts';`,
  ];
  for (const text of naming) assert.equal(findings('services/cli/some.ts', text).length, 1, text);
});

test('the chart is checked too, except what is generated from the engine list', () => {
  const naming = readShipped().map(({ path }) => ({ path, text: 'kubectl get etcd' }));
  const found = nameFindings(naming).join('\n');
  for (const file of [/NOTES\.txt/, /values\.yaml/, /_pod\.tpl/, /Dockerfile/]) assert.match(found, file);
  assert.doesNotMatch(found, /crds\/|_engines\.tpl|examples\//);
});
