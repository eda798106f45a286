import type { Input, Json } from '../../../sdk/internal/plan.ts';

/** Translates another operator's roles and databases. Pure. */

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
