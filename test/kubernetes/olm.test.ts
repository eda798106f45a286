import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdirSync, openSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { test } from 'node:test';
import { parseAllDocuments } from 'yaml';
import { writeBundle } from '../../deploy/release/olm.ts';
import { cacheFolder } from '../../libs/service/cache.ts';
import { version } from '../../libs/service/version.ts';
import { buildGoModule, goSourceOf } from '../images/go.ts';
import { until } from '../support/wait.ts';
import { backsUpAndRestores, follow, kubectl } from './installation.ts';
import { launcherOn } from './nodes.ts';

/**
 * `four-nodes.sh --olm`: OLM's two operators install the bundle from a catalog. No node can pull their images, so they and the
 * catalog's server are compiled from their Go modules, and run as processes on the nodes. Their logs are in .quorate/olm.
 */

const olm = 'github.com/operator-framework/operator-lifecycle-manager@v0.38.0';
const [programs, folder] = [cacheFolder('olm'), resolve('.quorate/olm')];

/** Both operators listen on port 8080, so each needs its own node. They end with the nodes, or with this process. */
function serve(node: string, program: string, ...args: string[]) {
  const log = openSync(join(folder, `${program}.log`), 'w');
  const command = [...launcherOn(node), join(programs, program), ...args];
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', '--', ...command], {
    stdio: ['ignore', log, log],
    detached: true,
  });
  return { [Symbol.dispose]: () => void (child.pid && process.kill(-child.pid, 'SIGKILL')) };
}

test('OLM installs the bundle, and Quorate then backs up and restores a cluster', {
  timeout: 1_800_000,
}, async () => {
  await buildGoModule({ module: olm, programs: ['cmd/olm', 'cmd/catalog'] }, programs);
  await buildGoModule(
    {
      module: 'github.com/operator-framework/operator-registry@v1.61.0',
      programs: ['cmd/opm'],
      tags: 'containers_image_openpgp',
    },
    programs,
  );
  process.env['PATH'] += `:${programs}`;
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  symlinkSync(resolve('deploy'), join(folder, 'deploy'));
  writeBundle(join(folder, 'bundle'), 'helm', 'docker.io/library/quorate');
  await follow('Install with OLM', 0, folder);

  const crds = join(await goSourceOf(olm), 'deploy/chart/crds');
  await kubectl.run('apply', '--server-side', '--filename', crds);
  await kubectl.run('wait', '--for=condition=Established', '--filename', crds);
  await kubectl.feed('apply', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'olm' } });
  using _server = serve('node1', 'opm', 'serve', join(folder, 'catalog'), '--termination-log=/dev/null');
  using _catalog = serve(
    'node1',
    'catalog',
    '--namespace=olm',
    '--writeStatusName=',
    `--kubeconfig=${kubectl.kubeconfigPath}`,
  );
  using _olm = serve(
    'node2',
    'olm',
    '--namespace=olm',
    '--writeStatusName=',
    '--writePackageServerStatusName=',
  );

  for (const document of parseAllDocuments(readFileSync('deploy/examples/olm/subscription.yaml', 'utf8'))) {
    const object = document.toJS();
    if (object.kind === 'CatalogSource') object.spec = { sourceType: 'grpc', address: '127.0.0.1:50051' };
    await kubectl.feed('apply', object);
  }
  const phase = () =>
    kubectl
      .run('get', 'csv', `quorate.v${version}`, '-n', 'quorate', '-o', 'jsonpath={.status.phase}')
      .catch(() => '');
  await until('OLM reports success', async () => (await phase()) === 'Succeeded', 300_000);
  await kubectl.run(
    'get',
    'validatingadmissionpolicy,validatingadmissionpolicybinding',
    'quorate-deletion-protection',
  );
  const ping = [
    'exec',
    '-n',
    'quorate',
    'deployment/quorate-operator',
    '-c',
    'redis',
    '--',
    'redis-cli',
    'ping',
  ];
  assert.match(await kubectl.run(...ping), /NOAUTH/);
  await backsUpAndRestores('olm');
  assert.equal(await phase(), 'Succeeded');
  await kubectl.run('exec', '-n', 'quorate', 'deployment/quorate-operator', '--', 'quorate', 'status');
});
