import assert from 'node:assert/strict';
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, describe } from 'node:test';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { checkoutOf } from '../compat/releases.ts';
import { createHelm } from '../e2e/bench/helm.ts';
import { createKubectl } from '../e2e/bench/kubectl.ts';
import { sequentialPhases } from '../e2e/lifecycles/lifecycle.ts';
import { etcdCluster } from '../e2e/stage.ts';
import { fingerprint } from '../e2e/untouched.ts';
import { objectsIn } from '../support/chart.ts';
import { shellBlocksIn } from '../support/manual.ts';
import { until } from '../support/wait.ts';
import { execute, variableOf } from './nodes.ts';

/** `four-nodes.sh --logins`: the logins of the bundled NATS and Redis, in a new installation and in one of 0.4.0. */

const lastWithoutLogins = '90858537';
const chart = 'deploy/helm/quorate';
const here = ['--namespace', 'quorate'];
const waitMs = 240_000;

process.env['PATH'] = await variableOf('PATH');
const adminKubeconfig = await variableOf('KUBECONFIG');
const kubectl = createKubectl('kubectl', adminKubeconfig);
const helm = createHelm('helm', adminKubeconfig);
const folder = mkdtempDisposableSync(join(tmpdir(), 'quorate-logins-'));
after(() => folder.remove());
const userKubeconfig = join(folder.path, 'kubeconfig');

/** Without NetworkPolicies, only a login keeps other pods out. Returns when the old pods are gone. */
async function release(verb: 'install' | 'upgrade', from: string, ...options: string[]): Promise<void> {
  const unguarded = ['--set', 'networkPolicies.enabled=false'];
  await helm(verb, 'quorate', from, ...here, '--wait', '--timeout=4m', ...unguarded, ...options);
  const isSettled = async (): Promise<boolean> => {
    const pods = await kubectl.list('pods', ...here);
    return pods.every(({ metadata }) => metadata.deletionTimestamp === undefined);
  };
  await until('the old pods are gone', isSettled, waitMs);
}

const set = (values: string): Promise<void> => release('upgrade', chart, '--reuse-values', '--set', values);

const passwords = async (): Promise<string[]> =>
  (await kubectl.list('secrets', ...here, '-l', 'app.kubernetes.io/name=quorate')).map(
    (secret) => entriesOf(secret)['password'] ?? assert.fail(`${secret.metadata.name} is empty`),
  );

/** What a server tells a pod of another namespace that has no login. It waits until the server is reachable. */
function replyOf(host: string, port: number, request: string): Promise<string> {
  const script = '(printf "$0"; sleep 1) | nc -w 3 "$1" "$2" | grep -v ^INFO';
  const command = ['exec', 'stranger', '--', 'sh', '-c', script, request, host, String(port)];
  return until(`${host} replies`, () => kubectl.run(...command).catch(() => ''), waitMs);
}

const natsReply = (host = 'quorate-nats.quorate', port = 4222): Promise<string> =>
  replyOf(host, port, 'CONNECT {"verbose":false}\\r\\nPING\\r\\n');

const redisReply = (host = 'quorate-redis.quorate'): Promise<string> => replyOf(host, 6379, 'PING\\r\\n');

async function assertOpen(): Promise<void> {
  assert.match(await natsReply(), /^PONG/);
  assert.match(await redisReply(), /^\+PONG/);
}

async function assertClosed(): Promise<void> {
  assert.match(await natsReply(), /^-ERR 'Authorization Violation'/);
  assert.match(await redisReply(), /^-NOAUTH/);
}

/** The pods of the small size and of the spare hold both servers, and the relay. */
async function assertPodsClosed(): Promise<void> {
  const pods = await kubectl.list('pods', ...here, '-l', 'app.kubernetes.io/component in (operator,standby)');
  assert.equal(pods.length, 2);
  for (const { status } of pods) {
    const { podIP } = status as { podIP: string };
    assert.match(await natsReply(podIP, 4223), /^-ERR 'Authorization Violation'/);
    assert.match(await redisReply(podIP), /^-NOAUTH/);
    const relay = ['exec', 'stranger', '--', 'sh', '-c', `nc -w 3 ${podIP} 4222 </dev/null || echo refused`];
    assert.equal(await kubectl.run(...relay), 'refused\n');
  }
}

/** A kubeconfig with the permissions of docs/operations/security.md, which include no Secret. */
async function writeUserKubeconfig(): Promise<void> {
  await kubectl.run('create', 'serviceaccount', 'user');
  const roles = { finder: ['list', 'pods,leases'], forwarder: ['create', 'pods/portforward'] };
  for (const [name, [verb, resources]] of Object.entries(roles)) {
    await kubectl.run('create', 'role', name, ...here, `--verb=${verb}`, `--resource=${resources}`);
    await kubectl.run(
      'create',
      'rolebinding',
      name,
      ...here,
      `--role=${name}`,
      '--serviceaccount=default:user',
    );
  }
  await kubectl.run(
    'create',
    'clusterrolebinding',
    'user',
    '--clusterrole=view',
    '--serviceaccount=default:user',
  );
  const config = JSON.parse(await kubectl.run('config', 'view', '--raw', '--minify', '-o', 'json'));
  config.users[0].user = { token: (await kubectl.run('create', 'token', 'user')).trim() };
  writeFileSync(userKubeconfig, JSON.stringify(config));
}

/** Runs the CLI of a checkout as that user. */
const quorate = (checkout: string, ...args: string[]): Promise<string> =>
  execute(process.execPath, join(checkout, 'services/cli/main.ts'), ...args, '--kubeconfig', userKubeconfig);

const untilMainLeads = (): Promise<boolean> =>
  until(
    'the main pods hold the Lease',
    async () => /^(workers|quorate-operator)/.test(await leaseHolder()),
    waitMs,
  );

const leaseHolder = (): Promise<string> =>
  kubectl.run('get', 'lease', 'quorate-leader', ...here, '-o', 'jsonpath={.spec.holderIdentity}');

/** How many connections the NATS of the size `replicated` has refused. */
async function refusals(): Promise<number> {
  const log = await kubectl.run('logs', ...here, 'quorate-nats-0');
  return log.match(/authentication error/g)?.length ?? 0;
}

async function createCluster(name: string): Promise<void> {
  await kubectl.feed('create', etcdCluster(name, { size: 1, version: '3.5.16' }));
  await kubectl.run('wait', '--for=condition=Ready', `etcdcluster/${name}`, '--timeout=110s');
}

/** Today's CLI and that of 0.4.0 both find the record of a cluster's first pod. */
async function assertHistoryOf(name: string): Promise<void> {
  await untilMainLeads();
  for (const checkout of ['.', checkoutOf(lastWithoutLogins)])
    assert.match(
      await quorate(checkout, 'why', `pod/${name}-1`, '-n', 'default'),
      /did createPod|creates pod/,
      checkout,
    );
}

await kubectl.run(
  'run',
  'stranger',
  '--image=docker.io/library/redis:7.2.17-alpine',
  '--command',
  'sleep',
  '3600',
);
await kubectl.run('wait', '--for=condition=Ready', 'pod/stranger', '--timeout=110s');

describe('a new installation', { concurrency: 1 }, () => {
  const phase = sequentialPhases();
  let generated: string[];
  after(async () => {
    await helm('uninstall', 'quorate', ...here, '--wait', '--ignore-not-found');
    await kubectl.run('delete', 'namespace', 'quorate', '--ignore-not-found');
  });

  phase('its servers refuse a pod without a login', async () => {
    await release('install', chart, '--create-namespace');
    generated = await passwords();
    assert.equal(new Set(generated).size, 2);
    assert.match(await natsReply(), /^-ERR 'Authorization Violation'/);
    await assertPodsClosed();
  });

  phase('an upgrade without values keeps the logins and their passwords', async () => {
    await release('upgrade', chart, '--reset-values', '--set', 'size=replicated,console.enabled=true');
    await assertClosed();
    assert.deepEqual(await passwords(), generated);
  });

  phase('a GitOps tool sees no difference in the Secrets, and a sync keeps the passwords', async () => {
    const rendered = await helm('template', 'quorate', chart, ...here);
    const secrets = objectsIn(rendered).filter(({ kind }) => kind === 'Secret');
    const list = { apiVersion: 'v1', kind: 'List', items: secrets };
    for (const way of ['--server-side=false', '--server-side=true']) {
      await kubectl.feed('apply', list, way);
      assert.equal(await kubectl.feed('diff', list, way), '');
    }
    assert.deepEqual(await passwords(), generated);
  });

  phase('no log, object, command line or Helm release has a password', async () => {
    const ofPods = ['-l', 'app.kubernetes.io/name=quorate', '--all-containers', '--tail=-1'];
    const places = {
      logs: await kubectl.run('logs', ...here, ...ofPods),
      objects: await kubectl.run('get', 'all,configmaps,events', ...here, '-o', 'json'),
      // This machine sees the processes of all nodes.
      commandLines: await execute('ps', '-C', 'nats-server,redis-server', '-ww', '-o', 'args'),
      release: await helm('get', 'manifest', 'quorate', ...here),
    };
    for (const [place, text] of Object.entries(places)) {
      assert.match(text, /nats/, place);
      for (const password of generated) assert.ok(!text.includes(password), place);
    }
  });
});

describe('an installation of 0.4.0', { concurrency: 1 }, () => {
  const phase = sequentialPhases();
  let members: string[];
  const fingerprintNow = (): Promise<string[]> =>
    fingerprint({ list: (kinds, selector = '') => kubectl.list(kinds, '-l', selector) }, 'kept');

  async function assertUndisturbed(): Promise<void> {
    await assertHistoryOf('kept');
    assert.deepEqual(await fingerprintNow(), members);
  }

  phase('its servers are open', async () => {
    const released = join(checkoutOf(lastWithoutLogins), chart);
    const values = ['--set', 'size=replicated', '--set-string', `image.tag=${lastWithoutLogins}`];
    await release('install', released, '--create-namespace', ...values);
    await writeUserKubeconfig();
    await createCluster('kept');
    members = await fingerprintNow();
    assert.ok(members.some((each) => each.startsWith('Pod kept-1')));
    await assertOpen();
  });

  phase('an upgrade turns the logins on: no member restarts, and the CLI reads the history', async () => {
    await release('upgrade', chart, '--reset-then-reuse-values', '--set', 'image.tag=');
    await assertClosed();
    const refusedBefore = await refusals();
    assert.ok(refusedBefore > 0);
    await assertUndisturbed();
    await createCluster('later');
    await assertHistoryOf('later');
    assert.match(await quorate('.', 'events', 'etcd/default/kept'), /✔ creates pod/);
    assert.match(await quorate('.', 'replay', 'etcd/default/later'), /equal/);
    const inPod = ['exec', ...here, 'deployment/quorate-worker', '--', 'quorate'];
    assert.match(await kubectl.run(...inPod, 'why', 'pod/kept-1', '-n', 'default'), /creates pod/);
    assert.equal(await refusals(), refusedBefore, 'a client of Quorate has no login');
  });

  phase('the spare moves its history to a NATS with a login, behind NetworkPolicies', async () => {
    await set('size=small,networkPolicies.enabled=true');
    const podIP = await kubectl.run(
      'get',
      'pod',
      'quorate-operator-0',
      ...here,
      '-o',
      'jsonpath={.status.podIP}',
    );
    const metrics = `nc -z -w 3 ${podIP} 8080 && echo open || echo closed`;
    assert.equal(await kubectl.run('exec', 'stranger', '--', 'sh', '-c', metrics), 'closed\n');
    await assertUndisturbed();
    await kubectl.run('scale', 'statefulset/quorate-operator', ...here, '--replicas=0');
    await until('the spare leads', async () => (await leaseHolder()).startsWith('quorate-standby'), waitMs);
    await createCluster('spared');
    assert.match(await quorate('.', 'why', 'pod/spared-1', '-n', 'default'), /creates pod/);
    await kubectl.run('scale', 'statefulset/quorate-operator', ...here, '--replicas=1');
    await assertHistoryOf('spared');
  });

  phase('the passwords are replaced as the manual says', async () => {
    const before = await passwords();
    const page = readFileSync('docs/operations/server-logins.md', 'utf8');
    const [commands = ''] = shellBlocksIn(page.split('## Replace the passwords')[1] ?? '');
    await execute('env', `KUBECONFIG=${adminKubeconfig}`, 'bash', '-ec', commands);
    for (const workload of ['statefulset/quorate-operator', 'deployment/quorate-standby'])
      await kubectl.run('rollout', 'status', workload, ...here);
    assert.equal(new Set([...before, ...(await passwords())]).size, 4);
    await assertUndisturbed();
  });

  phase('one value turns them off and on in the size small', async () => {
    await set('serverLogins=none');
    assert.match(await natsReply(), /^PONG/);
    await assertUndisturbed();
    await set('serverLogins=generated');
    await assertPodsClosed();
    await assertUndisturbed();
  });

  phase('the same value turns them off again', async () => {
    await set('size=replicated,serverLogins=none');
    await assertOpen();
    await assertUndisturbed();
  });
});
