import { spawn } from 'node:child_process';
import { machine } from './find.ts';

/** The command prefix that gains root. `undefined` if there is none. */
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
 * Installs Debian packages without starting or enabling their services, because Quorate starts its own. Returns
 * apt-get's exit code and output.
 */
export function installPackages(
  packages: readonly string[],
  privilege: readonly string[],
): Promise<ExecResult> {
  return run([...privilege, '/bin/sh', '-c', installScript, 'quorate-install', ...packages]);
}

/**
 * The whole script runs as root, so that it can always clean up. Exit code 101 from /usr/sbin/policy-rc.d stops
 * invoke-rc.d(8) from starting a service. An existing policy is kept. Under systemd, packages enable their units
 * regardless.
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

interface ExecResult {
  exitCode: number;
  output: string;
}

function run([program = '', ...parameters]: readonly string[]): Promise<ExecResult> {
  return new Promise((resolve) => {
    const child = spawn(program, parameters, { stdio: ['ignore', 'pipe', 'pipe'] });
    let output = '';
    for (const stream of [child.stdout, child.stderr])
      stream.on('data', (chunk: Buffer) => {
        output += chunk;
      });
    // The shell's exit code for a missing program.
    child.once('error', () => resolve({ exitCode: 127, output }));
    child.once('close', (code) => resolve({ exitCode: code ?? 1, output }));
  });
}
