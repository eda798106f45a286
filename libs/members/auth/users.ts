import { createHmac } from 'node:crypto';
import { z } from 'zod';
import { formatKey } from '../../kube/key.ts';
import { resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import type { Cause } from '../status/degraded.ts';
import type { World } from '../world.ts';
import { entriesOf } from './password.ts';

/**
 * Users of a database beside the one that every cluster has, and databases that belong to them. What a database was told last of each
 * stands in the database itself: so it is true of its data, wherever that came from.
 */

/** Names that need no quotes anywhere. */
const accessName = (longest: number) =>
  z
    .string()
    .max(longest)
    .regex(/^[a-z][a-z0-9_]*$/, 'begins with a lower-case letter, and has only these, digits and _');

/** `longestName`: how many characters the database takes. */
export const usersNamed = (longestName = 63) =>
  z.array(
    z.object({
      name: accessName(longestName).describe('User name.'),
      secret: z
        .string()
        .min(1)
        .describe(
          'Secret with the user\'s password in the key "password". Changing the Secret changes the password in the database.',
        ),
    }),
  );

/** `user`: the one that every cluster has. */
export const databasesOf = (user: string) =>
  z.array(
    z.object({
      name: accessName(63).describe('Database name.'),
      owner: accessName(63).default(user).describe('User with all privileges on the database.'),
    }),
  );

export type User = z.infer<ReturnType<typeof usersNamed>>[number];
export type Database = z.infer<ReturnType<typeof databasesOf>>[number];

interface Asked {
  users?: User[] | undefined;
  databases?: Database[] | undefined;
}

/** Refuses names that are there twice or belong to the database itself, and owners that there are not. */
export const checkAccess =
  (user: string, reserved: RegExp) =>
  ({ users: some = [], databases: others = [] }: Asked, context: z.RefinementCtx): void => {
    for (const [field, items] of Object.entries({ users: some, databases: others })) {
      const names = items.map(({ name }) => name);
      const refuse = (index: number, message: string) =>
        context.addIssue({ code: 'custom', path: [field, index, 'name'], message });
      for (const [index, name] of names.entries()) {
        if (name === user || reserved.test(name))
          refuse(index, `${name} is there already: choose another name`);
        if (names.indexOf(name) < index) refuse(index, `${name} is there twice`);
      }
    }
    for (const [index, { owner }] of others.entries()) {
      if (owner === user || some.some(({ name }) => name === owner)) continue;
      const message = `${owner} is none of spec.users`;
      context.addIssue({ code: 'custom', path: ['databases', index, 'owner'], message });
    }
  };

/** By the name of each user, which password its Secret has; `null`: it has none. */
export type UsersFact = Record<string, string | null>;

/** What a database was told last: which password each user has, and the owner of each database. */
export interface AccessFact {
  users: Record<string, string>;
  databases: Record<string, string>;
}

export const noAccess: AccessFact = { users: {}, databases: {} };

/** Names a password without telling anything of it. `secret`: what nobody else knows. */
export const passwordVersion = (password: string, secret: string): string =>
  createHmac('sha256', secret).update(password).digest('hex').slice(0, 12);

/** So many Secrets are read in one reconcile. With more users, reconciles take turns. */
const mostRead = 50;

/** By cluster, whose turn it is. Any turn is right, so it may be lost. */
const turns = new Map<string, number>();

/** Of those whose turn it is. */
export async function readUsers(
  { key, kube, signal }: ObserveContext,
  asked: User[],
  secret: string,
): Promise<UsersFact> {
  let names = [...new Set(asked.map(({ secret: name }) => name))];
  if (names.length > mostRead) {
    const turn = ((turns.get(formatKey(key)) ?? -1) + 1) % Math.ceil(names.length / mostRead);
    turns.set(formatKey(key), turn);
    names = names.slice(turn * mostRead, (turn + 1) * mostRead);
  }
  const read = names.map(async (name) => {
    const { password } = entriesOf(await kube.get(resourceTypes.secret, key.namespace, name, signal));
    return [name, password === undefined ? null : passwordVersion(password, secret)] as const;
  });
  const versions = new Map(await Promise.all(read));
  return Object.fromEntries(
    asked.flatMap(({ name, secret: from }) =>
      versions.has(from) ? [[name, versions.get(from) ?? null]] : [],
    ),
  );
}

/** What is to be told to a database, in this order. */
export interface AccessChange {
  users: (User & { version: string })[];
  databases: Database[];
  /** They may not come any more. What is theirs stays. */
  ended: string[];
}

/** `undefined`: it is as the spec has it, as far as that can be. */
export function accessChange(
  { template, facts }: World,
  present: AccessFact,
): (AccessChange & { why: string }) | undefined {
  const { users: some = [], databases: others = [] } = template;
  const versions = facts.users?.ok ? facts.users.value : {};
  const wanted = some.flatMap((user) => {
    const version = versions[user.name];
    return typeof version === 'string' && version !== present.users[user.name] ? [{ ...user, version }] : [];
  });
  const isThere = (owner: string) =>
    owner === template.user || owner in present.users || wanted.some(({ name }) => name === owner);
  const change: AccessChange = {
    users: wanted,
    databases: others.filter(({ name, owner }) => present.databases[name] !== owner && isThere(owner)),
    ended: Object.keys(present.users)
      .filter((name) => !some.some((user) => user.name === name))
      .sort(),
  };
  const said = [
    ...change.users.map(({ name }) => `user ${name} gets its password`),
    ...change.databases.map(({ name, owner }) => `database ${name} belongs to ${owner}`),
    ...change.ended.map((name) => `user ${name} may not come any more`),
  ];
  return said.length === 0 ? undefined : { ...change, why: said.join('; ') };
}

/** Secrets that the spec names for passwords, and that have none. */
export function accessCauses({ template, facts }: World): Cause[] {
  const versions = facts.users?.ok ? facts.users.value : {};
  const cause = (name: string, secret: string, otherwise: string): Cause => ({
    reason: 'PasswordMissing',
    object: `user ${name}`,
    sinceMs: 0,
    problem: `secret ${secret} has no entry "password"`,
    action: `kubectl create secret generic ${secret} --from-literal=password=...; or ${otherwise}`,
  });
  const { missingSecret } = facts;
  return [
    ...(missingSecret
      ? [cause(template.user ?? 'default', missingSecret, 'correct its name in the spec')]
      : []),
    ...(template.users ?? [])
      .filter(({ name }) => versions[name] === null)
      .map(({ name, secret }) => cause(name, secret, 'take the user out of spec.users')),
  ];
}
