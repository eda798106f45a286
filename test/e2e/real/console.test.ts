import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ClustersLine, Editable, Planned } from '../../../services/console/model/answers.ts';
import { until } from '../../support/wait.ts';
import { realBenchOf } from '../bench/bench.ts';
import { helmOf, releaseName } from '../bench/helm.ts';
import { canary } from '../canary.ts';
import { createCluster } from '../cluster.ts';
import { openStage } from '../stage.ts';

/** The chart's console, with real RBAC. test/console tests the page. */

const seen = await openStage();
const { stage } = seen;
const here = ['--namespace', realBenchOf(stage).operatorNamespace];
const helm = helmOf(stage.bench);

const turnConsole = (isOn: boolean) =>
  helm(
    ...[
      'upgrade',
      releaseName,
      'deploy/helm/quorate',
      '--reuse-values',
      ...here,
      '--wait',
      '--timeout',
      '3m',
    ],
    ...['--set', `console.enabled=${isOn},console.allowApply=${isOn}`],
  );

const rule = (group: string, resources: string[], verbs: string[]) => ({
  apiGroups: [group],
  resources,
  verbs,
});

/** Creates a service account with these rules in the test's namespace, and returns a token. */
async function tokenWith(name: string, rules: object[]): Promise<string> {
  const { namespace } = stage;
  const [apiGroup, metadata] = ['rbac.authorization.k8s.io', { name }];
  const items = [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    { apiVersion: `${apiGroup}/v1`, kind: 'Role', metadata, rules },
    {
      apiVersion: `${apiGroup}/v1`,
      kind: 'RoleBinding',
      metadata,
      roleRef: { apiGroup, kind: 'Role', name },
      subjects: [{ kind: 'ServiceAccount', name, namespace }],
    },
  ];
  await stage.apply({ apiVersion: 'v1', kind: 'List', items });
  return (await stage.kubectl('create', 'token', name)).trim();
}

/** Retries until success; reports the error on timeout. */
async function untilDone<Result extends object>(what: string, work: () => Promise<Result>): Promise<Result> {
  let cause: unknown;
  const attempt = () =>
    work().catch((error: unknown) => {
      cause = error;
      return undefined;
    });
  return until(what, attempt).catch(() => {
    throw new Error(`did not happen: ${what}`, { cause });
  });
}

test('each user is shown the clusters that Kubernetes lets them list, and applies with their own token', async (t) => {
  t.after(() => turnConsole(false));
  const reading = ['get', 'list'];
  const [cluster, owner, guest] = await Promise.all([
    createCluster(seen, t, 'orders', { size: 1 }),
    tokenWith('owner', [
      rule('etcd.database.coreos.com', ['etcdclusters'], [...reading, 'patch']),
      rule('', ['pods', 'persistentvolumeclaims', 'services'], reading),
      rule('policy', ['poddisruptionbudgets'], reading),
      rule('', ['secrets'], ['get']),
    ]),
    tokenWith('guest', [rule('quorate.io', ['redises'], reading), rule('', ['pods'], ['list'])]),
    // It needs no members to be listed.
    stage.apply({
      apiVersion: 'quorate.io/v1alpha1',
      kind: 'Redis',
      metadata: { name: 'carts' },
      spec: { paused: true },
    }),
    turnConsole(true),
  ]);
  await cluster.finish();
  const host = await stage.kubectl(
    'get',
    'service',
    'quorate-console',
    ...here,
    '-o',
    'jsonpath={.spec.clusterIP}',
  );
  const [orders, carts] = [`etcd/${stage.namespace}/orders`, `redis/${stage.namespace}/carts`];

  const ask = (token: string, name: string, body: object = {}) =>
    fetch(`http://${host}/api/${name}`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}` },
      body: JSON.stringify(body),
      signal: AbortSignal.timeout(20_000),
    });
  /** The whole response, or the first line of a stream. */
  async function answer<Value>(token: string, name: string, body?: object): Promise<Value> {
    const response = await ask(token, name, body);
    let text = '';
    for await (const part of response.body?.pipeThrough(new TextDecoderStream()) ?? []) {
      text += part;
      if (text.includes('\n')) break;
    }
    assert.equal(response.status, 200, text);
    assert.ok(!text.includes(canary));
    return JSON.parse(text.split('\n')[0] ?? '');
  }
  // The Service gets its endpoint shortly after the pod is ready, and the console listens before it has listed the
  // clusters.
  const untilShown = (token: string, key: string) =>
    untilDone(`${key} alone is shown`, async () => {
      const { changed, troubles } = await answer<ClustersLine>(token, 'clusters');
      assert.deepEqual({ keys: changed.map((each) => each.key), troubles }, { keys: [key], troubles: [] });
      return changed[0] ?? assert.fail();
    });
  const [{ kube }] = await Promise.all([untilShown(owner, orders), untilShown(guest, carts)]);

  const statusOf = async (token: string, name: string, key: string) => {
    const response = await ask(token, name, { kube, key });
    await response.body?.cancel();
    return response.status;
  };
  assert.equal(await statusOf('forged', 'clusters', ''), 401);
  for (const name of ['records', 'resource', 'plan', 'apply'])
    assert.equal(await statusOf(guest, name, orders), 403, name);
  assert.equal(await statusOf(guest, 'resource', carts), 200);
  assert.equal(await statusOf(guest, 'apply', carts), 403);

  // The console's own account may neither get nor patch a cluster.
  const { text, readOnly } = await answer<Editable>(owner, 'resource', { kube, key: orders });
  assert.equal(readOnly, undefined);
  const edit = { kube, key: orders, text: text.replace(/^ {2}size: 1$/m, '  size: 3') };
  assert.notEqual(edit.text, text);
  // A reconcile between the two calls may change the plan, and then nothing is written.
  await untilDone('the edit is applied', async () => {
    const { foreseen, digest } = await answer<Planned>(owner, 'plan', edit);
    assert.ok(
      foreseen.forecast.steps.some(({ step }) => step === 'addMember'),
      foreseen.forecast.message,
    );
    return answer<object>(owner, 'apply', { ...edit, digest });
  });
  const written = 'jsonpath={.spec.size} {.spec.pod.etcdEnv[0].value}';
  assert.equal(await stage.kubectl('get', 'etcdcluster', 'orders', '-o', written), `3 ${canary}`);
});
