import { spawn } from 'node:child_process';
import { machine } from './find.ts';

/** The command prefix that makes root of us; `undefined` where there is none. */
export type Privilege = readonly string[] | undefined;

/** None is needed for root itself. sudo is not even tried unless `mayUseSudo` agrees; at a terminal it may ask for a password. */
export async function findPrivilege(
  mayUseSudo: () => Promise<boolean>,
  uid = process.getuid?.(),
): Promise<Privilege> {
  if (uid === 0) return [];
  if (!(await mayUseSudo())) return undefined;
  const sudo = process.stdin.isTTY ? ['sudo'] : ['sudo', '-n'];
  return (await run([...sudo, 'true'])).exitCode === 0 ? sudo : undefined;
}

/** Whether packages come from apt on this machine. */
export function hasApt(): boolean {
  return machine.isProgram('/usr/bin/apt-get');
}

/**
 * Installs Debian packages with one call of apt-get. None of the services that the packages bring is started, now or
 * at the next boot: Quorate starts its own, and nothing else on the machine may be touched. Returns apt-get's exit code
 * and output.
 */
export function installPackages(packages: readonly string[], privilege: readonly string[]): Promise<Ran> {
  return run([...privilege, '/bin/sh', '-c', installScript, 'quorate-install', ...packages]);
}

/**
 * Runs as root as a whole, so that what it sets up it also takes away, however it ends. invoke-rc.d asks
 * /usr/sbin/policy-rc.d before it starts a service, and 101 forbids it (invoke-rc.d(8)); an administrator's own policy
 * is left as it is. Under systemd, packages enable their units for the next boot, policy or not.
 */
const installScript = `
set -u
export DEBIAN_FRONTEND=noninteractive
policy=/usr/sbin/policy-rc.d
if (set -C; printf '#!/bin/sh\\nexit 101\\n' > "$policy") 2>/dev/null; then
  trap 'rm -f "$policy"' EXIT
  trap 'exit 130' INT TERM HUP
  chmod 755 "$policy"
fi

fresh=
for package in "$@"; do
  dpkg-query --show --showformat='\${db:Status-Status}' "$package" 2>/dev/null | grep -qx installed ||
    fresh="$fresh $package"
done

update() { apt-get --option DPkg::Lock::Timeout=120 --quiet update; }
install() { apt-get --option DPkg::Lock::Timeout=120 --quiet --yes --no-install-recommends install "$@"; }

if apt-cache show "$@" >/dev/null 2>&1; then
  # The lists may be so old that the mirror no longer has what they name.
  install "$@" || { update && install "$@"; }
else
  update && install "$@"
fi
result=$?

if [ -d /run/systemd/system ]; then
  for package in $fresh; do
    for unit in $(dpkg --listfiles "$package" 2>/dev/null | sed -n 's|^.*/systemd/system/\\([^/@]*\\.service\\)$|\\1|p'); do
      systemctl disable --now "$unit" >/dev/null 2>&1
    done
  done
fi
exit $result
`;

interface Ran {
  exitCode: number;
  output: string;
}

function run([program = '', ...parameters]: readonly string[]): Promise<Ran> {
  return new Promise((resolve) => {
    const child = spawn(program, parameters, { stdio: ['ignore', 'pipe', 'pipe'] });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => {
        output += chunk;
      });
    // 127 is what a shell says of a program that is not there.
    child.once('error', () => resolve({ exitCode: 127, output }));
    child.once('close', (code) => resolve({ exitCode: code ?? 1, output }));
  });
}
