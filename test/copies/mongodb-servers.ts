import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { MongoClient } from 'mongodb';
import { backupDriver } from '../../libs/engines/mongodb/backup/index.ts';
import { downloads as current } from '../../libs/engines/mongodb/local-programs.ts';
import { dataFolder, restore } from '../../libs/engines/mongodb/pod/start.ts';
import type { BackupAccess } from '../../libs/reconciler/backup.ts';
import { download, foldersOf, isDownloaded } from '../../services/cli/toolchain/downloads.ts';
import { oldServers } from '../e2e/old-mongodb/servers.ts';
import { bound, endChild } from '../support/child.ts';
import { stopMongodOnExit } from '../support/mongod.ts';
import { loopbackHosts } from '../support/start-script.ts';
import { until } from '../support/wait.ts';

/** Replica sets with a members' key, and standalone servers, on loopback. */

const version = process.env['MONGODB_VERSION'] ?? '8.0.23';
const downloads = (version in current.lists ? current : oldServers.downloads) ?? current;
if (!isDownloaded('mongo', downloads, version)) await download('mongo', downloads, version, () => {});
const PATH = `${foldersOf('mongo', downloads, version)['/usr/local/bin']}:${process.env['PATH']}`;
// mongorestore turns the path of a socket to lower case.
const root = join(tmpdir(), `quorate-copies-${process.pid}`);
after(() => rmSync(root, { recursive: true, force: true }));

export const newFolder = (): string => join(root, randomUUID().slice(0, 8));

export interface ReplicaSet {
  /** The first is the primary. */
  hosts: string[];
  folders: string[];
  client: MongoClient;
  access: BackupAccess;
}

export async function startSet(t: TestContext, folders: string[]): Promise<ReplicaSet> {
  const hosts = loopbackHosts(folders.length);
  const password = randomUUID().slice(0, 8);
  const client = new MongoClient(`mongodb://__system:${password}@${hosts[0]}/?authSource=local`, {
    directConnection: true,
    serverSelectionTimeoutMS: 180_000,
  });
  t.after(() => client.close());
  for (const [index, cwd] of folders.entries()) {
    mkdirSync(join(cwd, 'db'), { recursive: true });
    writeFileSync(join(cwd, 'key'), password, { mode: 0o600 });
    const flags = `--dbpath db --logpath log --keyFile key --replSet rs --nounixsocket --bind_ip ${hosts[index]}`;
    const [program = '', ...args] = [...bound, 'mongod', ...flags.split(' ')];
    const server = spawn(program, args, { cwd, env: { PATH }, stdio: 'ignore' });
    t.after(() => {
      const fatal = readFileSync(join(cwd, 'log'), 'utf8').match(/.*"s":"F".*/g) ?? [];
      for (const line of fatal.slice(0, 3)) t.diagnostic(line);
    });
    t.after(() => endChild(server, 'SIGKILL'));
  }
  const admin = client.db('admin');
  const members = hosts.map((host, _id) => ({ _id, host, priority: _id === 0 ? 1 : 0 }));
  await until(
    'all members listen',
    () => admin.command({ replSetInitiate: { _id: 'rs', members } }).catch(() => false),
    180_000,
  );
  await until(
    'it is the primary',
    async () => (await admin.command({ hello: 1 }))['isWritablePrimary'],
    180_000,
  );
  return { hosts, folders, client, access: { password, signal: t.signal } };
}

export interface Standalone {
  host: string;
  /** The first call starts it. A later one ends it by SIGKILL, if it still runs. */
  restart(flags?: string[]): Promise<void>;
  process(): ChildProcess | undefined;
}

export function standalone(t: TestContext): Standalone {
  const [cwd, [host = '']] = [newFolder(), loopbackHosts(1)];
  mkdirSync(join(cwd, 'db'), { recursive: true });
  let server: ChildProcess | undefined;
  t.after(() => endChild(server, 'SIGKILL'));
  return {
    host,
    process: () => server,
    async restart(more = []) {
      await endChild(server, 'SIGKILL');
      const flags = `--dbpath db --logpath log --nounixsocket --bind_ip ${host}`.split(' ');
      const [program = '', ...args] = [...bound, 'mongod', ...flags, ...more];
      server = spawn(program, args, { cwd, env: { PATH }, stdio: 'ignore' });
      await using client = new MongoClient(`mongodb://${host}`, { serverSelectionTimeoutMS: 180_000 });
      await client.connect();
    },
  };
}

function runRestore(folder: string, prelude = ''): Promise<unknown> {
  const script = `${stopMongodOnExit}\n${prelude}\n${restore.replaceAll(dataFolder, folder)}`;
  return promisify(execFile)('sh', ['-c', script, 'restore'], { env: { PATH } });
}

/** Starts a member from the backup in this folder, by the members' restore script. A second run is as after a crash. */
export async function restored(t: TestContext, folder: string, runs = 1): Promise<ReplicaSet> {
  for (const _run of Array(runs))
    await runRestore(folder).catch(({ stdout, stderr }) => {
      throw new Error(`the restore failed: ${stdout}${stderr}`);
    });
  await backupDriver.settle?.(folder);
  return startSet(t, [folder]);
}

/** Runs the restore script until just before the end of an archived file, another one each time, and kills its server. */
export async function interruptReplay(folder: string): Promise<void> {
  const interrupted = `mongorestore() {
    [ "$5" = --oplogFile ] && mkdir "cut-$(basename "$file")" || { command mongorestore "$@"; return; }
    head -c -1 "$6" >restored/cut.bson
    command mongorestore "$1" "$2" "$3" "$4" "$5" restored/cut.bson "$7" "$8"
    send backup/log/fsync
    kill -9 "$(cat $data/mongod.lock)"
    flock $data/mongod.lock true
    trap - EXIT
    exit 137
  }`;
  await assert.rejects(runRestore(folder, interrupted), { code: 137 });
}
