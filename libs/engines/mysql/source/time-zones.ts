import { driver } from '../client/driver.ts';
import { withOwnWrites } from '../client/read-only.ts';
import type { Session } from './sessions.ts';

/** A transaction names the time zone of its session, and fails on a replica that does not know it. */

export const unknownTimeZone = 1298;

const tables = ['', '_name', '_transition', '_transition_type', '_leap_second'].map(
  (end) => `mysql.time_zone${end}`,
);

const rowsPerInsert = 10_000;

/** The member's session must be able to write. */
export async function copyTimeZones(source: Session, { ask }: Session): Promise<void> {
  await ask('BEGIN');
  try {
    for (const table of tables) {
      await ask(`DELETE FROM ${table}`);
      for (let offset = 0; ; offset += rowsPerInsert) {
        const rows = await source.ask(
          `SELECT * FROM ${table} ORDER BY 1, 2 LIMIT ${offset}, ${rowsPerInsert}`,
        );
        if (rows.length === 0) break;
        await ask(`INSERT INTO ${table} VALUES ${driver().escape(rows.map(Object.values))}`);
      }
    }
    await ask('COMMIT');
  } finally {
    await ask('ROLLBACK');
  }
}

/** For zones that were loaded after the first copy. A migration filters them out of the binlog. */
export async function updateTimeZones(source: Session, member: Session): Promise<void> {
  if (await lacksTimeZones(source, member))
    await withOwnWrites(member.ask, () => copyTimeZones(source, member));
}

export const lacksTimeZones = async (source: Session, member: Session): Promise<boolean> =>
  (await countAt(source)) > (await countAt(member));

const countAt = async ({ one }: Session): Promise<number> =>
  (await one<{ count: number }>('SELECT COUNT(*) AS count FROM mysql.time_zone_name')).count;
