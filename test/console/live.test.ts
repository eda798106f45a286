import assert from 'node:assert/strict';
import { once } from 'node:events';
import { chmod, readFile, writeFile } from 'node:fs/promises';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { after, type TestContext, test } from 'node:test';
import { isDeepStrictEqual } from 'node:util';
import { Redis } from 'ioredis';
import type { Page } from 'playwright-core';
import { openRelay } from '../../libs/bus/relay.ts';
import { servers as etcd } from '../../libs/engines/etcd/local-programs.ts';
import { servers as redis } from '../../libs/engines/redis/local-programs.ts';
import type { EditForecast } from '../../libs/inspect/forecast/forecast.ts';
import { startStack } from '../../services/cli/processes/stack.ts';
import { findPrograms } from '../../services/cli/toolchain/find.ts';
import { installedImages, installedVersion } from '../../services/cli/toolchain/images.ts';
import { programsNeeded } from '../../services/cli/toolchain/programs.ts';
import { createKubectl } from '../e2e/bench/kubectl.ts';
import { canary, canaryEnvironment } from '../e2e/canary.ts';
import { etcdCluster, untilServed } from '../e2e/stage.ts';
import { until } from '../support/wait.ts';
import {
  button,
  drop,
  limitMs,
  membersIn,
  openBrowser,
  type Poll,
  part,
  picture,
  tabTo,
  untilTexts,
} from './browser.ts';
import { folder, quorate, startUi } from './command.ts';

/** The console on a sandbox with real databases. The tests run in order and share the cluster `orders`. */

const { paths: programs } = await findPrograms(programsNeeded({ kube: false, nats: false, redis: false }));
const idler = join(folder, 'idler.mjs');
await writeFile(
  idler,
  /^```js\n(.*?)^```$/ms.exec(await readFile('docs/development/outside-engines.md', 'utf8'))?.[1] ?? '',
);
const { KUBECONFIG, NATS_URL, REDIS_URL, ...inherited } = process.env;
const environment = { ...inherited, QUORATE_ENGINES: idler };
const images = await installedImages([etcd, redis]);
const stack = await startStack({ dir: join(folder, 'run'), programs, environment, images, workers: 1 });
const settings = { KUBECONFIG: stack.kubeconfigPath, NATS_URL: stack.natsUrl, QUORATE_ENGINES: idler };
const kubectl = createKubectl(programs.kubectl ?? '', stack.kubeconfigPath);
const [open, ui, version, redisVersion] = await Promise.all([
  ...([openBrowser(), startUi(['--no-open', '--allow-apply'], settings)] as const),
  ...([installedVersion(etcd), installedVersion(redis), untilServed({ kubectl })] as const),
]);

/** A proxy between browser and console. It keeps all responses, to search them for the secret. */
const way = { received: '', sockets: new Set<Socket>(), isCut: false };
const relay = createServer((near) => {
  if (way.isCut) return void near.destroy();
  const far = connect(Number(new URL(ui.address).port), '127.0.0.1');
  far.on('data', (chunk) => {
    way.received += chunk;
  });
  way.sockets.add(near);
  for (const [from, to] of [
    [near, far],
    [far, near],
  ] as const)
    from
      .on('error', () => to.destroy())
      .on('close', () => to.destroy())
      .pipe(to);
}).listen(0, '127.0.0.1');
await once(relay, 'listening');
const address = Object.assign(new URL(ui.address), { port: (relay.address() as AddressInfo).port }).href;
after(async () => {
  relay.close();
  await ui.stop();
  await stack.stop();
});

const pvc = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const own = (kind: string, name: string, spec: object) => ({
  apiVersion: 'quorate.io/v1alpha1',
  kind,
  metadata: { name },
  spec,
});
const orders = (size: number) =>
  etcdCluster('orders', { size, version, pod: { etcdEnv: canaryEnvironment } });
const place = { to: { claim: { name: 'backups' } } };
const password = 'password-5d1e08c4';
const items = [
  { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'till' }, data: { password: btoa(password) } },
  own('Redis', 'carts', { version: redisVersion, shards: 1, replicas: 2, password: { secret: 'till' } }),
  orders(3),
  own('Redis', 'sessions', { version: redisVersion }),
  own('Redis', 'tokens', { shards: 2 }),
  { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: 'backups' }, spec: pvc },
  etcdCluster('ledger', {
    size: 1,
    version,
    pod: { persistentVolumeClaimSpec: pvc },
    backup: { ...place, drill: 'daily' },
  }),
];
await kubectl.feed('apply', { apiVersion: 'v1', kind: 'List', items });

const row = (page: Page, name: string) =>
  page.getByRole('navigation').getByRole('link', { name: RegExp(`^${name} `) });

async function openCluster(t: TestContext, name: string, look?: Poll, at = address): Promise<Page> {
  const page = await open(t, at, look);
  await row(page, name).click();
  return page;
}

/** Waits until the diagram shows one leader and this many followers. */
const untilLed = (page: Page, followers: number, within = 'Members') =>
  until(
    `${followers} follow one leader`,
    async () => {
      const members = await membersIn(part(page, within));
      const leader = members.find((member) => member.endsWith(': ready, leader'))?.split(':')[0];
      const following = members.filter((member) =>
        member.endsWith(`: ready, follower, replicates from ${leader}, in sync`),
      );
      return members.length === followers + 1 && following.length === followers;
    },
    limitMs,
  );

async function edit(page: Page, line: string, text: string): Promise<void> {
  await page.locator('.cm-line', { hasText: line }).click();
  for (const key of ['End', 'Shift+Home']) await page.keyboard.press(key);
  await page.keyboard.insertText(text);
}

test('Now: all clusters, with the one that needs attention first', async (t) => {
  const page = await open(t, address);
  // These three need no password.
  for (const name of ['orders', 'sessions', 'ledger']) await row(page, name).getByText('At risk').waitFor();
  await row(page, 'carts')
    .getByText(/^(Healthy|At risk)$/)
    .waitFor();
  await row(page, 'tokens').getByText('Blocked').waitFor();
  await row(page, 'orders').getByText('3 of 3 available, 1 can be lost').waitFor();
  await untilTexts(page.locator('.which b'), ['tokens', 'ledger', 'orders', 'carts', 'sessions']);
  await picture(page, 'clusters');
  await row(page, 'tokens').click();
  await page.getByRole('note').getByText('correct the named fields').waitFor();
  await page.locator('.fact').first().waitFor();
  await picture(page, 'blocked');
  // For a later test. Its drill is a cluster too, for a while.
  await kubectl.feed(
    'apply',
    own('Backup', 'ledger-monday', { cluster: { kind: 'EtcdCluster', name: 'ledger' } }),
  );
});

test('Now: members by group, with roles and replication sources, also on a phone in dark mode', async (t) => {
  const page = await openCluster(t, 'sessions');
  await page.getByText('2 of 2 available in a group, 1 can be lost').waitFor();
  await page.locator('.fact').first().waitFor();
  await untilTexts(page.locator('.frame'), ['shard 1', 'shard 2', 'shard 3']);
  await until(
    'there are three arrows',
    async () => (await page.getByLabel(/^sessions-\d replicates from sessions-\d$/).count()) === 3,
  );
  await picture(page, 'now');

  const phone = await openCluster(t, 'orders', { size: 'phone', scheme: 'dark' });
  await untilLed(phone, 2);
  await button(phone, /^Available to clients/).waitFor();
  assert.equal(await phone.evaluate('getComputedStyle(document.body).backgroundColor'), 'rgb(18, 20, 27)');
  await picture(phone, 'phone');
  await button(phone, 'Turn light').tap();
  await phone.locator('html[data-mantine-color-scheme=light]').waitFor();
});

test('Now: a delayed replica shows its lag until it has caught up', async (t) => {
  const page = await openCluster(t, 'carts', { scheme: 'dark' });
  const inSync = button(page, /: ready, replica, replicates from carts-\d, in sync$/);
  const untilInSync = () => until('two are in sync', async () => (await inSync.count()) === 2, limitMs);
  await untilInSync();
  await page.getByText('3 of 3 available, 1 can be lost').waitFor();
  const connectTo = async (role: string) => {
    const words = await button(page, RegExp(`: ready, ${role}`))
      .first()
      .getAttribute('aria-label');
    const name = words?.split(':')[0] ?? '';
    const host = await kubectl.run('get', 'pod', name, '-o', 'jsonpath={.status.podIP}');
    const client = new Redis({ host, password });
    t.after(() => client.disconnect());
    return { name, client };
  };
  const [primary, replica] = await Promise.all([connectTo('primary'), connectTo('replica')]);
  // The next health poll would also find it, within ten seconds.
  const wake = (why: string) => kubectl.run('annotate', 'redis', 'carts', `${why}=true`);
  const untilCopied = () =>
    until('both replicas have all', async () => (await primary.client.wait(2, 1000)) === 2);

  await primary.client.set('small', 'x');
  await untilCopied();
  await replica.client.call('CLIENT', 'PAUSE', limitMs, 'WRITE');
  await primary.client.set('large', Buffer.alloc(11_000_000));
  await primary.client.wait(1, limitMs);
  await wake('held');
  await button(page, `${replica.name}: ready, replica, replicates from ${primary.name}, behind by over 10 MB`)
    .getByText('over 10 MB')
    .waitFor();
  await inSync.first().waitFor();
  await page.getByRole('img', { name: `The lag of ${replica.name} in the last hour` }).waitFor();
  await picture(page, 'behind');
  await replica.client.call('CLIENT', 'UNPAUSE');
  await untilCopied();
  await wake('released');
  await untilInSync();

  // For the last test: a forecast makes the console read the password, which it needs to query members.
  await page.getByRole('tab', { name: 'Next' }).click();
  await edit(page, 'paused: false', 'paused: true');
  await part(page, 'What it would do').getByText('3 of 3 available').first().waitFor();
});

test('it updates live, also after a server outage; a click shows the same as "quorate why"', async (t) => {
  const page = await openCluster(t, 'orders');
  await untilLed(page, 2);
  await page.evaluate('window.isSamePage = true');
  way.isCut = true;
  for (const socket of way.sockets) socket.destroy();
  await page.getByText('the console is unreachable').first().waitFor();
  way.isCut = false;
  await page.getByText('the console is unreachable').first().waitFor({ state: 'detached' });

  await kubectl.run('delete', 'pod', 'orders-2', '--wait=false');
  await button(page, /^orders-4: ready, follower/).waitFor();
  await untilLed(page, 2);
  await button(page, /^orders-4: /).click();
  const chain = page.getByRole('dialog').locator('.chain');
  await chain.getByText('creates pod').first().waitFor();
  const linesOf = (text: string) =>
    text
      .trim()
      .split('\n')
      .map((line) => line.replace(/^[ │├└─]+/, '').trim());
  await until(
    'both tell the same',
    async () => {
      const reported = linesOf(await quorate(['why', 'pod/orders-4'], settings)).slice(1);
      return isDeepStrictEqual(linesOf(await chain.innerText()).sort(), reported.sort());
    },
    limitMs,
  );
  await picture(page, 'why');
  await chain.getByRole('button').first().click();
  await part(page, 'Why')
    .getByText(/^reconcile \w+ ran/)
    .waitFor();
  assert.equal(await page.evaluate('window.isSamePage'), true);
});

test('Then: an export shows the same without a server, and two points in time can be compared', async (t) => {
  const live = await openCluster(t, 'orders');
  await live.getByRole('tab', { name: 'Then' }).click();
  await button(live, /^orders-4: ready/).waitFor();
  await untilLed(live, 2, 'At this moment');
  const [download] = await Promise.all([live.waitForEvent('download'), button(live, 'Export').click()]);
  const [recording, html] = [join(folder, download.suggestedFilename()), join(folder, 'console.html')];
  await download.saveAs(recording);
  const [facts] = await Promise.all([
    quorate(['events', '--from', recording]),
    quorate(['ui', '--export', html]),
  ]);
  assert.match(facts, /pod\/orders-2 is gone/);

  const page = await open(t, `file://${html}`);
  await drop(page, recording);
  await untilLed(page, 2, 'At this moment');
  await page.locator('.vis-range', { hasText: 'Healthy' }).first().click();
  await part(page, 'Why')
    .getByText(/^\w+ became (True|False)/)
    .first()
    .waitFor();
  await button(page, 'Compare').click();
  await button(page, 'To the end').click();
  await part(page, 'What differs')
    .getByRole('row', { name: /^orders-2 .* absent$/ })
    .waitFor();
  await part(page, 'What differs')
    .getByRole('row', { name: /^orders-4 absent ready, follower/ })
    .waitFor();
  await picture(page, 'compare');
  await button(page, 'Compare').click();
  await button(part(page, 'At this moment'), /^orders-4: /).click();
  await part(page, 'Why').getByText('pod/orders-4 was created').waitFor();
  await part(page, 'Why')
    .getByRole('button', { name: /^(after )?reconcile/ })
    .last()
    .click();
  await part(page, 'Why')
    .getByText(/^reconcile \w+ ran/)
    .waitFor();
  await button(page, 'Zoom in').click();
  await picture(page, 'then');
});

test('Now: backups, and the last successful drill', async (t) => {
  const page = await open(t, address);
  await page.getByRole('link', { name: /^ledger etcd/ }).click();
  const backups = part(page, 'Failovers and backups');
  await backups.getByRole('row', { name: /^ledger-monday Complete \d/ }).waitFor();
  await backups.getByText(/was read: \d+ keys/).waitFor();
  await backups.scrollIntoViewIfNeeded();
  await picture(page, 'backups');
});

test('an installed Quorate is reached with only a kubeconfig, read-only without permission to apply', async (t) => {
  // The sandbox has no port forwarding and no worker pod, so a fake kubectl provides both locally.
  const { username: user, password } = new URL(stack.natsUrl);
  const relayPort = await openRelay({ port: 0, url: stack.natsUrl, user, password, signal: t.signal });
  const [standIn, calls] = [join(folder, 'kubectl'), join(folder, 'calls')];
  const script = `#!${process.execPath}
    const net = require('node:net'), args = process.argv.slice(2);
    if (!args.includes('quorate-operator-0')) process.exit(1);
    if (args[0] === 'exec') require('node:child_process').spawn(process.execPath, [${JSON.stringify(join(import.meta.dirname, '../../services/cli/main.ts'))}, ...args.slice(args.indexOf('--') + 2)], { stdio: 'inherit' }).on('exit', () => require('node:fs').writeFileSync(${JSON.stringify(calls)}, args.join(' ')));
    else net.createServer((near) => near.on('error', () => {}).pipe(net.connect(${relayPort})).pipe(near)).listen(parseInt(args.at(-1)), '127.0.0.1', () => console.log('Forwarding'));`;
  await writeFile(standIn, script);
  await chmod(standIn, 0o755);
  const container = {
    name: 'operator',
    image: `quay.io/coreos/etcd:v${version}`,
    command: ['sleep', '3600'],
    env: [{ name: 'REDIS_URL', value: 'redis://127.0.0.1' }],
    ports: [{ containerPort: 4222 }],
  };
  const metadata = { name: 'quorate-operator-0', labels: { 'app.kubernetes.io/name': 'quorate' } };
  await kubectl.feed('apply', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata,
    spec: { containers: [container], terminationGracePeriodSeconds: 0 },
  });
  await kubectl.run('wait', '--for=condition=Ready', 'pod/quorate-operator-0', '--timeout=100s');
  const reading = await startUi(['--no-open', '--quorate-namespace', 'default'], {
    KUBECONFIG: stack.kubeconfigPath,
    KUBECTL: standIn,
  });
  t.after(() => reading.stop());

  const page = await openCluster(t, 'orders', {}, reading.address);
  await page.locator('.fact').first().waitFor();
  await page.getByRole('tab', { name: 'Next' }).click();
  const planning = page.waitForResponse('**/api/plan');
  await edit(page, 'size: 3', 'size: 4');
  await page.getByText('started read-only').waitFor();
  assert.ok(await button(page, 'Apply…').isDisabled());
  assert.equal(await button(page, 'Restart…').count(), 0);
  const planned = await planning;
  assert.match(await readFile(calls, 'utf8'), /--container operator .* -- quorate plan --json/);
  const forced = await fetch(new URL('api/apply', reading.address), {
    method: 'POST',
    headers: { authorization: planned.request().headers()['authorization'] ?? '' },
    body: JSON.stringify({ ...planned.request().postDataJSON(), digest: (await planned.json()).digest }),
  });
  assert.equal(forced.status, 403);
  const acted = await fetch(new URL('api/act', reading.address), {
    method: 'POST',
    headers: { authorization: planned.request().headers()['authorization'] ?? '' },
    body: JSON.stringify({ ...planned.request().postDataJSON(), action: 'restart' }),
  });
  assert.equal(acted.status, 403);
  assert.equal(await kubectl.run('get', 'etcd', 'orders', '-o', 'jsonpath={.spec.size}'), '3');
  assert.equal(await reading.stop(), 0);
});

test('Next: the schema helps, the steps are those of "quorate plan", and what is applied keeps its secret', async (t) => {
  const page = await openCluster(t, 'orders');
  await page.getByRole('tab', { name: 'Next' }).click();
  const outlook = part(page, 'What it would do');
  await edit(page, 'size: 3', 'sise: 3');
  await outlook.getByText('spec.sise: there is no such field').waitFor();
  await edit(page, 'sise: 3', 'size: many');
  await outlook.getByText(/spec\.size: .*expected number/).waitFor();
  await page.locator('.cm-lintRange-error', { hasText: 'many' }).waitFor();
  await picture(page, 'errors');
  await edit(page, 'size: many', 's');
  for (const key of ['Backspace', 'Control+Space']) await page.keyboard.press(key);
  await page.getByRole('option', { name: /^backup/ }).waitFor();
  await picture(page, 'completion');
  await page.keyboard.type('siz');
  await page
    .locator('.cm-tooltip:not(.cm-tooltip-autocomplete-disabled) [aria-selected]', { hasText: /^size/ })
    .waitFor();
  // The editor ignores keys for 75 ms after opening a list.
  await page.waitForTimeout(100);
  await page.keyboard.press('Enter');
  await page.keyboard.type('4');

  await outlook.getByText('1 added (orders-5)').waitFor();
  await picture(page, 'next');
  await outlook.getByText(/^\d+ steps$/).click();
  const steps = outlook.getByRole('list', { name: 'Steps' }).locator('.sentence');
  await steps.first().waitFor();
  const file = join(folder, 'edit.json');
  await writeFile(file, JSON.stringify(orders(4)));
  const [{ forecast }] = JSON.parse(await quorate(['plan', '--json', '-f', file], settings)) as [
    EditForecast,
  ];
  await untilTexts(
    steps,
    forecast.steps.map(({ why }) => why),
  );

  // Under another variable name, the value counts as a change. Outside a variable, the token is rejected.
  await edit(page, 'name: CANARY', '- name: OTHER');
  await outlook.getByText('spec.pod.etcdEnv.OTHER').waitFor();
  await edit(page, 'name: OTHER', '- name: CANARY');
  const token = /\(secret \S+\)/.exec(await page.locator('.cm-content').innerText())?.[0] ?? assert.fail();
  await edit(page, 'repository:', `repository: ${token}`);
  await outlook.getByText('a secret placeholder is unknown or was moved').waitFor();
  await edit(page, 'repository:', 'repository: quay.io/coreos/etcd');

  // The editor does not trap Tab, and the dialog restores the focus.
  const focused = (name: string) => button(page, name).and(page.locator(':focus'));
  await button(page, 'Apply…').waitFor();
  await tabTo(page, /^Apply…$/);
  await page.keyboard.press('Enter');
  await focused('Cancel').waitFor();
  await picture(page, 'apply');
  await page.keyboard.press('Escape');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
  await focused('Apply…').press('Enter');
  await focused('Cancel').waitFor();
  await tabTo(page, /^Apply$/);
  await page.keyboard.press('Enter');
  await untilLed(page, 3);
  assert.equal(
    await kubectl.run('get', 'etcd', 'orders', '-o', 'jsonpath={.spec.pod.etcdEnv[0].value}'),
    canary,
  );
});

test('a switchover, a restart and a backup each show their preview first', async (t) => {
  const page = await openCluster(t, 'carts');
  const dialog = page.getByRole('dialog');
  await button(page, /: ready, replica, replicates from carts-\d, in sync$/)
    .first()
    .waitFor();
  await button(page, 'Restart…').click();
  await dialog.getByText('3: carts-1, carts-2, carts-3').waitFor();
  await button(dialog, 'Cancel').click();
  await button(page, 'Back up…').click();
  await dialog.getByText('carts has no spec.backup').waitFor();
  assert.ok(await button(dialog, 'Back up').isDisabled());
  await button(dialog, 'Cancel').click();

  await button(page, 'Switch over…').click();
  await dialog.getByText('pause briefly at each switchover').waitFor();
  const target = await dialog.getByLabel('New primary').inputValue();
  await picture(page, 'switchover');
  await button(dialog, 'Switch over').click();
  await button(page, RegExp(`^${target}: ready, primary`)).waitFor();

  const ledger = await openCluster(t, 'ledger');
  await button(ledger, 'Back up…').click();
  await ledger.getByRole('dialog').getByText('Creates a Backup of ledger').waitFor();
  await button(ledger.getByRole('dialog'), 'Back up').click();
  await ledger.getByRole('row', { name: /^ledger-\d{14} / }).waitFor();
});

test("Logs: a member's log, and no other pod's", async (t) => {
  const page = await openCluster(t, 'carts');
  const reading = page.waitForRequest('**/api/logs');
  await page.getByRole('tab', { name: 'Logs' }).click();
  await part(page, 'Log').getByText('Ready to accept connections').waitFor();
  await picture(page, 'logs');
  const asked = await reading;
  const ofAnother = await fetch(new URL('api/logs', ui.address), {
    method: 'POST',
    headers: { authorization: asked.headers()['authorization'] ?? '' },
    body: JSON.stringify({ ...asked.postDataJSON(), member: 'orders-1' }),
  });
  assert.match(await ofAnother.text(), /carts has no such member/);
});

test('Incidents: a lost primary appears in the open list of the fleet, and a switchover is listed apart', async (t) => {
  const page = await open(t, address);
  await page.getByRole('tab', { name: 'Incidents' }).click();
  await page.getByRole('heading', { name: 'Incidents of the last 24 hours' }).waitFor();
  const rowIn = (list: string, text: RegExp) => part(page, list).getByRole('link', { name: text });
  await rowIn('Incidents', /orders etcd .* pod orders-2 was deleted/).waitFor();
  await rowIn('Incidents', /^Blocked .* tokens redis .* still open/).waitFor();
  await rowIn('Planned work', /carts redis .*1 switchover/)
    .waitFor()
    .catch(async () => assert.fail(await page.locator('body').innerText()));

  const sessions = await openCluster(t, 'sessions');
  const words = await button(sessions, /: ready, primary/)
    .first()
    .getAttribute('aria-label');
  const primary = words?.split(':')[0] ?? assert.fail();
  await kubectl.run('delete', 'pod', primary, '--grace-period=0', '--force');
  const ended = rowIn('Incidents', RegExp(`sessions redis .* pod ${primary} was deleted.* Lasted \\d`));
  await ended.waitFor();
  await picture(page, 'incidents');
  await ended.click();
  await part(page, 'Cause').getByText(`Pod ${primary} was deleted, and not by Quorate.`).waitFor();
  // Its pod may return before a replica takes over, so there may be no successor.
  await part(page, 'Pause of writes').waitFor();
  await picture(page, 'incident');
  await sessions.getByRole('tab', { name: 'Then' }).click();
  await sessions
    .locator(`.lane-incidents span[title*="pod ${primary} was deleted"]`)
    .waitFor({ state: 'attached' });
});

test('a cluster of an outside engine has Now, Then and Next', async (t) => {
  await kubectl.feed('apply', {
    ...own('Idler', 'naps', { members: 1 }),
    apiVersion: 'acme.example/v1alpha1',
  });
  const page = await openCluster(t, 'naps');
  await part(page, 'Members').getByText('1 of 1 available').waitFor();
  await page.getByRole('tab', { name: 'Then' }).click();
  await page.locator('.vis-range', { hasText: 'Healthy' }).first().waitFor({ state: 'attached' });
  await button(part(page, 'At this moment'), /^naps-0: ready/).click();
  await part(page, 'Why').getByText('pod/naps-0 was created').waitFor();
  await page.getByRole('tab', { name: 'Next' }).click();
  const outlook = part(page, 'What it would do');
  await edit(page, 'members: 1', 'menbers: 1');
  await outlook.getByText('spec.menbers: there is no such field').waitFor();
  await edit(page, 'menbers: 1', 'members: 2');
  await outlook.getByText('2 of 2 available').first().waitFor();
});

test('the planted variable and the password have not reached the page', () => {
  for (const place of ['"name":"CANARY"', 'name: CANARY', '"digest"', '"REDISCLI_AUTH"', 'secret: till'])
    assert.ok(way.received.includes(place), place);
  for (const secret of [canary, password, btoa(password), Buffer.from(password).toString('hex')])
    assert.ok(!way.received.includes(secret), secret);
});
