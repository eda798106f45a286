import { type PartialDriver, type PartTarget, refusal } from '../../../sdk/internal/engine.ts';
import { sqlRunner } from '../client/connection.ts';
import { volumeOf } from '../client/disk-space.ts';
import type { Database } from '../source/connections.ts';
import { databaseTarget } from './database.ts';
import { dropsIn } from './drops.ts';
import { connectSide, optionsOf } from './side.ts';
import { tableTarget } from './table.ts';

/** Restores one database or table. A database is staged under another name, and a table in a schema of its own. */

export const partialDriver: PartialDriver = {
  async open(cluster, part) {
    if (['postgres', 'template0', 'template1'].includes(part.database) && part.table === undefined)
      throw refusal(
        `${part.database} is one of PostgreSQL's own databases: restore its tables, or the whole cluster`,
      );
    const side = await connectSide(cluster, part);
    const own = side.newServer()();
    const target =
      part.table === undefined ? databaseTarget(side, part) : tableTarget(side, part, part.table);
    return {
      ...target,
      journal: journalOf(own, part.id),
      async assertPrimary() {
        if ((await own.ask('SELECT WHERE NOT pg_is_in_recovery()')).length === 0)
          throw new Error(`${side.host} is not the primary`);
      },
      volume: () => volumeOf(sqlRunner(side.host, optionsOf(side))),
    } as PartTarget;
  },

  drops: dropsIn,
};

/** In the database `postgres`. A setting, as for Quorate's other marks, would show every user another team's schema. */
function journalOf(server: Database, id: string): PartTarget['journal'] {
  const exists = async (): Promise<boolean> =>
    (await server.ask(`SELECT WHERE to_regclass('quorate.restores') IS NOT NULL`)).length > 0;
  return {
    async read() {
      if (!(await exists())) return undefined;
      return (
        await server.ask<{ entry: string }>('SELECT entry FROM quorate.restores WHERE id = $1', [id])
      )[0]?.entry;
    },
    async write(entry) {
      if (!(await exists()))
        await server.ask(`SELECT pg_advisory_xact_lock(hashtext('quorate.restores')); CREATE SCHEMA IF NOT EXISTS quorate;
          CREATE TABLE IF NOT EXISTS quorate.restores (id text PRIMARY KEY, entry text NOT NULL)`);
      await server.ask(
        'INSERT INTO quorate.restores VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET entry = $2',
        [id, entry],
      );
    },
  };
}
