import { driver } from './client/driver.ts';
import { membersUser } from './pod/start.ts';

/**
 * The scheduled events of MySQL. They run on the primary, and a replica does not know which of them are off: so after a failover none
 * would run any more. Those that are off are therefore noted in an attribute of the user of members, which all members get, and the
 * next primary runs the others.
 */

/** They ran on another primary. */
const areAsleep = "(status NOT IN ('ENABLED', 'DISABLED') AND originator <> @@server_id)";

const key = 'CAST(JSON_ARRAY(event_schema, event_name) AS CHAR)';

const off = `(SELECT COALESCE(CAST(JSON_OBJECTAGG(${key}, 1) AS CHAR), '{}') FROM information_schema.events
  WHERE status <> 'ENABLED' AND NOT ${areAsleep})`;

/** As text, since MySQL merges an object with the one of before. */
const noted = `(SELECT COALESCE(JSON_UNQUOTE(JSON_EXTRACT(attribute, '$.eventsOff')), '{}')
  FROM information_schema.user_attributes WHERE user = '${membersUser}')`;

/** Whether there is something to take over, or to note. Of a primary. */
export const areEventsLate = `(SELECT ${off} <> ${noted} OR EXISTS
  (SELECT * FROM information_schema.events WHERE ${areAsleep}))`;

interface Event {
  schema: string;
  name: string;
  definer: string;
  key: string;
}

/** Lets the server run the events that another one ran, and notes which are off. `ask` runs a statement and answers its rows. */
export async function takeEvents(
  ask: <Row extends object>(sql: string, values?: string[]) => Promise<Row[]>,
): Promise<void> {
  const [before] = await ask<{ noted: string }>(`SELECT ${noted} AS noted`);
  const areOff = JSON.parse(before?.noted ?? '{}') as Record<string, 1>;
  const asleep = await ask<Event>(
    `SELECT event_schema AS \`schema\`, event_name AS name, definer AS definer, ${key} AS \`key\`
      FROM information_schema.events WHERE ${areAsleep}`,
  );
  for (const event of asleep) {
    const state = event.key in areOff ? 'DISABLE' : 'ENABLE';
    const name = `${driver().escapeId(event.schema, true)}.${driver().escapeId(event.name, true)}`;
    await ask(`ALTER DEFINER = ${accountOf(event.definer)} EVENT ${name} ${state}`);
  }
  const [now] = await ask<{ off: string }>(`SELECT ${off} AS off`);
  await ask('ALTER USER ? ATTRIBUTE ?', [membersUser, JSON.stringify({ eventsOff: now?.off })]);
}

/** `user@host`; there may be more of these signs in the name of the user. */
function accountOf(definer: string): string {
  const at = definer.lastIndexOf('@');
  return `${driver().escape(definer.slice(0, at))}@${driver().escape(definer.slice(at + 1))}`;
}
