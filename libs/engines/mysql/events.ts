import { driver } from './client/driver.ts';
import { membersUser } from './pod/start.ts';

/**
 * Scheduled events run only on the primary, and a replica does not know which are disabled, so none would run after a
 * failover. The disabled ones are therefore recorded in a replicated attribute of the members' account, and the next
 * primary enables the rest.
 */

/** Events from a previous primary. */
const fromPreviousPrimary = "(status NOT IN ('ENABLED', 'DISABLED') AND originator <> @@server_id)";

const key = 'CAST(JSON_ARRAY(event_schema, event_name) AS CHAR)';

const off = `(SELECT COALESCE(CAST(JSON_OBJECTAGG(${key}, 1) AS CHAR), '{}') FROM information_schema.events
  WHERE status <> 'ENABLED' AND NOT ${fromPreviousPrimary})`;

/** Stored as text, because MySQL would merge an object with the previous value. */
const noted = `(SELECT COALESCE(JSON_UNQUOTE(JSON_EXTRACT(attribute, '$.eventsOff')), '{}')
  FROM information_schema.user_attributes WHERE user = '${membersUser}')`;

/** Whether the primary has events to enable or to record. */
export const areEventsLate = `(SELECT ${off} <> ${noted} OR EXISTS
  (SELECT * FROM information_schema.events WHERE ${fromPreviousPrimary}))`;

interface Event {
  schema: string;
  name: string;
  definer: string;
  key: string;
}

/** Enables the previous primary's events, and records which are disabled. */
export async function enableEvents(
  ask: <Row extends object>(sql: string, values?: string[]) => Promise<Row[]>,
): Promise<void> {
  const [before] = await ask<{ noted: string }>(`SELECT ${noted} AS noted`);
  const areOff = JSON.parse(before?.noted ?? '{}') as Record<string, 1>;
  const asleep = await ask<Event>(
    `SELECT event_schema AS \`schema\`, event_name AS name, definer AS definer, ${key} AS \`key\`
      FROM information_schema.events WHERE ${fromPreviousPrimary}`,
  );
  for (const event of asleep) {
    const state = event.key in areOff ? 'DISABLE' : 'ENABLE';
    const name = `${driver().escapeId(event.schema, true)}.${driver().escapeId(event.name, true)}`;
    await ask(`ALTER DEFINER = ${accountOf(event.definer)} EVENT ${name} ${state}`);
  }
  const [now] = await ask<{ off: string }>(`SELECT ${off} AS off`);
  await ask('ALTER USER ? ATTRIBUTE ?', [membersUser, JSON.stringify({ eventsOff: now?.off })]);
}

/** Parses `user@host`. The user name may itself contain `@`. */
function accountOf(definer: string): string {
  const at = definer.lastIndexOf('@');
  return `${driver().escape(definer.slice(0, at))}@${driver().escape(definer.slice(at + 1))}`;
}
