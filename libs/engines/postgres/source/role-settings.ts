import { escapeIdentifier } from '../client/driver.ts';
import { settingName, settingValue } from '../client/settings.ts';
import { isListedRole, settingsQuery } from '../contents/inventory.ts';
import { textsOf } from './catalog.ts';
import { codeOf, type Database } from './connections.ts';
import { type Copy, progressSetting } from './copy.ts';

/** Makes the settings of roles and databases equal. */

interface Setting {
  role?: string | null;
  name: string;
  value: string;
}

const keyOf = ({ role, name }: Setting): string => JSON.stringify([role ?? null, name]);

/** Users may have made the source read-only to stop its clients. */
const isMigrated = `line !~* '^(quorate[.]|default_transaction_read_only=|(default|temp)_tablespaces?=)'`;

async function storedOn(
  server: Database,
  database: string | null,
  isUpgrade: boolean,
): Promise<Map<string, Setting>> {
  const rows = await server.ask<Setting>(
    `SELECT rolname AS role, split_part(line, '=', 1) AS name, substr(line, position('=' IN line) + 1) AS value
      FROM pg_db_role_setting LEFT JOIN pg_roles ON pg_roles.oid = setrole LEFT JOIN pg_database ON pg_database.oid = setdatabase, unnest(setconfig) AS line
      WHERE datname::text IS NOT DISTINCT FROM $1 AND (setrole = 0 OR ${isListedRole})
        AND ${isUpgrade ? `line !~ '^${progressSetting}='` : isMigrated}`,
    [database],
  );
  return new Map(rows.map((row) => [keyOf(row), row]));
}

/** In lower case: those that `spec.config` sets, and those that a setting of the source's user hides. */
export const unmatchedSettings = async ({ source, settings }: Copy): Promise<string[]> => [
  ...(settings.configured ?? []),
  ...(await textsOf(
    source(),
    `SELECT lower(split_part(unnest(setconfig), '=', 1)) FROM pg_db_role_setting WHERE pg_get_userbyid(setrole) = session_user`,
  )),
];

/** What the source has from its postgresql.conf becomes a setting of the database, if it changes results. */
async function serverSettings(
  copy: Copy,
  database: string,
  present: Map<string, Setting>,
): Promise<Setting[]> {
  const [unmatched, own] = [
    await unmatchedSettings(copy),
    await copy.target(database).ask<Setting>(settingsQuery),
  ];
  return (await copy.source(database).ask<Setting>(settingsQuery)).filter(
    (each) =>
      !unmatched.includes(each.name.toLowerCase()) &&
      (present.has(keyOf(each)) || own.some(({ name, value }) => name === each.name && value !== each.value)),
  );
}

/** Those of one database, or with `null` those for all. */
export async function copySettings(copy: Copy, database: string | null): Promise<void> {
  const { source, target, isUpgrade } = copy;
  const [wanted, present] = [
    await storedOn(source(), database, isUpgrade),
    await storedOn(target(), database, isUpgrade),
  ];
  for (const each of database === null || isUpgrade ? [] : await serverSettings(copy, database, present))
    if (!wanted.has(keyOf(each))) wanted.set(keyOf(each), each);
  for (const [key, { role, name, value }] of new Map([...present, ...wanted])) {
    if (wanted.get(key)?.value === present.get(key)?.value) continue;
    const subject = `ROLE ${role ? escapeIdentifier(role) : 'ALL'} ${database === null ? '' : `IN DATABASE ${escapeIdentifier(database)}`}`;
    const setting = settingName(name);
    await target()
      .ask(
        `ALTER ${subject} ${wanted.has(key) ? `SET ${setting} = ${settingValue(name, value)}` : `RESET ${setting}`}`,
      )
      .catch((error: unknown) => {
        // undefined_object: this version no longer has the setting.
        if (codeOf(error) !== '42704') throw error;
        console.error(`${subject}: the unknown setting ${name} is not copied`);
      });
  }
}
