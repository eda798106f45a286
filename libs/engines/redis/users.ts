import { z } from 'zod';
import {
  accessLevel,
  type Protection,
  type Right,
  type TenantRules,
  type User,
  usersNamed,
} from '../../sdk/internal/plan.ts';

/** `spec.users`: ACL users. Pure. */

/** Redis writes patterns into redis.conf without quotes. */
const patterns = z.array(
  z.string().regex(/^[A-Za-z0-9_.:/@{}*?=+-]{1,200}$/, 'may contain only letters, digits and _.:/@{}*?=+-'),
);

export const user = usersNamed()
  .element.omit({ externalPassword: true })
  .extend({
    access: accessLevel.describe(
      'Whether the user can only read and subscribe, or also write, publish and run scripts.',
    ),
    keys: patterns
      .optional()
      .describe('Patterns of the keys that the user can access, e.g. "cart:*". Defaults to all.'),
    channels: patterns
      .optional()
      .describe('Patterns of the Pub/Sub channels that the user can access. Defaults to all.'),
    rules: z
      .array(
        z
          .string()
          .regex(
            /^[+-]@?[a-z][a-z0-9_|.-]{0,62}$/,
            'must add or remove a command or a category, e.g. +scan or -@scripting',
          ),
      )
      .max(100)
      .optional()
      .describe(
        'ACL rules for commands, which apply last, e.g. "+client|list". "+@all" makes it an administrator.',
      ),
  });

export const users = z.array(user).describe('ACL users in addition to "default". Requires spec.password.');

/** A function runs with the rights of its caller, not of the user that loaded it. */
const functionChanges = ['function|load', 'function|delete', 'function|flush', 'function|restore'];

/** No key pattern confines these, so a tenant does not get them. pod/start.sh knows those that only some servers have. */
export const sharedCommands: string[] = [
  // They return the names of all keys or channels.
  ...['scan', 'clusterscan', 'randomkey', 'pubsub', 'client|tracking', 'ts.queryindex'],
  ...functionChanges,
  // They stop, remove or show the scripts of others. A debugger can stop the whole server.
  ...['function|kill', 'function|stats', 'script|kill', 'script|flush', 'script|debug'],
];

export const tenantRules: TenantRules = {
  userFields: ['access', 'keys', 'channels'],
  restrictedFields: ['rules'],
  userDefaults(_name, prefix) {
    const own = [prefix === undefined ? '*' : `${prefix}:*`];
    return { keys: own, channels: own };
  },
  extraRules: sharedCommands.map((command) => `-${command}`),
};

const commands: Record<z.infer<typeof accessLevel>, string> = {
  read: '+@read +subscribe +psubscribe +unsubscribe +punsubscribe +ssubscribe +sunsubscribe',
  readWrite: '+@read +@write +@pubsub +@scripting',
};

/** Clients need INFO and the slot map to connect. */
const forAll =
  '+@connection +@transaction -@dangerous +info +cluster|slots +cluster|shards +cluster|nodes +cluster|info +cluster|keyslot';

/**
 * Redis has these in no category that a user gets, or counts them as dangerous. They change nothing, and show no key, channel or other
 * client. Sentinel clients send ROLE to the server that they were given.
 */
const harmless = '+time +role +lastsave +acl|whoami +acl|cat +acl|genpass +cluster|myid';

/** Rules for commands that not every server has. */
export const optionalRules: string[] = [
  ...sharedCommands.map((command) => `-${command}`),
  ...['+ssubscribe', '+sunsubscribe'],
];

/** Redis refuses a pattern after `*`. */
const selecting = (sign: string, some: string[] = ['*']): string[] =>
  (some.includes('*') ? ['*'] : some).map((pattern) => sign + pattern);

type AskedUser = z.infer<typeof user>;

/** It can load functions, and has fewer keys or channels than a user that may call them. */
const isConfinedWriter = ({ access, keys, channels }: AskedUser): boolean =>
  access === 'readWrite' && [keys, channels].some((some) => Array.isArray(some) && !some.includes('*'));

export const protectedFunctions: Protection<{ users?: AskedUser[]; protectFunctions?: true }> = {
  name: 'functions',
  risk: 'shared functions',
  field: 'protectFunctions',
  waiver: {
    field: 'allowSharedFunctions',
    value: true,
    description:
      'Lets every readWrite user change function libraries. Its code then runs with the keys of any user that calls the function.',
  },
  isOn: ({ protectFunctions }) => protectFunctions === true,
  defaultValue: () => true,
  appliesTo: ({ users: all }) => Array.isArray(all) && all.some((each) => isConfinedWriter(Object(each))),
};

/** For `spec.protectFunctions`. The user's own rules still apply last. */
export const withoutFunctionChanges = (asked: AskedUser): AskedUser =>
  isConfinedWriter(asked)
    ? { ...asked, rules: [...functionChanges.map((command) => `-${command}`), ...(asked.rules ?? [])] }
    : asked;

export const withAclRules = ({ access, keys, channels, rules = [], ...login }: AskedUser): User => ({
  ...login,
  rules: [
    ...selecting('~', keys),
    ...selecting('&', channels),
    ...`${commands[access]} ${forAll} ${harmless}`.split(' '),
    ...rules,
  ],
});

/** From ACL LIST. Taking a user over replaces its rules, which would break the application or the admin that has it. */
export function rightsIn(list: string[], name: string): Right[] {
  const rules =
    list
      .find((line) => line.startsWith(`user ${name} `))
      ?.split(' ')
      .slice(2) ?? [];
  const isAdmin = rules.at(-1) === '+@all' || rules.includes('+@admin');
  return [
    ...(isAdmin ? [{ text: 'administrative commands' }] : []),
    ...rules.flatMap((rule) => {
      const [, on] = /^\(?(?:%[RW]+)?~(.*)/.exec(rule) ?? [];
      return on === undefined ? [] : { text: `the keys ${on}`, on };
    }),
  ];
}

/** A disabled user `NAME:VERSION` records what was last applied. pod/start.sh knows the format too. */
export const markerOf = (name: string, version: string): string => `${name}:${version}`;

export const userOfMarker = (marker: string): string | undefined =>
  /^([A-Za-z][\w-]*):[0-9a-f]{12}$/.exec(marker)?.[1];

/** The version of each managed user, from ACL USERS. A user that was deleted by hand has an empty one. */
export function usersIn(names: string[]): { users?: Record<string, string> } {
  const entries = names.flatMap((marker) => {
    const name = userOfMarker(marker);
    return name === undefined ? [] : [[name, names.includes(name) ? marker.slice(name.length + 1) : '']];
  });
  return entries.length > 0 ? { users: Object.fromEntries(entries) } : {};
}
