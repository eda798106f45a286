import assert from 'node:assert/strict';
import { test } from 'node:test';
import { failureOf } from './failure.ts';

/** What Kubernetes 1.20 answered: to 7 as the value of a variable, and to a change of a pod that runs. */
const answers = [
  [
    'Pod in version "v1" cannot be handled as a Pod: v1.EnvVar.Value: ReadString: expects " or n, but found 7',
    ', error found in #10 byte of ...|,"value":7}]}]}}|..., bigger context ...|"canary-3f9ac71e"},{"name":"B","value":7}]}]}}|...',
  ],
  [
    'Pod "good" is invalid: spec: Forbidden: pod updates may not change fields other than `spec.containers[*].image`',
    '\n  core.PodSpec{\n  \tContainers: {{Name: "etcd", Env: {{Name: "PASSWORD", Value: "canary-3f9ac71e"}}}},\n  }\n',
  ],
];

test("a rejection keeps the API server's message, without the quoted object", () => {
  for (const [words, object] of answers) {
    const body = { kind: 'Status', status: 'Failure', message: `${words}${object}`, reason: 'Invalid' };
    const failure = failureOf({ status: 422, body, request: 'PATCH /api/v1/namespaces/default/pods/good' });
    assert.equal(failure.fields['message'], words);
    assert.ok(failure.message.endsWith(`${words} (422)`), failure.message);
  }
});
