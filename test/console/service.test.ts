import assert from 'node:assert/strict';
import { once } from 'node:events';
import { chmod, readFile, writeFile } from 'node:fs/promises';
import { type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import type { Page } from 'playwright-core';
import { readRecording } from '../../libs/inspect/records/file.ts';
import type { Permission } from '../../libs/kube/client.ts';
import type { KubeObject } from '../../libs/kube/object.ts';
import { render, variablesOf, workloadsOf } from '../support/chart.ts';
import { reply, startScriptedApi, testToken } from '../support/kube-api.ts';
import { podReplaced, publishRecords } from '../support/recorded.ts';
import { startNats } from '../support/servers.ts';
import { startService } from '../support/service-process.ts';
import { until } from '../support/wait.ts';
import { button, costMs, limitMs, openBrowser, picture, untilTexts } from './browser.ts';
import { folder, startUi } from './command.ts';

/**
 * Authorization. The sandbox has a single all-powerful user, so two scripted APIs stand in for Kubernetes. Their
 * objects are copied from a real run.
 */

const { entries } = await readRecording(
  join(import.meta.dirname, '../../libs/inspect/timeline/testing/pod-replaced.quorate'),
);
const recorded = entries.flatMap((entry) =>
  'event' in entry ? [entry.event.event['data'] as KubeObject] : [],
);
const lastOf = (kind: string, name: string) =>
  recorded.findLast((each) => each.kind === kind && each.metadata.name === name);
const sample = JSON.stringify([
  lastOf('EtcdCluster', 'db'),
  ...[1, 3, 4].map((number) => lastOf('Pod', `db-${number}`)),
]);

function clusterOf(namespace: string, name: string, isServing = true): KubeObject[] {
  const text = sample
    .replaceAll(/"db(?=["-])/g, `"${name}`)
    .replaceAll('"namespace":"default"', `"namespace":"${namespace}"`);
  const objects = JSON.parse(text) as KubeObject[];
  const status = {
    phase: 'Failed',
    conditions: [{ type: 'Available', status: 'False', message: 'no quorum' }],
  };
  return objects.map((object, index) => (index === 0 && !isServing ? { ...object, status } : object));
}

const rights: Record<string, (right: Permission) => boolean> = {
  [testToken]: () => true,
  admin: () => true,
  shopkeeper: ({ verb, namespace }) => namespace === 'shop' && verb !== 'patch',
  stranger: () => false,
};

async function startApi(objects: KubeObject[]) {
  const asked: { token: string; verb: string; group: string; resource: string }[] = [];
  const api = await startScriptedApi(({ url, method, headers, body }, response) => {
    const token = headers.authorization?.replace('Bearer ', '') ?? '';
    const may = rights[token];
    if (!may) return reply(response, 401, { kind: 'Status', reason: 'Unauthorized' });
    const { pathname, searchParams } = new URL(url, 'https://api');
    if (pathname.endsWith('/selfsubjectaccessreviews'))
      return reply(response, 201, { status: { allowed: may(JSON.parse(body).spec.resourceAttributes) } });
    const [, group = '', resource, name] =
      /^\/(?:api|apis\/([^/]+))\/[^/]+(?:\/namespaces\/[^/]+)?\/([^/]+)(?:\/([^/]+))?$/.exec(pathname) ?? [];
    if (resource === undefined) return reply(response, 200, { versions: [] });
    const verb = method !== 'GET' ? 'write' : searchParams.has('watch') ? 'watch' : name ? 'get' : 'list';
    asked.push({ token, verb, group, resource });
    if (verb === 'watch') return void response.writeHead(200).flushHeaders();
    const items = objects.filter(({ kind }) => `${kind.toLowerCase()}s` === resource);
    reply(
      response,
      200,
      name
        ? items.find(({ metadata }) => metadata.name === name)
        : { metadata: { resourceVersion: '1' }, items },
    );
  });
  after(() => api.stop());
  return { ...api, asked };
}

const far = await startApi(
  Array.from({ length: 998 }, (_, number) =>
    clusterOf(`team-${number % 40}`, `db${number}`, number !== 777),
  ).flat(),
);
const registration = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'far', labels: { 'quorate.io/kube': 'far' } },
  data: { kubeconfig: await readFile(far.kubeconfigPath, 'base64') },
};
const home = await startApi([...clusterOf('shop', 'carts'), ...clusterOf('bank', 'accounts'), registration]);
const values = {
  console: { enabled: true, allowApply: true, fromNamespaces: ['ingress'] },
  kubes: { enabled: true },
};
const [open, nats, chart] = await Promise.all([openBrowser(), startNats(), render(values)]);
after(() => nats.stop());
const settings = { KUBECONFIG: home.kubeconfigPath, NATS_URL: nats.url };

// With the command and the settings that the chart gives it.
const [container] =
  workloadsOf(chart).find(({ metadata }) => metadata.name === 'quorate-console')?.spec.template.spec
    .containers ?? [];
const service = startService(
  { after } as TestContext,
  [process.execPath, container?.command.at(-1)?.replace('/app/', '') ?? ''],
  {
    ...variablesOf(container?.env),
    ...settings,
    QUORATE_CONSOLE_PORT: '0',
  },
);
const port = await until(
  'it listens',
  () => service.log().find(({ msg }) => msg === 'the console listens')?.['port'],
  limitMs,
);
const address = `http://127.0.0.1:${port}/`;

async function signIn(page: Page, token: string): Promise<void> {
  await page.getByLabel('Token', { exact: true }).fill(token);
  await Promise.all([page.waitForEvent('load'), page.keyboard.press('Enter')]);
}

async function statusOf(
  url: string,
  headers: Record<string, string>,
  body: object = {},
): Promise<number | undefined> {
  const asking = request(url, { method: 'POST', headers }).end(JSON.stringify(body));
  const [response] = (await once(asking, 'response')) as [IncomingMessage];
  response.destroy();
  return response.statusCode;
}

test('1,000 clusters of two kubes: the unavailable one is first, and any can be found by keyboard', async (t) => {
  const page = await open(t, address);
  await signIn(page, 'admin');
  await page.getByRole('heading', { name: '1,000 clusters' }).waitFor();
  const rows = page.locator('.clusters a');
  assert.match(await rows.first().innerText(), /^db777\s.*team-17 · far\s+Unavailable/);
  assert.equal(await rows.count(), 50);
  await picture(page, 'thousand');
  const showMs = await costMs(page, async () => {
    await page.reload();
    await page.getByRole('heading', { name: '1,000 clusters' }).waitFor();
  });
  // It listens for keys a moment after it is drawn.
  await until('the field has the focus', async () => {
    await page.keyboard.press('/');
    return page.evaluate('document.activeElement.type === "search"');
  });
  const findMs = await costMs(page, async () => {
    await page.keyboard.type('local bank');
    await untilTexts(page.locator('.which b'), ['accounts']);
  });
  const metrics = (await service.get('/metrics'))?.text ?? '';
  const serverMs = Math.round(Number(/^process_cpu_seconds_total\S* (\S+)/m.exec(metrics)?.[1]) * 1000);
  t.diagnostic(`shown in ${showMs} ms, found in ${findMs} ms; the server took ${serverMs} ms since it began`);
  assert.ok(showMs < 5000 && findMs < 5000 && serverMs < 20_000);
  await rows.press('Enter');
  await button(page, /^accounts-4: ready/).waitFor();
});

test("the fleet's incidents are those of the clusters that the user may see, for as long as RBAC allows", async (t) => {
  await publishRecords(nats.url, [
    ...podReplaced('shop', 'carts', Date.now() - 120_000),
    ...podReplaced('bank', 'accounts', Date.now() - 60_000),
  ]);
  rights['auditor'] = ({ namespace }) => namespace === 'shop' || namespace === 'bank';
  const page = await open(t, `${address}#/incidents`);
  await signIn(page, 'auditor');
  await untilTexts(page.locator('.headline b'), ['accounts', 'carts']);
  rights['auditor'] = ({ namespace }) => namespace === 'shop';
  await untilTexts(page.locator('.headline b'), ['carts']);
  await page.getByRole('link', { name: /pod carts-2 was deleted/ }).click();
  await page.getByRole('article').getByText('Pod carts-2 was deleted, and not by Quorate.').waitFor();
  assert.equal(await statusOf(`${address}api/incidents`, { authorization: 'Bearer forged' }), 401);
});

test('each user sees what RBAC allows, and loses access when a permission is revoked', async (t) => {
  const page = await open(t, address);
  await page.getByRole('heading', { name: 'Sign in' }).waitFor();
  await picture(page, 'sign-in');
  await signIn(page, 'forged');
  await page.getByText('Kubernetes rejects the token').waitFor();
  await signIn(page, 'shopkeeper');
  await page.getByRole('heading', { name: '1 cluster' }).waitFor();
  await untilTexts(page.locator('.which b'), ['carts']);

  const ask = (token: string, name: string, kube: string, key: string) =>
    statusOf(`${address}api/${name}`, { authorization: `Bearer ${token}` }, { kube, key });
  const asked = home.asked.length;
  assert.equal(await ask('shopkeeper', 'resource', 'local', 'etcd/shop/carts'), 200);
  assert.deepEqual(
    home.asked
      .slice(asked)
      .filter(({ verb }) => verb === 'get')
      .map(({ token }) => token),
    ['shopkeeper'],
  );
  for (const name of ['plan', 'apply'])
    assert.equal(await ask('shopkeeper', name, 'local', 'etcd/shop/carts'), 403);
  for (const name of ['records', 'resource', 'plan', 'apply']) {
    assert.equal(await ask('stranger', name, 'local', 'etcd/shop/carts'), 403);
    assert.equal(await ask('shopkeeper', name, 'local', 'etcd/bank/accounts'), 403);
    assert.equal(await ask('shopkeeper', name, 'far', 'etcd/shop/db1'), 403);
  }
  assert.equal(await ask('admin', 'resource', 'far', 'etcd/team-1/db1'), 200);
  assert.deepEqual(
    [...new Set(far.asked.map(({ token }) => token))],
    [testToken],
    'no other kube is shown the token of a user',
  );

  rights['shopkeeper'] = () => false;
  await page.getByText('There is no cluster that you may see.').waitFor();
  await picture(page, 'empty');
});

test('the chart grants exactly the permissions that it uses, and none while it is disabled', async () => {
  const isOwn = ({ metadata }: KubeObject) => metadata.name.includes('console');
  const rules = chart
    .filter(isOwn)
    .flatMap((role) => (role['rules'] ?? []) as Record<'apiGroups' | 'resources' | 'verbs', string[]>[]);
  const given = rules.flatMap(({ apiGroups, resources, verbs }) =>
    resources.flatMap((resource) => verbs.map((verb) => `${verb} ${apiGroups[0]}/${resource}`)),
  );
  const used = home.asked
    .filter(({ token }) => token === testToken)
    .map(({ verb, group, resource }) => `${verb} ${group}/${resource}`);
  assert.deepEqual([...new Set(used)].sort(), given.sort());
  assert.deepEqual((await render({})).filter(isOwn), []);
  assert.equal((await service.get('/readyz'))?.status, 200);
  assert.equal(await service.stop(), 0);
});

test("in the default size it is configured and allowed to reach NATS in the operator's pod", async () => {
  const objects = await render({ ...values, networkPolicies: { enabled: true } });
  const specOf = (kind: string, name: string) =>
    objects.find((each) => each.kind === kind && each.metadata.name === `quorate-${name}`)?.['spec'];
  const podOf = (name: string) =>
    workloadsOf(objects).find(({ metadata }) => metadata.name === `quorate-${name}`)?.spec.template ??
    assert.fail(name);
  const [own, operator] = [podOf('console'), podOf('operator')];
  assert.equal(
    own.spec.containers[0]?.env?.find(({ name }) => name === 'NATS_URL')?.value,
    'nats://quorate-nats:4222',
  );
  assert.partialDeepStrictEqual(operator.spec.containers, [
    { ports: [{ name: 'nats', containerPort: 4223 }] },
  ]);

  type Pods = { podSelector: { matchLabels: object } };
  type Policy = Pods &
    Record<'ingress' | 'egress', { from?: Pods[]; to?: Pods[]; ports: { port: number }[] }[]>;
  const { selector } = specOf('Service', 'nats') as { selector: object };
  const [out, into] = ['services', 'nats'].map((name) => specOf('NetworkPolicy', name)) as [Policy, Policy];
  const ofNats = (rules: Policy['egress']) => rules.find(({ ports }) => ports[0]?.port === 4223);
  assert.partialDeepStrictEqual(operator.metadata.labels, selector);
  for (const [pod, pods] of [
    [own, out],
    [operator, ofNats(out.egress)?.to?.[0]],
    [operator, into],
    [own, ofNats(into.ingress)?.from?.[0]],
  ] as const)
    assert.partialDeepStrictEqual(pod.metadata.labels, pods?.podSelector.matchLabels);
});

test('run locally, it opens a browser and accepts only its own token, host and origin', async (t) => {
  const opened = join(folder, 'opened');
  await writeFile(join(folder, 'xdg-open'), `#!/bin/sh\necho "$1" > ${opened}\n`);
  await chmod(join(folder, 'xdg-open'), 0o755);
  const ui = await startUi([], { ...settings, PATH: folder });
  t.after(() => ui.stop());
  const file = await until('the browser is given a file', () => readFile(opened, 'utf8').catch(() => ''));
  const { origin, hash, port } = new URL(ui.address);
  assert.ok((await readFile(file.trim(), 'utf8')).includes(ui.address));
  const page = await open(t, ui.address);
  await page.getByRole('heading', { name: '2 clusters' }).waitFor();
  assert.equal(page.url(), `${origin}/#/`);

  const own = { authorization: `Bearer ${hash.replace('#token=', '')}` };
  const url = `${origin}/api/clusters`;
  assert.equal(await statusOf(url, { ...own, origin }), 200);
  assert.equal(await statusOf(url, {}), 401);
  assert.equal(await statusOf(url, { authorization: 'Bearer admin' }), 401);
  assert.equal(await statusOf(url, { ...own, origin: 'https://other.example' }), 403);
  assert.equal(await statusOf(url, { ...own, host: `other.example:${port}` }), 403);
  await assert.rejects(statusOf(`http://127.0.0.2:${port}/api/clusters`, own), { code: 'ECONNREFUSED' });
});
