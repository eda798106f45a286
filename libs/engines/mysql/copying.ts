import { lookup } from 'node:dns/promises';
import { existsSync } from 'node:fs';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import type { Access, Copy, Copying } from '../../engine/copying.ts';
import { messageOf } from '../../errors/catalogue.ts';
import { countLasting } from '../../members/backup/lasting.ts';
import { outputOf, settingsFile } from '../../members/backup/program.ts';
import { clientPort, dumpName, membersUser, restoredFolder } from './begin.ts';
import { connectMysql, sessionWith } from './client.ts';
import { createConnection } from './driver.ts';
import { mysqlError } from './errors.ts';
import { log, presentFile } from './log.ts';
import { isServing, type ServerFact } from './said.ts';
import { tablesOf } from './tables.ts';

/** How long a server may take to say how it is, in milliseconds. */
const answerTimeoutMs = 5000;

/** How long a replica may take to get what was confirmed by now, in milliseconds. Then the primary is copied itself. */
const catchUpMs = 10_000;

const program = 'mysqldump';

interface Server {
  host: string;
  said: ServerFact;
}

/** All data of a replica that has what was confirmed by now, as SQL; or of the primary, where there is none. */
export const copying: Copying = {
  program,
  smallest: { members: 1 },

  async copy(hosts, access) {
    const asked = await Promise.allSettled(hosts.map((host) => serverAt(host, access)));
    const servers = asked.flatMap((each) => (each.status === 'fulfilled' ? [each.value] : []));
    const serving = servers.filter(({ said }) => isServing(said));
    const primary = serving.find(({ said }) => said.isPrimary);
    if (!primary) {
      const why = asked.flatMap((each) => (each.status === 'rejected' ? [messageOf(each.reason)] : []));
      throw mysqlError('MYSQL_UNREACHABLE', ['no primary among those that answer', ...why].join('; '));
    }
    const logFile = await fileAt(primary.host, access);
    for (const replica of serving.filter((server) => server !== primary))
      if (await catchesUp(replica.host, access)) return { ...(await copyOf(replica, access)), ...logFile };
    return { ...(await copyOf(primary, access)), ...logFile };
  },

  log,

  copyOf: async (host, access) => copyOf(await serverAt(host, access), access),

  hasBegun: (folder) => existsSync(join(folder, 'db')),

  /** The image of the member has made a database of it. */
  async settle(folder) {
    const [data, restored] = [join(folder, 'db'), join(folder, restoredFolder)];
    if (!existsSync(data) && existsSync(restored)) await rename(restored, data);
    for (const left of ['backup', restoredFolder])
      await rm(join(folder, left), { recursive: true, force: true });
  },
};

const copyOf = async ({ host, said }: Server, access: Access): Promise<Copy> => ({
  version: said.version,
  from: host.split('.')[0] ?? host,
  parts: [{ name: dumpName, open: () => Readable.from(dumpOf(host, access), { objectMode: false }) }],
  ...(await countLasting(() => tablesOf(host, access))),
});

async function serverAt(host: string, { password, signal }: Access): Promise<Server> {
  const server = connectMysql(host, { timeoutMs: answerTimeoutMs, signal, password });
  return { host, said: await server.look().finally(() => server.close()) };
}

/** Whether it has all in time that was confirmed before: a read of this consistency waits for that. */
async function catchesUp(host: string, { password }: Access): Promise<boolean> {
  const session = await createConnection(sessionWith({ host, password })).catch(() => undefined);
  if (!session) return false;
  try {
    await session.query("SET SESSION group_replication_consistency = 'BEFORE'");
    await session.query({ sql: 'SELECT COUNT(*) FROM mysql.user', timeout: catchUpMs });
    return true;
  } catch {
    return false;
  } finally {
    session.destroy();
  }
}

/** Whoever has seen its name there has all that is in files before it. */
async function fileAt(host: string, { password }: Access): Promise<Pick<Copy, 'logFile'>> {
  const session = await createConnection(sessionWith({ host, password }));
  try {
    const logFile = await presentFile(session);
    return logFile === undefined ? {} : { logFile };
  } finally {
    session.destroy();
  }
}

/** The users are in it, and which transactions it has: whoever begins with it lets others copy all of it, too. */
async function* dumpOf(host: string, { password = '', signal }: Access) {
  const { address } = await lookup(host);
  const settings = ['[client]', `user=${membersUser}`, `password="${password}"`, ''].join('\n');
  const args = [
    ...[
      `--defaults-file=${settingsFile}`,
      `--host=${address}`,
      `--port=${clientPort}`,
      '--ssl-mode=REQUIRED',
    ],
    ...['--all-databases', '--single-transaction', '--routines', '--events', '--triggers'],
    // With the place in its log, mysqldump flushes tables on this server alone.
    ...['--hex-blob', '--set-gtid-purged=ON', '--source-data=2', '--max-allowed-packet=1G'],
  ];
  yield* outputOf(program, args, settings, signal);
}
