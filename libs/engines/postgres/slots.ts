import type { Ask } from './ask.ts';
import { escapeLiteral } from './driver.ts';

/**
 * Slot synchronization (PostgreSQL 17, "Logical Replication Failover"). While the primary has a logical slot with `failover`, each
 * streaming replica gets a physical slot there and copies the logical ones. situations/slots.ts decides.
 */

const memberSlotPrefix = 'quorate_member_';

export const memberSlotName = (number: number): string => `${memberSlotPrefix}${number}`;

/** What a server says of slot synchronization. */
export interface SlotSync {
  /** Logical slots with `failover` that were created on this server, or taken over by it. */
  own: string[];
  /** Of a replica: the copies that a promotion would keep. */
  synced: string[];
  /** The physical slots of members. */
  physical: string[];
  /** `synchronized_standby_slots`: logical consumers get no WAL before these have it. */
  awaited: string[];
  /** Of a replica: `primary_slot_name`, or empty. */
  streamsFrom: string;
}

export const noSlotSync: SlotSync = { own: [], synced: [], physical: [], awaited: [], streamsFrom: '' };

/** Through JSON, because older versions lack the columns `failover` and `synced`. */
const slotsWhere = (condition: string): string =>
  `(SELECT coalesce(json_agg(slot_name ORDER BY slot_name), '[]') FROM pg_replication_slots AS slot WHERE NOT temporary AND ${condition})`;

const isCopy = `(pg_is_in_recovery() AND to_jsonb(slot) @> '{"synced": true}')`;

export const slotSyncQuestion = `json_build_object(
  'own', ${slotsWhere(`to_jsonb(slot) @> '{"failover": true}' AND NOT ${isCopy}`)},
  'synced', ${slotsWhere(`${isCopy} AND to_jsonb(slot) @> '{"invalidation_reason": null}'`)},
  'physical', ${slotsWhere(`starts_with(slot_name, '${memberSlotPrefix}')`)},
  'awaited', (SELECT coalesce(json_agg(name ORDER BY name), '[]')
    FROM unnest(string_to_array(replace(current_setting('synchronized_standby_slots', true), ' ', ''), ',')) AS name
    WHERE starts_with(name, '${memberSlotPrefix}')),
  'streamsFrom', CASE WHEN pg_is_in_recovery() THEN current_setting('primary_slot_name') ELSE '' END)`;

/** The slot sync worker connects to a database. Physical replication ignores it. */
export const withDatabase = ' dbname=postgres';

export interface SlotKeeper {
  /** Lets it have the physical slots of these members and no others. Logical consumers wait for them. */
  keepMemberSlots(names: string[]): Promise<void>;
  /** Lets a replica stream from this slot and copy the logical ones; with an empty name, neither. */
  streamFrom(slot: string): Promise<void>;
  /** Drops slots of a replica that nothing advances, since they would keep WAL for ever. */
  dropSlots(names: string[]): Promise<void>;
}

const listOf = (names: string[]): string =>
  `ARRAY[${names.map((name) => escapeLiteral(name)).join(', ')}]::text[]`;

export function slotKeeper(ask: Ask, awaitTrue: (expression: string) => Promise<boolean>): SlotKeeper {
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
    dropSlots: (names) => drop(`slot_name = ANY (${listOf(names)})`),
  };
}
