import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Servers } from '../../libs/reconciler/local-programs.ts';
import { cacheFolder } from '../../libs/service/cache.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { findPrivilege, hasApt, installPackages } from '../../services/cli/toolchain/install.ts';
import { programsNeeded, programVariables } from '../../services/cli/toolchain/programs.ts';

const gibibyte = 1024 ** 3;

/** Each nats-server needs 2.8 GiB, and the databases' programs and data take the rest. */
const neededGibibytes = 6;

/** On a full disk, every test that starts NATS would wait for its timeout, and the run would take over an hour. */
function assertDiskSpace(): void {
  const { bavail, bsize } = statfsSync(tmpdir());
  const free = (bavail * bsize) / gibibyte;
  if (free < neededGibibytes)
    throw new Error(
      `the tests need ${neededGibibytes} GiB in ${tmpdir()}, which has ${free.toFixed(1)} GiB free. Free some, or set TMPDIR`,
    );
}

/** Installs what the sandbox and these servers need. Returns the variables by which tests find the programs. */
export async function installForTests(servers: Servers[]): Promise<Record<string, string>> {
  assertDiskSpace();
  const needed = programsNeeded({ kube: false, nats: false, redis: false });
  return programVariables(await ensurePrograms(needed, console.log, { servers }));
}

export async function installDebianPackages(names: string[]): Promise<void> {
  const privilege = hasApt() ? await findPrivilege(async () => true) : undefined;
  if (!privilege) throw new Error(`install ${names.join(', ')} with your package manager`);
  console.log(`Installing for tests: ${names.join(', ')}`);
  const { exitCode, output } = await installPackages(names, privilege);
  if (exitCode !== 0) throw new Error(`apt-get could not install ${names.join(', ')}:\n${output}`);
}

/** Installs the package if its program is missing. */
export async function installFromDebian(program: string, debianPackage: string): Promise<void> {
  if (spawnSync(program, ['--version']).error) await installDebianPackages([debianPackage]);
}

const ruffVersion = '0.17.8';

/** Installs Debian's shellcheck and PyPI's ruff if they are missing. Returns the programs. */
export async function installLinters(): Promise<{ shellcheck: string; ruff: string }> {
  await installFromDebian('shellcheck', 'shellcheck');
  const folder = cacheFolder(`ruff-${ruffVersion}`);
  const ruff = join(folder, 'bin/ruff');
  if (!existsSync(ruff)) {
    console.log(`Installing for tests: ruff ${ruffVersion}`);
    const pip = ['-m', 'pip', 'install', '--quiet', '--upgrade', '--target', folder, `ruff==${ruffVersion}`];
    execFileSync('python3', pip, { stdio: 'inherit' });
  }
  return { shellcheck: 'shellcheck', ruff };
}
