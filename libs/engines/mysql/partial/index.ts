import {
  type Aside,
  asideDatabase,
  type ClusterAccess,
  type Part,
  type PartialDriver,
  type PartTarget,
  refusal,
  stagingName,
} from '../../../sdk/internal/engine.ts';
import { allOf, isPlainName } from '../client/accounts.ts';
import { volumeOf } from '../client/volume.ts';
import { primaryOf } from '../contents/index.ts';
import { takeOver } from '../source/copy.ts';
import { assertPrimary, serverAt } from '../source/group.ts';
import { atHost, ignoring, keptOpen, quoted, type Session, systemDatabases } from '../source/sessions.ts';
import { hasDatabase, hasTable } from './catalog.ts';
import { dropsIn } from './drops.ts';
import { exchange, type MysqlPlan } from './exchange.ts';
import { revokeCopy } from './grants.ts';
import { type Opener, openSource } from './load.ts';

/**
 * Restores one database or table. MySQL cannot rename a database, but RENAME TABLE moves any number of tables between databases at once.
 * So only tables are staged. Triggers, views, routines and events cannot be moved, and are created again.
 */

async function openerFor({ hosts, access }: ClusterAccess): Promise<Opener & { host: string }> {
  const host = await primaryOf(hosts, access);
  const open: Opener = (options = { timeoutMs: 0 }) =>
    keptOpen((run) => atHost(host, access, run, options), access.signal);
  return Object.assign(open, { host });
}

export const partialDriver: PartialDriver = {
  async open(cluster, part) {
    if (`${systemDatabases} 'quorate'`.includes(`'${part.database}'`))
      throw refusal(`${part.database} is one of the server's own databases: restore the whole cluster`);
    const open = await openerFor(cluster);
    const [own, session] = [await open({ timeoutMs: 10_000 }), await open()];
    // A new primary may still have a backlog to apply.
    await own.ask("SET SESSION group_replication_consistency = 'BEFORE_ON_PRIMARY_FAILOVER'");
    // It idles while the rows are loaded and compared.
    await session.ask('SET SESSION wait_timeout = 31536000, foreign_key_checks = OFF');
    const takeOverAll = async (): Promise<void> => {
      for (const lock of locksOf(part)) {
        const { id } = await session.one<{ id: number | null }>(
          `SELECT NULLIF(IS_USED_LOCK('${lock}'), CONNECTION_ID()) AS id`,
        );
        // 1094: it has just ended.
        if (id !== null) await session.ask(`KILL ${Number(id)}`).catch(ignoring(1094));
      }
      await session.ask(`DO GET_LOCK('${locksOf(part)[0]}', 60)`);
    };
    async function drop(aside: Aside): Promise<void> {
      const name = asideDatabase(part, aside);
      await session.ask(`DROP DATABASE IF EXISTS ${quoted(name)}`);
      await revokeCopy(session, name);
    }
    const target: PartTarget<MysqlPlan> = {
      journal: journalOf(await open({ timeoutMs: 10_000 }), part),
      assertPrimary: async () => assertPrimary(await serverAt(own), open.host),
      volume: () => volumeOf(session.ask),
      async exists(name) {
        await assertUsable(session, part, name);
        return part.table === undefined ? hasDatabase(session, name) : hasTable(session, part.database, name);
      },
      async openSource(scratch, destination) {
        await takeOverAll();
        const lockLoader = (loader: Session): Promise<void> => takeOver(loader, locksOf(part)[1]);
        return openSource({
          part,
          destination,
          session,
          open,
          openScratch: await openerFor(scratch),
          lockLoader,
        });
      },
      async discard() {
        await takeOverAll();
        await session.ask(`DROP DATABASE IF EXISTS ${stagingName(part)}`);
      },
      async publish(move) {
        await takeOverAll();
        const moved = await exchange(session, part, move, 'replaced');
        await session.ask(`DROP DATABASE IF EXISTS ${stagingName(part)}`);
        return moved;
      },
      async undo(move) {
        await takeOverAll();
        const moved = await exchange(session, part, move, 'undone');
        await drop('replaced');
        return moved;
      },
      drop,
    };
    return target as PartTarget;
  },

  drops: dropsIn,
};

/** Each of an attempt's two writing sessions holds one, by which the next attempt finds it. */
const locksOf = ({ id }: Part): [string, string] => [`quorate.restore.${id}`, `quorate.load.${id}`];

async function assertUsable(session: Session, part: Part, name: string): Promise<void> {
  if ([...name].length > 64) throw refusal(`${name} is longer than MySQL's 64 characters`);
  if (part.table !== undefined && !(await hasDatabase(session, part.database)))
    throw refusal(`there is no database ${part.database}: restore the whole database`);
  if (part.table !== undefined || name === part.database) return;
  if (!isPlainName(name))
    throw refusal(`${name} may have only letters, digits, "_" and "-": choose another name with "as"`);
  await allOf(session.ask, name).catch((error: unknown) =>
    Promise.reject(error instanceof RangeError ? refusal(error.message) : error),
  );
}

/** Beside the archiver's table. No user has a privilege there. */
function journalOf({ ask }: Session, { id }: Part): PartTarget['journal'] {
  // No such database, or no such table.
  const read = (): Promise<{ entry: string }[] | undefined> =>
    ask<{ entry: string }>('SELECT entry FROM quorate.restores WHERE id = ?', [id]).catch(
      ignoring(1049, 1146),
    );
  return {
    read: async () => (await read())?.[0]?.entry,
    async write(entry) {
      if (!(await read())) {
        await ask('CREATE DATABASE IF NOT EXISTS quorate');
        await ask(
          'CREATE TABLE IF NOT EXISTS quorate.restores (id CHAR(16) PRIMARY KEY, entry LONGTEXT NOT NULL) CHARACTER SET utf8mb4',
        );
      }
      await ask('REPLACE INTO quorate.restores VALUES (?, ?)', [id, entry]);
    },
  };
}
