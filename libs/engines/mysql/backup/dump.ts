import { lookup } from 'node:dns/promises';
import { pipeline, Readable } from 'node:stream';
import { finished } from 'node:stream/promises';
import { createGunzip, createGzip } from 'node:zlib';
import { messageOf } from '../../../errors/catalogue.ts';
import { outputOf, settingsFile } from '../../../members/backup/program.ts';
import type { Access, WholeCheck } from '../../../reconciler/backup.ts';
import { loadingProgram } from '../compat/restore.ts';
import { mysqlError } from '../errors.ts';
import { clientPort, membersUser } from '../pod/start.ts';
import { unlistedOf } from '../unlisted.ts';

/** What mysqldump writes, and how the client of MySQL loads it again. */

export const dumpingProgram = 'mysqldump';

/** What one of MySQL's own programs writes that comes to this server. */
async function* run(program: string, host: string, args: string[], access: Access, input?: Readable) {
  const { address } = await lookup(host);
  const settings = ['[client]', `user=${membersUser}`, `password="${access.password ?? ''}"`, ''].join('\n');
  const coming = [`--defaults-file=${settingsFile}`, `--host=${address}`, `--port=${clientPort}`];
  const all = [...coming, '--ssl-mode=REQUIRED', '--max-allowed-packet=1G', ...args];
  yield* outputOf(program, all, settings, access.signal, input);
}

/** The ends of a trigger and of an event whose body ends in a semicolon. Rows have no line breaks of their own. */
const badEnds = ['; */;;\n', '; */ ;;\n'];

const heldBack = Math.max(...badEnds.map(({ length }) => length));

/**
 * A client with multiple statements leaves the semicolon in the body. mysqldump puts it inside a version comment, and the server then
 * refuses the rest of that comment.
 */
export async function* withoutStraySemicolons(blocks: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  let rest = Buffer.alloc(0);
  for await (const block of blocks) {
    const text = Buffer.concat([rest, block]);
    for (const end of badEnds)
      for (let at = text.indexOf(end); at >= 0; at = text.indexOf(end, at + 1)) text.write(' ', at);
    rest = text.subarray(-heldBack);
    if (text.length > heldBack) yield text.subarray(0, -heldBack);
  }
  yield rest;
}

const dump = (host: string, access: Access, args: string[]): Readable =>
  Readable.from(
    withoutStraySemicolons(
      run(
        dumpingProgram,
        host,
        ['--single-transaction', '--routines', '--triggers', '--hex-blob', ...args],
        access,
      ),
    ),
    { objectMode: false },
  );

/**
 * The users are in it, and which transactions it has: whoever begins with it lets others copy all of it, too. With the place in its log,
 * mysqldump flushes tables on this server alone.
 */
export function dumpAll(host: string, access: Access): Readable {
  async function* blocks() {
    yield await unlistedOf(host, access);
    yield* dump(host, access, ['--all-databases', '--events', '--set-gtid-purged=ON', '--source-data=2']);
  }
  return Readable.from(blocks(), { objectMode: false });
}

/** Whoever reads it hears of a failure. */
const told = () => undefined;

/**
 * With gzip, for a cluster that runs. Scheduled events are left out: a replica does not know which of them are off.
 * A client may write a row before it is loaded, which must not end the load.
 */
export const dumpDatabases = (host: string, names: string[], access: Access): Readable =>
  pipeline(
    dump(host, access, ['--set-gtid-purged=OFF', '--replace', '--databases', '--', ...names]),
    createGzip(),
    told,
  );

/** A file of gzip can be whole while the dump in it is not. mysqldump writes this line when it has all. */
const lastLine = /\n-- Dump completed[^\n]*\n$/;

export function checkDump(): WholeCheck {
  const unpacked = createGunzip();
  let end = '';
  unpacked.on('data', (block: Buffer) => {
    end = (end + block.subarray(-100).toString('latin1')).slice(-100);
  });
  const isRead = finished(unpacked).then(
    () => true,
    () => false,
  );
  return {
    async update(block) {
      if (unpacked.destroyed || unpacked.write(block)) return;
      await new Promise<void>((resolve) => {
        const goOn = () => {
          unpacked.off('drain', goOn).off('close', goOn);
          resolve();
        };
        unpacked.on('drain', goOn).on('close', goOn);
      });
    },
    async isWhole() {
      unpacked.end();
      return (await isRead) && lastLine.test(end);
    },
  };
}

/** The connection (2000 to 2099), an ending server, a lock, a member that leads no more, a group that has rolled back. */
const passing = /ERROR (20\d\d|1053|1205|1213|1290|1836|3100|3101)\b/;

/**
 * Runs a file of `dumpDatabases` at this server. Each table in it is dropped and made again, so a load that broke off can be repeated.
 * Throws MYSQL_REFUSED where it would fail again.
 */
export async function loadDatabases(host: string, file: Readable, access: Access): Promise<void> {
  // No command of the client in the file counts; and of two loads, one waits for the other.
  const args = ['--binary-mode', '--skip-reconnect', "--init-command=DO GET_LOCK('quorate.load', -1)"];
  try {
    for await (const _answer of run(
      loadingProgram,
      host,
      args,
      access,
      pipeline(file, createGunzip(), told),
    ));
  } catch (error) {
    access.signal.throwIfAborted();
    const words = messageOf(error);
    const [refusal] = passing.test(words) ? [] : (/ERROR \d+[^:]*/.exec(words) ?? []);
    // MySQL quotes rows, which belong into no status and no record.
    if (refusal) console.error(words);
    const why = refusal ? `${refusal}, see the log of the pod` : words;
    throw mysqlError(
      refusal ? 'MYSQL_REFUSED' : 'MYSQL_UNREACHABLE',
      `some tables may be replaced already: ${why}`,
    );
  }
}
