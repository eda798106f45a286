/**
 * Slot synchronization (PostgreSQL 17, "Logical Replication Failover"). While the primary has a logical slot with `failover`, each
 * streaming replica gets a physical slot there and copies the logical ones. situations/slots.ts decides.
 */

export const memberSlotPrefix = 'quorate_member_';

export const memberSlotName = (number: number): string => `${memberSlotPrefix}${number}`;

export interface SlotSync {
  /** Logical slots with `failover` that this server created or inherited at promotion. */
  own: string[];
  /** Replica: the synced slots that would survive a promotion. */
  synced: string[];
  /** The physical slots of members. */
  physical: string[];
  /** `synchronized_standby_slots`: logical consumers get no WAL before these have it. */
  awaited: string[];
  /** Replica: `primary_slot_name`, or empty. */
  streamsFrom: string;
}

export const noSlotSync: SlotSync = { own: [], synced: [], physical: [], awaited: [], streamsFrom: '' };

/** Through JSON, because older versions lack the columns `failover` and `synced`. */
const slotsWhere = (condition: string): string =>
  `(SELECT coalesce(json_agg(slot_name ORDER BY slot_name), '[]') FROM pg_replication_slots AS slot WHERE NOT temporary AND ${condition})`;

const isCopy = `(pg_is_in_recovery() AND to_jsonb(slot) @> '{"synced": true}')`;

export const slotSyncQuery = `json_build_object(
  'own', ${slotsWhere(`to_jsonb(slot) @> '{"failover": true}' AND NOT ${isCopy}`)},
  'synced', ${slotsWhere(`${isCopy} AND to_jsonb(slot) @> '{"invalidation_reason": null}'`)},
  'physical', ${slotsWhere(`starts_with(slot_name, '${memberSlotPrefix}')`)},
  'awaited', (SELECT coalesce(json_agg(name ORDER BY name), '[]')
    FROM unnest(string_to_array(replace(current_setting('synchronized_standby_slots', true), ' ', ''), ',')) AS name
    WHERE starts_with(name, '${memberSlotPrefix}')),
  'streamsFrom', CASE WHEN pg_is_in_recovery() THEN current_setting('primary_slot_name') ELSE '' END)`;

/** Quorate spells `wal_keep_size` with a plus sign, to tell its ALTER SYSTEM from a user's. */
export const raisedMark = '+';
