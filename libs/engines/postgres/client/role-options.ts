import { rolesIn } from '../../../sdk/internal/plan.ts';
import { builtInSuperuser, type RoleOptions } from '../users.ts';
import type { RunSql } from './connection.ts';
import { escapeIdentifier, escapeLiteral } from './driver.ts';
import { runAgainst, stampWithdrawal } from './revocation.ts';
import { settingName, settingValue } from './settings.ts';

/** A role's options are recorded in this setting, in the transaction that gives them. Only a superuser can change it. */
const optionsSetting = 'quorate.options';

const attributes = {
  superuser: 'SUPERUSER',
  replication: 'REPLICATION',
  createDatabases: 'CREATEDB',
  createRoles: 'CREATEROLE',
  bypassRls: 'BYPASSRLS',
} as const;

interface Part {
  /** Equal for two values of one thing. */
  key: string;
  give: string;
  take: string;
  isSetting?: true;
  /** Taking it away takes no right from the role. */
  isLimit?: true;
}

/** From version 16 on, each membership has its own INHERIT, which a later change of the role leaves as it is. */
function grantRole(role: string, member: string): string {
  const grant = escapeLiteral(`GRANT ${escapeIdentifier(role)} TO ${escapeIdentifier(member)}`);
  const option = `SELECT ' WITH INHERIT ' || rolinherit FROM pg_roles
    WHERE rolname = ${escapeLiteral(member)} AND current_setting('server_version_num')::int >= 160000`;
  return `DO ${escapeLiteral(`BEGIN EXECUTE concat(${grant}, (${option})); END`)}`;
}

function partsOf(name: string, options: RoleOptions): Part[] {
  const { connectionLimit, noInherit, validUntil, monitoring, actsAs, settings = {} } = options;
  const alter = `ALTER ROLE ${escapeIdentifier(name)}`;
  const flags = Object.entries(attributes).filter(([field]) => options[field as keyof typeof attributes]);
  const limit = (key: string, give: string, take: string): Part[] => [
    { key, give: `${alter} ${give}`, take: `${alter} ${take}`, isLimit: true },
  ];
  // With the setting `role`, what it creates belongs to the other user.
  const all = Object.entries({ ...settings, ...(actsAs !== undefined && { role: actsAs }) });
  return [
    ...flags.map(([key, word]) => ({ key, give: `${alter} ${word}`, take: `${alter} NO${word}` })),
    ...(connectionLimit
      ? limit('limit', `CONNECTION LIMIT ${Number(connectionLimit)}`, 'CONNECTION LIMIT -1')
      : []),
    ...(validUntil
      ? limit('expiry', `VALID UNTIL ${escapeLiteral(validUntil)}`, "VALID UNTIL 'infinity'")
      : []),
    // Before the memberships, which follow it.
    ...(noInherit ? limit('inherit', 'NOINHERIT', 'INHERIT') : []),
    ...[...rolesIn(options), ...(monitoring ? ['pg_monitor'] : [])].map((role) => {
      const revoke = `REVOKE ${escapeIdentifier(role)} FROM ${escapeIdentifier(name)}`;
      return {
        key: `role ${role}`,
        give: grantRole(role, name),
        take: `DO ${escapeLiteral(`BEGIN ${revoke}; EXCEPTION WHEN undefined_object THEN NULL; END`)}`,
      };
    }),
    ...all.map(([setting, value]) => ({
      key: `setting ${setting.toLowerCase()}`,
      give: `${alter} SET ${settingName(setting.toLowerCase())} = ${settingValue(setting, String(value))}`,
      take: `${alter} RESET ${settingName(setting.toLowerCase())}`,
      isSetting: true as const,
    })),
  ];
}

export async function keepOptions(
  run: RunSql,
  name: string,
  options: RoleOptions,
  isTenant = false,
): Promise<void> {
  // It stays a superuser when it leaves the spec.
  if (name === builtInSuperuser) return;
  const role = escapeIdentifier(name);
  const [row] = await run<{ text: string }>(
    `SELECT substr(line, ${optionsSetting.length + 2}) AS text FROM pg_db_role_setting JOIN pg_roles ON oid = setrole, unnest(setconfig) AS line
      WHERE rolname = ${escapeLiteral(name)} AND setdatabase = 0 AND starts_with(line, '${optionsSetting}=')`,
  );
  const [before, wanted] = [partsOf(name, JSON.parse(row?.text ?? '{}')), partsOf(name, options)];
  if (before.length + wanted.length === 0) return;
  const lost = before.filter(({ key }) => !wanted.some((each) => each.key === key));
  const losesRight = lost.some(({ isLimit, isSetting }) => !isSetting && !isLimit);
  if (lost.length > 0)
    await runAgainst(run, name, [
      ...lost.map(({ take }) => take),
      ...(losesRight ? [stampWithdrawal(name)] : []),
    ]);
  const record = `ALTER ROLE ${role} ${wanted.length > 0 ? `SET ${optionsSetting} = ${escapeLiteral(JSON.stringify(options))}` : `RESET ${optionsSetting}`}`;
  const given = wanted.map(({ give, isSetting }) =>
    isSetting && isTenant ? `SET LOCAL ROLE ${role}; ${give}; RESET ROLE` : give,
  );
  await runAgainst(run, name, [record, ...given]);
}
