import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { copyFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after } from 'node:test';
import { cacheFolder } from '../../../libs/service/cache.ts';
import { go } from '../../images/go.ts';
import { endChild } from '../../support/child.ts';
import type { Stage } from '../stage.ts';

const [module, version] = ['github.com/cert-manager/cert-manager', 'v1.21.3'];

/** Installs cert-manager's CRDs, and runs its controllers on this machine until the file's last test has ended. It needs Go. */
export async function startCertManager({ kubectl, kubeconfigPath }: Stage): Promise<void> {
  const cwd = cacheFolder('cert-manager');
  if (!existsSync(join(cwd, 'go.mod'))) await go(cwd, 'mod', 'init', 'controllers');
  await go(cwd, 'get', `${module}@${version}`);
  await copyFile(join(import.meta.dirname, 'main.go'), join(cwd, 'main.go'));
  await go(cwd, 'build', '-mod=mod', '-buildvcs=false', '-ldflags=-s -w');
  const crds = join(await go(cwd, 'list', '-m', '-f', '{{.Dir}}', module), 'deploy/crds');
  await kubectl('create', '--filename', crds);
  await kubectl('wait', '--for=condition=Established', '--filename', crds);
  // So that an interrupted test leaves nothing running.
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', '--', join(cwd, 'controllers')], {
    env: { ...process.env, KUBECONFIG: kubeconfigPath },
    stdio: 'ignore',
  });
  child.unref();
  after(async () => {
    child.ref();
    await endChild(child, 'SIGKILL');
  });
}
