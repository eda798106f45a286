import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import { parse } from 'yaml';
import { startStack } from '../../services/cli/processes/stack.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { programsNeeded } from '../../services/cli/toolchain/programs.ts';
import { createKubectl } from '../e2e/bench/kubectl.ts';
import { render, replicated, variablesOf, withoutLogins, workloadsOf } from '../support/chart.ts';
import { hasExited } from '../support/child.ts';
import { startService } from '../support/service-process.ts';
import { until } from '../support/wait.ts';

/** The package of docs/development/outside-engines.md, installed in a folder that has nothing else. */

const page = await readFile('docs/development/outside-engines.md', 'utf8');
const block = (language: string) => RegExp(`^\`\`\`${language}\n([^]*?)^\`\`\`$`, 'm').exec(page)?.[1] ?? '';

const cwd = await mkdtemp(join(tmpdir(), 'quorate-outside-'));
after(() => rm(cwd, { recursive: true, force: true }));

async function install(name: string, code: string): Promise<void> {
  const folder = join(cwd, 'node_modules', name);
  await mkdir(folder, { recursive: true });
  await writeFile(
    join(folder, 'package.json'),
    JSON.stringify({ name, type: 'module', exports: './index.js' }),
  );
  await writeFile(join(folder, 'index.js'), code);
}
await install('@acme/idler', block('js'));

const main = resolve('services/cli/main.ts');
const { KUBECONFIG: _kubeconfig, NATS_URL: _nats, REDIS_URL: _redis, ...inherited } = process.env;
const having = (engines: string, more = {}) => ({
  cwd,
  env: { ...inherited, ...more, QUORATE_ENGINES: engines },
});
const quorate = async (args: string[], engines = '@acme/idler', more = {}) =>
  (await promisify(execFile)(process.execPath, [main, ...args], having(engines, more))).stdout;

test('quorate up runs a cluster of it, whose reconciles can be replayed', async (t) => {
  await writeFile(join(cwd, 'idler.yaml'), await quorate(['new', 'idler']));
  const up = spawn(
    process.execPath,
    [main, 'up', '--file', 'idler.yaml', '--workers', '1'],
    having('@acme/idler'),
  );
  const ended = new Promise((end) => up.once('close', end));
  t.after(async () => {
    up.kill('SIGINT');
    await ended;
  });
  let printed = '';
  for (const stream of [up.stdout, up.stderr]) stream.on('data', (part) => (printed += part));
  await until('it runs', () => hasExited(up) || printed.includes('Running until Ctrl-C'), 200_000);
  assert.match(printed, /idler\/default\/example.*2 of 2/);
  assert.match(await quorate(['replay', 'example']), /^\d+ reconciles replayed: \d+ equal/);
  // The engine has no backups.
  await quorate(['logs', 'example']);
  assert.match(await quorate(['shell', 'example', '--', 'echo', 'inside']), /inside/);
  assert.match(await quorate(['restart', 'example', '--yes']), /Restarted 2 members/);
  await assert.rejects(quorate(['backup', 'example']), /Idler has no backups/);
});

test('the chart loads it in every service, with RBAC permissions for its kind', async () => {
  const values = parse(block('yaml'));
  const { group, plural } = values.engines[0];
  assert.equal(parse(await quorate(['crd', 'idler'])).metadata.name, `${plural}.${group}`);

  const objects = await render({ ...values, ...replicated, console: { enabled: true } });
  const services = workloadsOf(objects).filter(({ metadata }) =>
    /(watcher|worker|observer|console)$/.test(metadata.name),
  );
  assert.equal(services.length, 4);
  for (const { kind, spec } of services) {
    const named = spec.template.spec.containers[0]?.env?.find(({ name }) => name === 'QUORATE_ENGINES');
    assert.equal(named?.value, '@acme/idler', kind);
  }
  const roles = objects.filter(({ kind }) => kind === 'ClusterRole');
  assert.ok(roles.length > 0);
  for (const role of roles) {
    const rules = role['rules'] as { apiGroups: string[]; resources: string[]; verbs: string[] }[];
    const rightsTo = (itsGroup: string, itsPlural: string) =>
      ['', '/status', '/finalizers'].map((part) =>
        rules
          .filter(
            ({ apiGroups, resources }) => apiGroups[0] === itsGroup && resources.includes(itsPlural + part),
          )
          .flatMap(({ verbs }) => verbs)
          .sort(),
      );
    assert.deepEqual(rightsTo(group, plural), rightsTo('quorate.io', 'apps'), role.metadata.name);
  }
});

test('started as the chart says, it runs clusters that take a preset and are upgraded in waves', async (t) => {
  const programs = await ensurePrograms(programsNeeded({ kube: false, nats: false, redis: false }), () => {});
  const stack = await startStack({ dir: join(cwd, 'chart'), programs, environment: inherited, services: [] });
  t.after(() => stack.stop());
  const kubectl = createKubectl(programs.kubectl ?? 'kubectl', stack.kubeconfigPath);
  const apply = (...items: object[]) => kubectl.feed('create', { apiVersion: 'v1', kind: 'List', items });
  // The sandbox has no Leases, and the servers' logins are in the URLs below.
  const objects = await render({ ...parse(block('yaml')), ...withoutLogins, standby: { enabled: false } });
  await apply(
    parse(await quorate(['crd', 'idler'])),
    ...objects.filter(({ kind }) => kind === 'CustomResourceDefinition'),
  );
  await kubectl.run('wait', '--for=condition=Established', 'crd', '--all');

  // Only Quorate's file paths and the server addresses differ from a pod.
  const containers = workloadsOf(objects).flatMap(({ spec }) => spec.template.spec.containers);
  const { command, env = [] } = containers.find(({ name }) => name === 'operator') ?? assert.fail();
  const places = { KUBECONFIG: stack.kubeconfigPath, NATS_URL: stack.natsUrl, REDIS_URL: stack.redisUrl };
  const environment = { ...variablesOf(env), ...places };
  const args = command.slice(1).map((word) => word.replace(/^\/app/, process.cwd()));
  startService(t, [process.execPath, ...args], environment, cwd);

  const preset = { kind: 'Idler', values: { members: 1, version: '1.36' } };
  const idler = { apiVersion: 'acme.example/v1alpha1', kind: 'Idler', spec: { preset: 'small' } };
  await apply(
    { apiVersion: 'quorate.io/v1alpha1', kind: 'Preset', metadata: { name: 'small' }, spec: preset },
    ...['first', 'second'].map((name) => ({ ...idler, metadata: { name } })),
  );
  const images = () => kubectl.run('get', 'pods', '-o', 'jsonpath={.items[*].spec.containers[0].image}');
  const wait = (condition: string, ...what: string[]) =>
    kubectl.run('wait', `--for=condition=${condition}`, '--timeout=110s', ...what);
  await wait('Available', 'idlers', '--all');
  assert.equal(await images(), 'busybox:1.36 busybox:1.36');

  const upgrade = [
    'upgrade',
    'idler',
    '--to',
    '1.37',
    '--wave',
    '1',
    '--well-for',
    '1s',
    '--namespace',
    'default',
    '--yes',
  ];
  assert.match(
    await quorate(upgrade, '@acme/idler', places),
    /^Wave 2 +idler\/default\/second +1\.36 → 1\.37/m,
  );
  await wait('Complete', 'upgrades', '--all');
  assert.equal(await images(), 'busybox:1.37 busybox:1.37');
});

test('a missing module, a non-engine or a conflicting engine is rejected at startup', async () => {
  await install('empty', 'export const engine = {};');
  await install('twin', block('js').replace("name: 'idler'", "name: 'redis'"));
  for (const [name, report] of [
    ['absent', /QUORATE_ENGINES: absent cannot be loaded/],
    ['empty', /QUORATE_ENGINES: empty exports no engine: engine\.name/],
    ['twin', /QUORATE_ENGINES: two engines have the name redis/],
  ] as const)
    await assert.rejects(quorate(['--version'], name), report);
});
