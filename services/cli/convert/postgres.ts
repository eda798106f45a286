import { versions } from '../../../libs/engines/versions.ts';
import type { Fields, Json } from './fields.ts';
import { type Input, noEffect } from './operator.ts';

/** What the translations of the three PostgreSQL operators share. Pure. */

/** Older versions have neither physical backups nor PITR. */
const oldestKept = 15;

/** `running`: such as `16` or `16.4`. */
export function versionFor({ version: chosen, note }: Input, running: string | undefined): string {
  const [major = '', minor] = /^\d+(\.\d+)?/.exec(running ?? '')?.[0].split('.') ?? [];
  const { default: usual, series } = versions.postgres;
  const tested = series.find(({ name }) => name === major)?.tested?.at(-1);
  const isNewer = Number(major) > Number.parseInt(usual, 10);
  const kept = minor === undefined ? (tested ?? (isNewer ? `${major}.0` : usual)) : `${major}.${minor}`;
  const version = chosen ?? (Number(major) >= oldestKept ? kept : usual);
  if (major === '')
    note(`The old version is not known, so this is PostgreSQL ${version}. Choose another with --to-version.`);
  else if (!version.startsWith(`${major}.`))
    note(
      `PostgreSQL ${major} becomes ${version}. Test your applications with it, or choose another with --to-version.`,
    );
  return version;
}

/** The operators set these for their own log collector and their own memory layout. */
const ofOperator =
  /^(log_(destination|directory|filename|file_mode|rotation_.*|truncate_on_rotation)|logging_collector|(dynamic_)?shared_memory_type)$/;

/** The official image has these, and none of those that the operators' images add. */
const officialLibraries = ['pg_stat_statements', 'auto_explain', 'pg_prewarm', 'passwordcheck', 'auth_delay'];

export function librariesOf({ note }: Input, names: string[]): string | undefined {
  const lacking = names.filter((name) => !officialLibraries.includes(name));
  if (lacking.length > 0)
    note(
      `The official image lacks ${lacking.join(', ')}. For these, set spec.image, and add them to config.shared_preload_libraries.`,
    );
  return names.filter((name) => officialLibraries.includes(name)).join(',') || undefined;
}

export function settingsOf(input: Input, ...parameters: Fields[]): Json {
  const settings = parameters
    .flatMap((each) => each.entries())
    .map(([name, field]) => {
      if (ofOperator.test(name))
        return [name, field.leaveOut(`${noEffect}. The server logs to its container's output`)];
      const value = field.scalar();
      const libraries =
        name === 'shared_preload_libraries' && `${value ?? ''}`.split(/[\s,']+/).filter(Boolean);
      return [name, libraries ? librariesOf(input, libraries) : value];
    });
  return Object.fromEntries(settings);
}

function hbaRuleOf(field: Fields, note: Input['note']): string | undefined {
  const rule = field.text();
  if (rule === undefined) return undefined;
  const [type = '', databases, users, address, method = '', ...options] = rule
    .replace(/#.*/, '')
    .trim()
    .split(/\s+/);
  if (type === '') return undefined;
  if (type === 'local') return field.leaveOut(`${noEffect}. In a member's pod, "quorate shell" logs in`);
  if (databases === 'replication')
    return field.leaveOut('Only members can make physical replication connections');
  if (type === 'hostnossl')
    return field.leaveOut(
      'spec.tls.allowPlaintext decides for all clients whether they may connect without TLS',
    );
  if (method === 'trust') {
    note(`The clients of the pg_hba rule "${rule}" now need a password.`);
    return [type, databases, users, address, 'scram-sha-256'].join(' ');
  }
  if (options.length > 0 || !['scram-sha-256', 'md5', 'password', 'reject'].includes(method))
    return field.leaveOut('Its clients must log in with a password of the database');
  return [type, databases, users, address, method === 'password' ? 'md5' : method].join(' ');
}

/** `isWhole`: the operator adds no rule after these, so they refuse everybody else. Quorate's last rule would admit those. */
export function hbaOf({ note }: Input, list: Fields, isWhole: boolean): string[] {
  const rules = list.items().flatMap((field) => hbaRuleOf(field, note) ?? []);
  return isWhole && list.items().length > 0 ? [...rules, 'host all all all reject'] : rules;
}

/** By the keywords of CREATE ROLE. */
const attributes: Record<string, string> = {
  superuser: 'superuser',
  createdb: 'createDatabases',
  createrole: 'createRoles',
  replication: 'replication',
  bypassrls: 'bypassRls',
  nologin: 'noLogin',
  noinherit: 'noInherit',
};

const defaults = [
  'login',
  'inherit',
  'nosuperuser',
  'nocreatedb',
  'nocreaterole',
  'noreplication',
  'nobypassrls',
];

/** `undefined` for an unknown keyword. */
export function attributeOf(keyword: string): Json | undefined {
  const word = keyword.toLowerCase();
  if (Object.hasOwn(attributes, word)) return { [attributes[word] ?? '']: true };
  return defaults.includes(word) ? {} : undefined;
}

export type Role = Json & { name: string };
export type Database = Json & { name: string; owner?: string | undefined };

/** Later entries add to earlier ones of their name. */
function mergedByName<Entry extends { name: string }>(entries: Entry[]): Entry[] {
  const defined = (entry: Entry) =>
    Object.fromEntries(Object.entries(entry).filter(([, value]) => value !== undefined));
  return [...Map.groupBy(entries, ({ name }) => name).values()].map((same) =>
    Object.assign({}, ...same.map(defined)),
  );
}

/** Quorate always has the user `app` and its database `app`. Their fields stand in the spec itself, and not in its lists. */
export function accessOf({ note }: Input, roles: Role[], databases: Database[]): Json {
  const all = mergedByName(databases);
  const extensions = new Set(all.flatMap((each) => each['extensions'] ?? []));
  if (extensions.size > 0)
    note(
      `The image needs the extensions ${[...extensions].join(', ')}. For one that does not come with PostgreSQL, set spec.image.`,
    );
  const owners = all.flatMap(({ owner }) =>
    owner && !roles.some(({ name }) => name === owner) ? owner : [],
  );
  const unknown = [...new Set(owners)].filter((name) => name !== 'app');
  if (unknown.length > 0)
    note(
      `These owners of databases get generated passwords, unless you name a Secret for each: ${unknown.join(', ')}.`,
    );
  const users = mergedByName<Role>([
    ...roles,
    ...unknown.map((name) => ({ name, ...(name === 'postgres' && { superuser: true }) })),
  ]);
  const { name: _, secret, secretKey, ...rightsOfApp }: Json = users.find(({ name }) => name === 'app') ?? {};
  if (Object.values(rightsOfApp).some((value) => value !== undefined && String(value) !== ''))
    note('The user app only owns its database. Give its other attributes and roles by ALTER ROLE and GRANT.');
  const {
    name: _name,
    owner = 'app',
    locale,
    ...setup
  }: Partial<Database> = all.find(({ name }) => name === 'app') ?? {};
  if (owner !== 'app') note(`The database app belongs to the user app. ${owner} acts as that user.`);
  const others = users
    .filter(({ name }) => name !== 'app')
    .map((user) => (user.name === owner && owner !== 'postgres' ? { ...user, actsAs: 'app' } : user));
  return {
    ...{ password: { secret, secretKey }, locale, ...setup },
    users: others.length > 0 ? others : undefined,
    databases: all.filter(({ name }) => name !== 'app'),
  };
}

/** A Secret that the old operator has generated. Without a running cluster there is none, and Quorate generates a password. */
export const generatedSecret = ({ isLive }: Input, name: string): string | undefined =>
  isLive ? name : undefined;

/** `services`: the old names by their role in Quorate. */
export function noteMove(input: Input, services: Record<string, string | undefined>): void {
  const { newName, isLive, note } = input;
  const moves = Object.entries(services).flatMap(([role, old]) =>
    old ? `${old} becomes ${newName}-${role}` : [],
  );
  note(`Give the clients the new Service: ${moves.join(', ')}.`);
  note(`The cluster has a new CA. Clients that verify the server need ca.crt of the Secret ${newName}-app.`);
  note(
    isLive
      ? 'Users keep their passwords, from the Secrets of the old cluster. Those may be deleted with it: remove their ownerReferences first.'
      : 'Users without a Secret get new passwords. To keep the old ones, and to move the data, convert the running cluster with --live.',
  );
}

/** `login`: the fields of `spec.source` with a superuser's password. */
export function sourceOf(input: Input, service: string, login: Json, walLevel: unknown): Json | undefined {
  if (!input.isLive) return undefined;
  if (walLevel !== 'logical')
    input.note('Before you apply this, set wal_level to logical in the old cluster. That restarts it.');
  input.note(
    `The cluster copies the old one and follows it, read-only, until "quorate promote ${input.newName}".`,
  );
  return { host: `${service}.${input.namespace}.svc`, ...login, tls: true, tlsMode: 'require' };
}

/** `crons`: in Quorate's format, each with the name that it gets if there are several. */
export function schedulesOf(
  { note }: Input,
  crons: { name: string; schedule: string; type?: string | undefined }[],
  keep: unknown,
): Json {
  const [first, ...more] = crons;
  if (!first) note('There was no schedule, and PITR needs base backups. So there is one each night.');
  note("Quorate cannot read the old operator's backups. Keep those until the new ones cover your retention.");
  return {
    schedule: first?.schedule ?? '0 3 * * *',
    type: first?.type,
    keep,
    schedules: more.map((each) => ({ ...each, keep })),
  };
}

/** `settings`: those of pgbouncer.ini. */
export function poolerOf(mode: string, settings: Json): Json {
  const { default_pool_size: poolSize, max_client_conn: maxClients, ...config } = settings;
  const numberOf = (value: unknown) => (value === undefined ? undefined : Number(value));
  return { mode, poolSize: numberOf(poolSize), maxClients: numberOf(maxClients), config };
}

export const claimOf = (claim: Fields): Json => ({
  size: claim.text('resources.requests.storage'),
  class: claim.text('storageClassName'),
});
