import type { ChildProcess } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { chmodSync, chownSync, existsSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { bound, endChild, spawnAsContainer } from './child.ts';

/** Runs members' start scripts on loopback. As root, it runs them as a restricted pod would: see `asPod`. */

const isRoot = process.getuid?.() === 0;
const fsGroup = 54_320;

/** Without capabilities. */
const asPod = (uid: number): string[] =>
  isRoot ? ['setpriv', `--reuid=${uid}`, `--regid=${fsGroup}`, '--clear-groups', '--'] : [];

/** This machine's files, and the folder at /data. */
function withDataFolder(folder: string): string[] {
  const others = readdirSync('/').filter(
    (name) => !['data', 'dev', 'proc'].includes(name) && existsSync(`/${name}`),
  );
  return [
    ...[process.env['BWRAP'] ?? 'bwrap', '--die-with-parent', '--unshare-pid', '--unshare-ipc'],
    ...others.flatMap((name) => ['--bind', `/${name}`, `/${name}`]),
    ...['--dev', '/dev', '--chmod', '1777', '/dev/shm', '--proc', '/proc', '--bind', folder, '/data', '--'],
  ];
}

/** Members use fixed ports, so each gets an address of its own. */
export function loopbackHosts(count: number): string[] {
  const network = `127.${randomInt(200, 255)}.${randomInt(1, 255)}`;
  return Array.from({ length: count }, (_, index) => `${network}.${index + 1}`);
}

export interface ScriptedMember {
  host: string;
  /** In place of `/data`. */
  folder: string;
  /** Ends the running process, if any, and starts this one on the same data. */
  start(script: string, args: string[], variables: Record<string, string>): Promise<void>;
  stop(): Promise<void>;
  output(): string;
}

/** The default uid has no passwd entry. `mountsData`: for SQL that names /data too. `stop` then kills the server. */
export function scriptedMember(
  t: TestContext,
  host: string,
  uid = 54_321,
  { mountsData = false } = {},
): ScriptedMember {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-member-'));
  if (isRoot) chownSync(folder, 0, fsGroup);
  chmodSync(folder, 0o2775);
  let child: ChildProcess | undefined;
  let output = '';
  t.after(async () => {
    await endChild(child, 'SIGKILL');
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  });
  return {
    host,
    folder,
    output: () => output,
    stop: () => endChild(child, 'SIGTERM'),
    async start(script, args, variables) {
      await endChild(child, 'SIGTERM');
      const text = script.replaceAll(/\/data\b/g, folder).replaceAll('0.0.0.0', host);
      const command = [
        ...(mountsData ? withDataFolder(folder) : []),
        ...asPod(uid),
        ...bound,
        'sh',
        '-c',
        text,
        'member',
        ...args,
      ];
      child = spawnAsContainer(command, { env: { PATH: `${process.env['PATH']}:/usr/sbin`, ...variables } });
      for (const stream of [child.stdout, child.stderr])
        stream?.on('data', (text: Buffer) => {
          output += text;
        });
    },
  };
}
