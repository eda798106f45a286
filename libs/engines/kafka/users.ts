import { z } from 'zod';
import { type AccessFact, checkAccess, usersNamed } from '../../members/auth/users.ts';

/** `spec.users`: Kafka users and their ACLs. */

/** The superuser whose password is in the application Secret. */
export const app = 'app';

/** The principal of the certificate that members and Quorate use. */
export const certificateUser = ({ secret }: { secret: string }): string => `CN=${secret}`;

const names = (what: string) =>
  z
    .array(
      z
        .string()
        .regex(
          /^(\*|[A-Za-z0-9._-]{1,249}\*?)$/,
          'may contain only letters, digits, ".", "_" and "-"; a trailing "*" matches a prefix',
        ),
    )
    .optional()
    .describe(`${what} "shop*" matches all names that start with "shop".`);

const user = usersNamed().element.extend({
  reads: names('Topics that the user can read.'),
  writes: names('Topics that the user can write to and create.'),
  groups: names(
    "The user's consumer groups and transactional IDs. Defaults to those that start with the user name.",
  ),
});

export type KafkaUser = z.infer<typeof user>;

export const users = z
  .array(user)
  .describe(
    `Users in addition to "${app}", which has all permissions. Setting this field, even to an empty list, ` +
      'makes all clients authenticate with a password. Requires spec.tls.',
  );

/** Managed by Quorate when users are enabled. */
const own =
  /^(authorizer\..*|super\.users|allow\.everyone\..*|(listener\.name\.[^.]+\.)?(ssl\.)?principal\..*|(listener\.name\.users\.)?sasl\..*)$/;

interface Asked {
  users?: KafkaUser[] | undefined;
  tls?: object | undefined;
  config?: Record<string, unknown> | undefined;
}

const checkNames = checkAccess(app, /^$/);

export function checkUsers(spec: Asked, context: z.RefinementCtx): void {
  if (!spec.users) return;
  const refuse = (path: string[], message: string) => context.addIssue({ code: 'custom', path, message });
  if (!spec.tls) refuse(['users'], 'password authentication requires TLS: add "tls: {}"');
  for (const name of Object.keys(spec.config ?? {}).filter((each) => own.test(each)))
    refuse(['config', name], 'with spec.users, Quorate sets this itself: remove it');
  checkNames({ users: spec.users }, context);
}

export interface UsersStatus {
  /** The password version of `app`, or `null` if the user does not exist. */
  app: string | null;
  /** The other users that Quorate created. */
  access: AccessFact;
  /** Their ACLs, each as `<user> <ALLOW|DENY> <operation> <resource type> <pattern type> <name>`. */
  rights: string[];
}

const isPrefix = (name: string): boolean => name.length > 1 && name.endsWith('*');

const patternOf = (name: string): string =>
  isPrefix(name) ? `PREFIXED ${name.slice(0, -1)}` : `LITERAL ${name}`;

/** READ and WRITE imply DESCRIBE. */
function aclsOf({ name, reads = [], writes = [], groups = [`${name}*`] }: KafkaUser): string[] {
  const may = (what: string, some: string[]) =>
    some.map((each) => `${name} ALLOW ${what} ${patternOf(each)}`);
  return [
    ...may('READ TOPIC', reads),
    ...may('WRITE TOPIC', writes),
    ...may('CREATE TOPIC', writes),
    ...may('READ GROUP', groups),
    ...may('WRITE TRANSACTIONAL_ID', groups),
  ];
}

export interface AclChange {
  given: string[];
  taken: string[];
}

/** Returns `undefined` if the ACLs of all existing users match the spec. */
export function aclChange(asked: KafkaUser[], { access, rights }: UsersStatus): AclChange | undefined {
  const there = asked.filter(({ name }) => Object.hasOwn(access.users, name));
  const wanted = new Set(there.flatMap(aclsOf));
  const given = [...wanted].filter((right) => !rights.includes(right)).sort();
  const taken = rights.filter((right) => !wanted.has(right)).sort();
  return given.length + taken.length === 0 ? undefined : { given, taken };
}
