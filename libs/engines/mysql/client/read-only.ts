/**
 * A group that stays read-only. Group Replication makes a new primary writable by a member action. That action is
 * configured for the whole group and stored on each member, so disabling it outlasts failovers and restarts.
 */

export type Ask = <Row extends object>(sql: string, values?: string[]) => Promise<Row[]>;

const action = 'mysql_disable_super_read_only_if_primary';

const setAction = (ask: Ask, verb: 'enable' | 'disable'): Promise<unknown> =>
  ask(`SELECT group_replication_${verb}_member_action('${action}', 'AFTER_PRIMARY_ELECTION')`);

export const staysReadOnly = `EXISTS (SELECT * FROM mysql.replication_group_member_actions
  WHERE name = '${action}' AND NOT enabled)`;

/** Lets this session write. `read_only` still refuses ordinary accounts, and no scheduled event runs. */
export async function withOwnWrites(ask: Ask, write: () => Promise<unknown>): Promise<void> {
  const [before] = await ask<{ scheduler: string }>('SELECT @@event_scheduler AS scheduler');
  const isScheduling = before?.scheduler === 'ON';
  if (isScheduling) await ask('SET GLOBAL event_scheduler = OFF');
  try {
    await ask('SET GLOBAL read_only = ON');
    await ask('SET GLOBAL super_read_only = OFF');
    await write();
  } finally {
    await ask('SET GLOBAL super_read_only = ON');
    if (isScheduling) await ask('SET GLOBAL event_scheduler = ON');
  }
}

/** For the primary, or a server outside a group. Resolves when no commit is in progress any more. */
export async function keepReadOnly(ask: Ask): Promise<void> {
  const [now] = await ask<{ stays: number; isReadOnly: number }>(
    `SELECT ${staysReadOnly} AS stays, @@super_read_only AS isReadOnly`,
  );
  // MySQL changes a member action only while super_read_only is off.
  if (!now?.stays) await withOwnWrites(ask, () => setAction(ask, 'disable'));
  else if (!now.isReadOnly) await ask('SET GLOBAL super_read_only = ON');
}

/** For the primary. */
export async function allowWrites(ask: Ask): Promise<void> {
  await ask('SET GLOBAL super_read_only = OFF');
  await ask('SET GLOBAL read_only = OFF');
  await setAction(ask, 'enable');
}
