import { randomUUID } from 'node:crypto';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { messageOf, QuorateError } from '../../../libs/errors/catalogue.ts';
import type { Shell } from '../../../libs/reconciler/shell.ts';
import { attach } from '../remote/attach.ts';
import { attachKubectl, execIn, forwardPort, type PodName } from '../remote/kubectl.ts';
import { logTo } from '../show/log.ts';

/** The ways to start a database's client, see `Shell`. Each returns its exit code. No argument holds a password. */

type Container = PodName & { container: string };

/** The entries of the Secret `<name>-app`. */
type Binding = Record<string, string | undefined>;

export const execCommand = ({ namespace, name, container }: Container, command: string[]): Promise<number> =>
  attachKubectl([
    ...['exec', '--stdin', ...(process.stdin.isTTY && process.stdout.isTTY ? ['--tty'] : [])],
    ...[`--namespace=${namespace}`, `--container=${container}`, name, '--', ...command],
  ]);

/** Shell assignments, which libs/members/scripts/shell-login.sh reads. `member` is the host of a chosen member. Pure. */
export function loginText(binding: Binding, member: string | undefined): string {
  const { host, port, username, password, database, uri, 'ca.crt': authority } = binding;
  const variables = {
    DB_HOST: member ?? host,
    DB_MEMBER: member,
    DB_PORT: port,
    DB_USER: username,
    DB_PASSWORD: password,
    DB_NAME: database,
    DB_URI: uri,
    DB_CA_TEXT: authority,
  };
  return Object.entries(variables)
    .map(([name, value = '']) => `${name}='${value.replaceAll("'", `'\\''`)}'\n`)
    .join('');
}

/** The login travels on the standard input of a first command, because the client needs the terminal. */
export async function runScript(
  pod: Container,
  script: string,
  binding: Binding,
  member: string | undefined,
  args: string[],
): Promise<number> {
  // In memory, and writable with a read-only root file system or a full volume.
  const folder = `/dev/shm/quorate-shell-${randomUUID()}`;
  const receive = ['sh', '-c', 'umask 077 && mkdir "$0" && cat >"$0/login"', folder];
  await execIn(pod, pod.container, receive, loginText(binding, member)).catch(
    (error: { stderr?: string }) => {
      throw new QuorateError('COMMAND_FAILED', error.stderr?.trim() || messageOf(error));
    },
  );
  return execCommand(pod, ['sh', '-c', script, 'shell', folder, ...args]);
}

export async function runLocally(
  pod: PodName,
  { program, variables }: NonNullable<Shell['local']>,
  binding: Binding,
  args: string[],
): Promise<number> {
  const { port, username: user, password, 'ca.crt': authority } = binding;
  const folder = await mkdtemp(join(tmpdir(), 'quorate-shell-'));
  const stop = new AbortController();
  try {
    const caFile = authority && join(folder, 'ca.crt');
    if (caFile) await writeFile(caFile, authority);
    const forwarding = { log: logTo(console.error), signal: stop.signal };
    const localPort = await forwardPort(async () => pod, Number(port), forwarding).catch((error: unknown) => {
      throw new QuorateError('COMMAND_FAILED', `no port-forward to ${pod.name}`, {}, error);
    });
    const login = variables({ address: `127.0.0.1:${localPort}`, user, password, caFile });
    return await attach(program, args, { ...process.env, ...login });
  } finally {
    stop.abort();
    await rm(folder, { recursive: true, force: true });
  }
}
