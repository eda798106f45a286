import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { type AccessFact, checkAccess, type User, usersNamed } from '../../members/auth/users.ts';
import type { TenantRules } from '../../sdk/plan.ts';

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

const rate = (what: string) => z.number().int().min(1).optional().describe(what);

/** The keys are Kafka's. */
export const quotas = z.object({
  producer_byte_rate: rate('Bytes per second that it can write to each broker.'),
  consumer_byte_rate: rate('Bytes per second that it can read from each broker.'),
  request_percentage: rate("Its share of each broker's threads, in percent of one thread."),
  controller_mutation_rate: rate('Partitions per second that it can create or delete.'),
});

export type Quotas = z.infer<typeof quotas>;

export const user = usersNamed().element.extend({
  reads: names('Topics that the user can read.'),
  writes: names('Topics that the user can write to and create.'),
  groups: names(
    "The user's consumer groups and transactional IDs. Defaults to those that start with the user name.",
  ),
  quotas: quotas.optional().describe('Kafka throttles the user beyond these rates.'),
});

export type KafkaUser = z.infer<typeof user> & Pick<User, 'origin'>;

export const tenantRules: TenantRules = {
  userFields: ['reads', 'writes', 'groups', 'quotas'],
  userDefaults: (name) => ({ groups: [`${name}*`] }),
};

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
  /** The quotas that Quorate has set, by user. */
  quotas?: Record<string, Quotas>;
}

const isPrefix = (name: string): boolean => name.length > 1 && name.endsWith('*');

const patternOf = (name: string): string =>
  isPrefix(name) ? `PREFIXED ${name.slice(0, -1)}` : `LITERAL ${name}`;

/** READ and WRITE imply DESCRIBE. */
function aclsOf({ name, reads = [], writes = [], groups = [`${name}*`], origin }: KafkaUser): string[] {
  const may = (what: string, some: string[]) =>
    some.map((each) => `${name} ALLOW ${what} ${patternOf(each)}`);
  return [
    ...may('READ TOPIC', reads),
    ...may('WRITE TOPIC', writes),
    // A User's topics are Topics, which `spec.tenants` limits.
    ...may('CREATE TOPIC', origin ? [] : writes),
    ...may('READ GROUP', groups),
    ...may('WRITE TRANSACTIONAL_ID', groups),
  ];
}

export interface AclChange {
  given: string[];
  taken: string[];
}

/** Returns `undefined` if the ACLs of all existing users match. `mayRevoke`: for users that are not asked for. */
export function aclChange(
  asked: KafkaUser[],
  { access, rights }: UsersStatus,
  mayRevoke = (_name: string) => true,
): AclChange | undefined {
  const there = asked.filter(({ name }) => Object.hasOwn(access.users, name));
  const wanted = new Set(there.flatMap(aclsOf));
  const [present, names] = [new Set(rights), new Set(asked.map(({ name }) => name))];
  const isKnown = (name: string) => names.has(name) || mayRevoke(name);
  const given = [...wanted.difference(present)].sort();
  const taken = rights.filter((right) => !wanted.has(right) && isKnown(right.replace(/ .*/, ''))).sort();
  return given.length + taken.length === 0 ? undefined : { given, taken };
}

export type QuotaChange = [user: string, quotas: Quotas][];

/** Quotas that were set by hand stay, until the user has some in its spec. */
export const quotaChange = (asked: KafkaUser[], { access, quotas: present = {} }: UsersStatus): QuotaChange =>
  asked.flatMap(({ name, quotas: wanted = {} }): QuotaChange => {
    const isSame = isDeepStrictEqual({ ...(Object.hasOwn(present, name) && present[name]) }, { ...wanted });
    return Object.hasOwn(access.users, name) && !isSame ? [[name, wanted]] : [];
  });
