import assert from 'node:assert/strict';
import { test } from 'node:test';
import { parseAllDocuments } from 'yaml';
import { withKeepPolicy } from './helm.ts';

const named = (kind: string) => ({ apiVersion: 'v1', kind, metadata: { name: 'db' } });

test('only the named objects of a release are marked, however their chart has written them', () => {
  const others = `---\n# Source: a.yaml\nkind:   ConfigMap\nmetadata: {name: db}\ndata:\n  a: |\n    ---\n    b\n`;
  const manifest = [
    '---\n# Source: b.yaml\nkind: Service\nmetadata:\n  name: db\n  annotations:\n  labels: { a: "1", a: "1" }\n',
    others,
    '---\nkind: Secret\nmetadata:\n  name: "db"\n  annotations: { own: "yes" }\nstringData: { pin: "0123" }\n',
    '---\nkind: Secret\nmetadata:\n  name: other\n',
  ].join('');
  const marked = withKeepPolicy(manifest, ['Service', 'Secret'].map(named));
  const documents = parseAllDocuments(marked, { uniqueKeys: false }).map((each) => each.toJS());
  const keep = { 'helm.sh/resource-policy': 'keep' };
  assert.deepEqual(
    documents.map(({ metadata }) => metadata.annotations),
    [keep, undefined, { own: 'yes', ...keep }, undefined],
  );
  assert.ok(marked.includes(others) && marked.includes('pin: "0123"'));
  assert.equal(withKeepPolicy(marked, ['Service', 'Secret'].map(named)), marked);
});
