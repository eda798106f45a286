import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import {
  type AccessFact,
  checkAccess,
  clientNameOf,
  type TenantRules,
  type User,
  userOptions,
  usersNamed,
} from '../../sdk/internal/plan.ts';

/** `spec.users`: Kafka users and their ACLs. */

/** The superuser whose password is in the application Secret. */
export const app = 'app';

/** Kafka's name for a client that has not logged in. */
export const anonymousUser = 'ANONYMOUS';

/** The principal of the certificate that members and Quorate use. */
export const certificateUser = ({ secret }: { secret: string }): string => `CN=${secret}`;

const pattern = z
  .string()
  .regex(
    /^(\*|[A-Za-z0-9._-]{1,249}\*?)$/,
    'may contain only letters, digits, ".", "_" and "-"; a trailing "*" matches a prefix',
  );

const names = (what: string) =>
  z.array(pattern).optional().describe(`${what} "shop*" matches all names that start with "shop".`);

const rate = (what: string) => z.number().int().min(1).optional().describe(what);

/** The keys are Kafka's. */
export const quotas = z.object({
  producer_byte_rate: rate('Bytes per second that it can write to each broker.'),
  consumer_byte_rate: rate('Bytes per second that it can read from each broker.'),
  request_percentage: rate("Its share of each broker's threads, in percent of one thread."),
  controller_mutation_rate: rate('Partitions per second that it can create or delete.'),
});

export type Quotas = z.infer<typeof quotas>;

const acl = z.object({
  operation: z
    .enum([
      'All',
      'Read',
      'Write',
      'Create',
      'Delete',
      'Alter',
      'Describe',
      'AlterConfigs',
      'DescribeConfigs',
    ])
    .describe('The operation that is allowed.'),
  resource: z.enum(['Topic', 'Group', 'TransactionalId', 'Cluster']).describe('The type of the resource.'),
  name: pattern.optional().describe('Its name, with an optional trailing "*". Defaults to all.'),
});

export const restrictedOptions = userOptions.pick({ superuser: true, monitoring: true }).extend({
  manageTopics: z
    .boolean()
    .optional()
    .describe(
      'Lets it create, change and delete the topics of "writes", as Kafka Streams and Kafka Connect do.',
    ),
  acls: z.array(acl).max(100).optional().describe("Kafka's own ACLs."),
});

export const user = usersNamed().element.extend({
  ...restrictedOptions.shape,
  clientCertificate: z
    .boolean()
    .optional()
    .describe(
      "It can also log in with the certificate CN=user:NAME. With Quorate's own CA, its binding Secret has one.",
    ),
  reads: names('Topics that the user can read.'),
  writes: names('Topics that the user can write to and create.'),
  groups: names(
    "The user's consumer groups and transactional IDs. Defaults to those that start with the user name.",
  ),
  quotas: quotas.optional().describe('Kafka throttles the user beyond these rates.'),
});

export type KafkaUser = z.infer<typeof user> & Pick<User, 'origin'>;

export const tenantRules: TenantRules = {
  userFields: ['reads', 'writes', 'groups', 'quotas', 'externalPassword', 'clientCertificate'],
  restrictedFields: restrictedOptions.keyof().options,
  sharing: { kind: 'Topic', field: 'reads' },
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
  /^(authorizer\..*|super\.users|allow\.everyone\..*|(listener\.name\.[^.]+\.)?(ssl\.)?principal\..*|(listener\.name\.(users|scram)\.)?sasl\..*)$/;

interface Asked {
  users?: KafkaUser[] | undefined;
  tls?: object | undefined;
  config?: Record<string, unknown> | undefined;
}

const checkNames = checkAccess(app, new RegExp(`^${anonymousUser}$`));

export function checkUsers(spec: Asked, context: z.RefinementCtx): void {
  if (!spec.users) return;
  const refuse = (path: string[], message: string) => context.addIssue({ code: 'custom', path, message });
  if (!spec.tls)
    refuse(
      ['users'],
      'the members log in with certificates: in place of allowUnencrypted, set "tls: {allowPlaintext: true}". Or give up the login too, with "allowUnauthenticated: true"',
    );
  for (const name of Object.keys(spec.config ?? {}).filter((each) => own.test(each)))
    refuse(['config', name], 'with spec.users, Quorate sets this itself: remove it');
  checkNames({ users: spec.users }, context);
}

export interface UsersStatus {
  /** The password version of `app`, or `null` if the user does not exist. */
  app: string | null;
  /** The other users that Quorate created. */
  access: AccessFact;
  /**
   * Their ACLs, each as `<user> <ALLOW|DENY> <operation> <resource type> <pattern type> <name>`. Those of `anonymousUser` are among
   * them if Quorate has granted it any.
   */
  rights: string[];
  /** The quotas that Quorate has set, by user. */
  quotas?: Record<string, Quotas>;
}

const isPrefix = (name: string): boolean => name.length > 1 && name.endsWith('*');

const patternOf = (name: string): string =>
  isPrefix(name) ? `PREFIXED ${name.slice(0, -1)}` : `LITERAL ${name}`;

export const subjectOf = (name: string): string => `CN=${clientNameOf(name)}`;

/** The user that a principal or an ACL belongs to. */
export const userIn = (acl: string): string => acl.replace(/ .*/, '').replace(subjectOf(''), '');

/** READ and WRITE imply DESCRIBE. */
function aclsOf(asked: KafkaUser): string[] {
  const { name, reads = [], writes = [], groups = [`${name}*`], acls = [], origin } = asked;
  const principals = [name, ...(asked.clientCertificate ? [subjectOf(name)] : [])];
  const may = (what: string, some: string[]) =>
    principals.flatMap((who) => some.map((each) => `${who} ALLOW ${what} ${patternOf(each)}`));
  const onAll = (operation: string, ...types: string[]) =>
    types.flatMap((type) => may(`${operation} ${type}`, [type === 'CLUSTER' ? 'kafka-cluster' : '*']));
  const wordOf = (text: string) => text.replace(/(?<=.)[A-Z]/g, '_$&').toUpperCase();
  return [
    ...(asked.superuser ? onAll('ALL', 'CLUSTER', 'TOPIC', 'GROUP', 'TRANSACTIONAL_ID') : []),
    ...(asked.monitoring ? onAll('DESCRIBE', 'CLUSTER', 'TOPIC', 'GROUP') : []),
    ...(asked.monitoring ? onAll('DESCRIBE_CONFIGS', 'CLUSTER', 'TOPIC') : []),
    ...['CREATE', 'DELETE', 'ALTER', 'ALTER_CONFIGS'].flatMap((each) =>
      may(`${each} TOPIC`, asked.manageTopics ? writes : []),
    ),
    ...may('DELETE GROUP', asked.manageTopics ? groups : []),
    ...acls.flatMap(({ operation, resource, name: target = '*' }) =>
      may(`${wordOf(operation)} ${wordOf(resource)}`, [resource === 'Cluster' ? 'kafka-cluster' : target]),
    ),
    // Kafka's tools and Kafka Streams read the config of each topic that they use.
    ...may('DESCRIBE_CONFIGS TOPIC', [...reads, ...writes]),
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
  const there = asked.filter(({ name }) => name === anonymousUser || Object.hasOwn(access.users, name));
  const wanted = new Set(there.flatMap(aclsOf));
  const [present, names] = [new Set(rights), new Set(asked.map(({ name }) => name))];
  const isKnown = (name: string) => names.has(name) || mayRevoke(name);
  const given = [...wanted.difference(present)].sort();
  const taken = rights.filter((right) => !wanted.has(right) && isKnown(userIn(right))).sort();
  return given.length + taken.length === 0 ? undefined : { given, taken };
}

export type QuotaChange = [user: string, quotas: Quotas][];

/** Quotas that were set by hand stay, until the user has some in its spec. */
export const quotaChange = (asked: KafkaUser[], { access, quotas: present = {} }: UsersStatus): QuotaChange =>
  asked.flatMap(({ name, quotas: wanted = {} }): QuotaChange => {
    const isSame = isDeepStrictEqual({ ...(Object.hasOwn(present, name) && present[name]) }, { ...wanted });
    return Object.hasOwn(access.users, name) && !isSame ? [[name, wanted]] : [];
  });
