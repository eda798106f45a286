import assert from 'node:assert/strict';
import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { chmod, mkdtemp, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { downloads, servers as mysqlServers } from '../../../libs/engines/mysql/local-programs.ts';
import { startScript as mysqlStart, restore } from '../../../libs/engines/mysql/pod/start.ts';
import { servers as postgresServers } from '../../../libs/engines/postgres/local-programs.ts';
import { programs } from '../../../libs/engines/postgres/pod/files.ts';
import { startScript as postgresStart, unpack } from '../../../libs/engines/postgres/pod/start.ts';
import { baseEnvironment, bubblewrapArguments } from '../../../libs/sandbox/node/bubblewrap.ts';
import type { Image } from '../../../libs/sandbox/node/images.ts';
import { download, foldersOf } from '../../../services/cli/toolchain/downloads.ts';
import { installedImages } from '../../../services/cli/toolchain/images.ts';
import { endChild } from '../../support/child.ts';
import { until } from '../../support/wait.ts';
import { type Measured, membersPassword, shell } from './measure.ts';

/** One member of each database on loopback, started by its own script. The rows compress to about a third. */

const host = '127.0.0.1';

export interface Database {
  host: string;
  isAlone?: true;
  fill(gib: number): Promise<void>;
  /** Updates every hundredth row, all over the table. */
  change(): Promise<void>;
  /** Writes `FOLDER/base.tar.zst` with the database's own tool. */
  backUpNatively(folder: string): Promise<Measured>;
  /** A checksum of the table. */
  digest(): Promise<string>;
  /** Replaces the server with one that starts from the fetched backup in this folder. */
  restart(fetched: string): Promise<void>;
}

export type Cleanup = (cleanup: () => unknown) => void;

interface Scripts {
  image: Image | undefined;
  start: string;
  restore: string;
  args: string[];
}

async function member(
  after: Cleanup,
  scripts: Scripts,
  variables: Record<string, string>,
  isUp: () => Promise<unknown>,
) {
  const { image = assert.fail('the server is not installed'), args } = scripts;
  const folder = await mkdtemp(join(tmpdir(), 'quorate-bench-member-'));
  await chmod(folder, 0o777);
  const env = {
    ...baseEnvironment('bench'),
    POD_IP: host,
    PASSWORD: 'app',
    MEMBERS_PASSWORD: membersPassword,
    SETTINGS: '',
    ...variables,
  };
  let server: ChildProcess | undefined;
  after(() =>
    endChild(server, 'SIGKILL').then(() => rm(folder, { recursive: true, force: true, maxRetries: 5 })),
  );
  async function start(script: string): Promise<void> {
    const command = ['sh', '-c', script.replaceAll('0.0.0.0', host), 'member', ...args];
    const box = {
      image,
      hostname: 'bench',
      mounts: [{ source: folder, target: '/data', readOnly: false }],
      workingDirectory: '/',
      command,
    };
    server = spawn('bwrap', bubblewrapArguments(box, process.getuid?.() !== 0), {
      env,
      stdio: ['ignore', 'ignore', 'pipe', 'pipe'],
    });
    let output = '';
    server.stderr?.on('data', (text) => (output += text));
    await until(
      'the server answers',
      () => (server?.exitCode === null ? isUp().then(Boolean, () => false) : assert.fail(output)),
      600_000,
    );
  }
  await start(scripts.start);
  return {
    folder,
    async restart(fetched: string) {
      await endChild(server, 'SIGKILL');
      await until('the server is gone', () => isUp().then(() => false, Boolean));
      const { uid } = await stat(join(folder, 'db'));
      await shell(`cd ${folder}; find . -mindepth 1 -delete; mv ${fetched}/backup .; chown -R ${uid} backup`);
      await start(
        `set -e; (${scripts.restore}\n)\nmv /data/restored /data/db; rm -r /data/backup\n${scripts.start}`,
      );
    },
  };
}

const run = promisify(execFile);

async function postgres(after: Cleanup): Promise<Database> {
  const env = { PGHOST: host, PGUSER: 'quorate-admin', PGPASSWORD: membersPassword, PGDATABASE: 'app' };
  const sql = async (...statements: string[]): Promise<string> =>
    (
      await run('psql', ['-XqtA', ...statements.flatMap((each) => ['-c', each])], {
        env: { ...process.env, ...env },
      })
    ).stdout;
  const { restart } = await member(
    after,
    {
      image: Object.values(await installedImages([postgresServers]))[0],
      start: postgresStart,
      restore: unpack,
      args: ['first'],
    },
    { PGUSER: 'postgres', PGHOST: '/data', PGPASSFILE: '/data/passwords' },
    () => sql('SELECT 1'),
  );
  return {
    host,
    isAlone: true,
    restart,
    async fill(gib) {
      await sql(
        `CREATE TABLE orders AS SELECT id, (random() * 1e6)::int AS customer, now() + id * interval '1 s' AS at,
          md5(id::text) AS token, 'open' AS state, 'to be delivered to the address of customer ' || id % 1000 AS note
          FROM generate_series(1, ${Math.round(gib * 6.6e6)}) id`,
        'ALTER TABLE orders ADD PRIMARY KEY (id)',
        'VACUUM (FREEZE, ANALYZE) orders',
        'CHECKPOINT',
      );
    },
    change: async () =>
      void (await sql(
        "UPDATE orders SET state = 'paid' WHERE id % 100 = 0",
        'VACUUM ANALYZE orders',
        'CHECKPOINT',
      )),
    digest: () => sql('SELECT count(*), sum(hashtext(orders::text)) FROM orders'),
    backUpNatively: (folder) =>
      shell(
        `${programs}; pg_basebackup -D ${folder} -Ft -X fetch -c fast --compress=client-zstd:1 --no-manifest`,
        env,
      ),
  };
}

async function mysql(after: Cleanup): Promise<Database> {
  const version = '8.4.2';
  await download('mysql', downloads, version);
  const bin = foldersOf('mysql', downloads, version)['/usr/local/bin'];
  const login = ['--no-defaults', `--host=${host}`, '--user=quorate', '--skip-column-names'];
  const sql = async (text: string): Promise<string> =>
    (await run(`${bin}/mysql`, [...login, '--execute', text], { env: { MYSQL_PWD: membersPassword } }))
      .stdout;
  const variables = {
    MY_CNF: '[mysqld]\ninnodb_redo_log_capacity=1G',
  };
  const { restart, folder: own } = await member(
    after,
    {
      image: (await installedImages([mysqlServers]))[`mysql:${version}`],
      start: mysqlStart,
      restore,
      args: ['1', host, randomUUID()],
    },
    variables,
    () => sql('SELECT 1'),
  );
  const unlogged = 'SET sql_log_bin = 0; SET cte_max_recursion_depth = 1000000;';
  return {
    host,
    restart,
    async fill(gib) {
      await sql(`SET GLOBAL super_read_only = OFF; ${unlogged} CREATE DATABASE shop;
        CREATE TABLE shop.orders (id INT PRIMARY KEY, token TEXT, state CHAR(4), note TEXT)`);
      for (let done = 0; done < gib * 2.3e6; done += 1e5)
        await sql(`${unlogged} INSERT INTO shop.orders WITH RECURSIVE n (id) AS
          (SELECT ${done} UNION ALL SELECT id + 1 FROM n WHERE id < ${done + 1e5 - 1})
          SELECT id, CONCAT(SHA2(id, 512), SHA2(-id, 256)), 'open',
            REPEAT(CONCAT('to be delivered to customer ', id % 1000), 6) FROM n`);
      await sql(`CHANGE REPLICATION SOURCE TO SOURCE_USER = 'quorate', SOURCE_PASSWORD = '${membersPassword}'
          FOR CHANNEL 'group_replication_recovery';
        SET GLOBAL group_replication_bootstrap_group = ON; START GROUP_REPLICATION`);
      await until('it is primary', async () => (await sql('SELECT @@super_read_only')).trim() === '0');
    },
    async change() {
      await sql("UPDATE shop.orders SET state = 'paid' WHERE id % 200 = 0");
      await sql("UPDATE shop.orders SET state = 'paid' WHERE id % 200 = 100");
    },
    digest: () =>
      sql('SELECT COUNT(*), SUM(CRC32(CONCAT(id, token, state))), @@gtid_executed FROM shop.orders'),
    // MySQL's own physical copy is a directory, so it takes a second step to get an archive.
    backUpNatively: (folder) =>
      shell(
        `${bin}/mysql ${login.join(' ')} --execute "CLONE LOCAL DATA DIRECTORY = '/data/cloned'"
        mkdir ${folder}; tar -cS -C ${own}/cloned . | zstd -q -1 -o ${folder}/base.tar.zst
        sync ${folder}/base.tar.zst; rm -r ${own}/cloned`,
        { MYSQL_PWD: membersPassword },
      ),
  };
}

export const databases: Record<string, (after: Cleanup) => Promise<Database>> = { postgres, mysql };
