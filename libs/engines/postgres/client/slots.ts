import { memberSlotPrefix, raisedMark } from '../slots.ts';
import type { RunSql } from './connection.ts';
import { escapeLiteral } from './driver.ts';

/** The slot sync worker connects to a database. Physical replication ignores it. */
export const withDatabase = ' dbname=postgres';

export interface SlotAdmin {
  /** Ensures exactly these physical member slots. Logical consumers wait for them. */
  keepMemberSlots(names: string[]): Promise<void>;
  /** Makes a replica stream from this slot and sync logical slots. An empty name disables both. */
  streamFrom(slot: string): Promise<void>;
  /** Drops a replica's stale slots, which would retain WAL forever. */
  dropSlots(names: string[]): Promise<void>;
  /** Overrides `wal_keep_size`. `null` takes that back. */
  keepWal(sizeMib: number | null): Promise<void>;
}

const listOf = (names: string[]): string =>
  `ARRAY[${names.map((name) => escapeLiteral(name)).join(', ')}]::text[]`;

export function slotAdmin(ask: RunSql, awaitTrue: (expression: string) => Promise<boolean>): SlotAdmin {
  async function set(settings: Record<string, string | undefined>): Promise<void> {
    for (const [name, value] of Object.entries(settings))
      await ask(value ? `ALTER SYSTEM SET ${name} = ${escapeLiteral(value)}` : `ALTER SYSTEM RESET ${name}`);
    await ask('SELECT pg_reload_conf()');
  }
  async function drop(condition: string): Promise<void> {
    await ask(
      `SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE NOT active AND ${condition}`,
    );
  }
  return {
    async keepMemberSlots(names) {
      await ask(`SELECT pg_create_physical_replication_slot(name, true) FROM unnest(${listOf(names)}) AS name
        WHERE name NOT IN (SELECT slot_name FROM pg_replication_slots)`);
      await set({ synchronized_standby_slots: names.join(',') });
      await drop(`starts_with(slot_name, '${memberSlotPrefix}') AND slot_name <> ALL (${listOf(names)})`);
    },
    async streamFrom(slot) {
      const [{ conninfo = '' } = {}] = await ask<{ conninfo: string }>(
        `SELECT current_setting('primary_conninfo') AS conninfo`,
      );
      const on = slot && 'on';
      await set({
        ...(slot &&
          conninfo &&
          !conninfo.includes(withDatabase) && { primary_conninfo: conninfo + withDatabase }),
        hot_standby_feedback: on,
        sync_replication_slots: on,
        primary_slot_name: slot,
      });
      // Its WAL receiver restarts. The next reconcile must not take that for a lost link.
      if (slot)
        await awaitTrue(`EXISTS (SELECT FROM pg_stat_wal_receiver
        WHERE status = 'streaming' AND slot_name = ${escapeLiteral(slot)})`);
    },
    keepWal: (sizeMib) => set({ wal_keep_size: sizeMib ? `${raisedMark}${sizeMib}MB` : undefined }),
    dropSlots: (names) => drop(`slot_name = ANY (${listOf(names)})`),
  };
}
