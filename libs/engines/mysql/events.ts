import { driver } from './client/driver.ts';
import type { Ask } from './client/read-only.ts';
import { membersUser } from './pod/start.ts';

/**
 * Scheduled events run only on the primary, and a replica does not know which are disabled, so none would run after a
 * failover. The disabled ones are therefore recorded in a replicated attribute of the members' account, and the next
 * primary enables the rest.
 */

/** Disabled only because this server is a replica. */
export const parked = "status NOT IN ('ENABLED', 'DISABLED')";

/** Events from a previous primary. */
const fromPreviousPrimary = `(${parked} AND originator <> @@server_id)`;

export const eventKey = 'CAST(JSON_ARRAY(event_schema, event_name) AS CHAR)';

const off = `(SELECT COALESCE(CAST(JSON_OBJECTAGG(${eventKey}, 1) AS CHAR), '{}') FROM information_schema.events
  WHERE status <> 'ENABLED' AND NOT ${fromPreviousPrimary})`;

/** Stored as text, because MySQL would merge an object with the previous value. */
const noted = `(SELECT COALESCE(JSON_UNQUOTE(JSON_EXTRACT(attribute, '$.eventsOff')), '{}')
  FROM information_schema.user_attributes WHERE user = '${membersUser}' AND host = '%')`;

/** Whether the primary has events to enable or to record. */
export const areEventsLate = `(SELECT ${off} <> ${noted} OR EXISTS
  (SELECT * FROM information_schema.events WHERE ${fromPreviousPrimary}))`;

interface Event {
  schema: string;
  name: string;
  definer: string;
  key: string;
  charset: string;
  collation: string;
}

const setNames = 'SET character_set_client = ?, collation_connection = ?';

async function alterEvents(ask: Ask, which: string, stateOf: (key: string) => string): Promise<void> {
  const events = await ask<Event>(
    `SELECT event_schema AS \`schema\`, event_name AS name, definer AS definer, ${eventKey} AS \`key\`,
      character_set_client AS charset, collation_connection AS collation
      FROM information_schema.events WHERE ${which}`,
  );
  for (const event of events) {
    const name = `${driver().escapeId(event.schema, true)}.${driver().escapeId(event.name, true)}`;
    // ALTER EVENT stores the session's character set, in which the body is read from then on.
    await ask(setNames, [event.charset, event.collation]);
    try {
      await ask(`ALTER DEFINER = ${accountOf(event.definer)} EVENT ${name} ${stateOf(event.key)}`);
    } finally {
      await ask(setNames, ['utf8mb4', 'utf8mb4_unicode_ci']);
    }
  }
}

/** Makes loaded events look like replicated ones. */
export const parkEvents = (ask: Ask): Promise<void> => alterEvents(ask, 'TRUE', () => 'DISABLE ON REPLICA');

/** Enables the previous primary's events, and records which are disabled. */
export async function enableEvents(ask: Ask, which = fromPreviousPrimary): Promise<void> {
  const [before] = await ask<{ noted: string }>(`SELECT ${noted} AS noted`);
  const areOff = JSON.parse(before?.noted ?? '{}') as Record<string, 1>;
  await alterEvents(ask, which, (key) => (key in areOff ? 'DISABLE' : 'ENABLE'));
  const [now] = await ask<{ off: string }>(`SELECT ${off} AS off`);
  await ask('ALTER USER ? ATTRIBUTE ?', [membersUser, JSON.stringify({ eventsOff: now?.off })]);
}

/** Parses `user@host`. The user name may itself contain `@`. */
function accountOf(definer: string): string {
  const at = definer.lastIndexOf('@');
  return `${driver().escape(definer.slice(0, at))}@${driver().escape(definer.slice(at + 1))}`;
}
