import { pbkdf2Sync, randomBytes } from 'node:crypto';
import type * as Kafka from '@platformatic/kafka';
import type { UserAdmin } from '../../../sdk/internal/plan.ts';
import {
  type AclChange,
  anonymousUser,
  app,
  type Quotas,
  quotas,
  subjectOf,
  type UsersStatus,
  userIn,
} from '../users.ts';
import { isRefusal } from './refusals.ts';

/**
 * User and ACL requests. Kafka does not reveal passwords, so each managed user has a marker ACL with the password
 * version in its host field. That ACL never matches a client.
 */

export interface UserKeeper extends UserAdmin {
  read(): Promise<UsersStatus>;
  changeRights(change: AclChange): Promise<void>;
  /** Replaces all quotas of the user. */
  setQuotas(name: string, values: Quotas): Promise<void>;
}

/** Runs the call on a new connection. */
type At = <Value>(
  use: (connection: Kafka.Connection, kafka: typeof Kafka) => Promise<Value>,
) => Promise<Value>;

/** SCRAM-SHA-512. */
const mechanism = 2;
const iterations = 8192;

/** The marker version while a password is being changed. */
const changing = 'changing';
/** The host prefix of a marker ACL. */
const markStart = 'quorate:';
/** The host of a marker ACL which says that Quorate has set the user's quotas. */
const quotaHost = 'quorate-quotas';
/** The host of a marker ACL which says that Quorate manages the ACLs of `anonymousUser`. Without it, they were made by hand. */
const anonymousHost = 'quorate-anonymous';
const anyHost = '*';
const principalOf = (name: string) => `User:${name}`;

export async function setPassword(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  name: string,
  password: string,
): Promise<void> {
  const salt = randomBytes(32);
  const saltedPassword = pbkdf2Sync(password, salt, iterations, 64, 'sha512');
  const credentials = { name, mechanism, iterations, salt, saltedPassword };
  await kafka.alterUserScramCredentialsV0.api.async(connection, [], [credentials]);
}

export function userKeeper(at: At): UserKeeper {
  const mark = (kafka: typeof Kafka, name: string, version: string): Kafka.Acl => ({
    resourceType: kafka.ResourceTypes.CLUSTER,
    resourceName: 'kafka-cluster',
    resourcePatternType: kafka.ResourcePatternTypes.LITERAL,
    principal: principalOf(name),
    host: `${markStart}${version}`,
    operation: kafka.AclOperations.DESCRIBE,
    permissionType: kafka.AclPermissionTypes.ALLOW,
  });
  const all = (kafka: typeof Kafka, principal: string | null = null): Kafka.AclFilter => ({
    resourceType: kafka.ResourceTypes.ANY,
    resourceName: null,
    principal,
    host: null,
    resourcePatternType: kafka.ResourcePatternTypes.ANY,
    operation: kafka.AclOperations.ANY,
    permissionType: kafka.AclPermissionTypes.ANY,
  });
  const present = async (
    connection: Kafka.Connection,
    kafka: typeof Kafka,
    principal?: string,
  ): Promise<Kafka.Acl[]> => {
    const { resources } = await kafka.describeAclsV3.api.async(connection, all(kafka, principal));
    return resources.flatMap(({ acls, ...target }) => acls.map((each) => ({ ...target, ...each })));
  };
  async function setQuotas(
    connection: Kafka.Connection,
    kafka: typeof Kafka,
    name: string,
    values: Quotas,
  ): Promise<void> {
    const marks = [{ ...mark(kafka, name, ''), host: quotaHost }];
    const ops = quotas.keyof().options.map((key) => {
      const [value, known] = [values[key], key as Kafka.ClientQuotaKey];
      return value === undefined
        ? { key: known, remove: true as const }
        : { key: known, value, remove: false as const };
    });
    const hasAny = ops.some(({ remove }) => !remove);
    if (hasAny) await kafka.createAclsV3.api.async(connection, marks);
    // A certificate must not be a way around them.
    const entries = [subjectOf(name), name].map((entityName) => ({
      entities: [{ entityType: 'user' as const, entityName }],
      ops,
    }));
    await kafka.alterClientQuotasV1.api.async(connection, entries, false);
    if (!hasAny) await kafka.deleteAclsV3.api.async(connection, marks);
  }

  return {
    setQuotas: (name, values) => at((connection, kafka) => setQuotas(connection, kafka, name, values)),
    rightsOf: (name) =>
      at(async (connection, kafka) => {
        const { TOPIC, GROUP, TRANSACTIONAL_ID } = kafka.ResourceTypes;
        const named: number[] = [TOPIC, GROUP, TRANSACTIONAL_ID];
        return (await present(connection, kafka, principalOf(name)))
          .filter((each) => !isMark(each) && each.host !== quotaHost)
          .map((each) => ({
            text: `the ACL ${formatAcl(kafka, each)} for the host ${each.host}`,
            // An ACL for one host is never replaced by those of the spec.
            on: each.host === anyHost && named.includes(each.resourceType) ? each.resourceName : null,
          }));
      }),
    read: () =>
      at(async (connection, kafka) => {
        const found = await present(connection, kafka);
        const marks = found.filter(isMark);
        const versions = new Map(
          [...Map.groupBy(marks, nameOf)].map(([name, some]) => [
            name,
            some.length === 1 ? (some[0]?.host.slice(markStart.length) ?? changing) : changing,
          ]),
        );
        const { [app]: ofApp = null, ...users } = Object.fromEntries([...versions].sort());
        const managesAnonymous = found.some(({ host }) => host === anonymousHost);
        const isManaged = (name: string): boolean =>
          name === anonymousUser ? managesAnonymous : Object.hasOwn(users, name);
        const rights = found.filter((each) => each.host === anyHost && isManaged(userIn(nameOf(each))));
        const limited = found.filter(({ host }) => host === quotaHost).map(nameOf);
        return {
          ...(limited.length > 0 && { quotas: await quotasOf(connection, kafka, limited.sort()) }),
          app: ofApp,
          access: { users, databases: {} },
          rights: rights.map((each) => formatAcl(kafka, each)).sort(),
        };
      }),
    keepUser: (name, password, version) =>
      at(async (connection, kafka) => {
        // After a crash, this marker causes a retry.
        await kafka.createAclsV3.api.async(connection, [mark(kafka, name, changing)]);
        if (password !== null) await setPassword(connection, kafka, name, password);
        await kafka.createAclsV3.api.async(connection, [mark(kafka, name, version)]);
        const marks = (await present(connection, kafka)).filter(
          (each) => isMark(each) && nameOf(each) === name && each.host !== `${markStart}${version}`,
        );
        await kafka.deleteAclsV3.api.async(connection, marks);
      }),
    // Kafka has no databases.
    keepDatabase: async () => undefined,
    endUser: (name) =>
      at(async (connection, kafka) => {
        const ended = kafka.alterUserScramCredentialsV0.api.async(connection, [{ name, mechanism }], []);
        await ended.catch((error: unknown) => {
          if (!isRefusal(error, 'RESOURCE_NOT_FOUND')) throw error;
        });
        if (
          (await present(connection, kafka)).some((each) => each.host === quotaHost && nameOf(each) === name)
        )
          await setQuotas(connection, kafka, name, {});
        // Open connections survive, but lose all permissions.
        await kafka.deleteAclsV3.api.async(
          connection,
          [subjectOf(name), name].map((who) => all(kafka, principalOf(who))),
        );
      }),
    changeRights: ({ given, taken }) =>
      at(async (connection, kafka) => {
        const acls = (rights: string[]) => rights.map((right) => parseAcl(kafka, right));
        const marksFor = (rights: string[]): Kafka.Acl[] =>
          rights.some((right) => userIn(right) === anonymousUser)
            ? [{ ...mark(kafka, anonymousUser, ''), host: anonymousHost }]
            : [];
        try {
          if (given.length > 0)
            await kafka.createAclsV3.api.async(connection, [...marksFor(given), ...acls(given)]);
        } finally {
          // A refused ACL must not hold up a revocation.
          if (taken.length > 0) await kafka.deleteAclsV3.api.async(connection, acls(taken));
        }
        if (marksFor(taken).length === 0) return;
        const left = await present(connection, kafka, principalOf(anonymousUser));
        if (!left.some(({ host }) => host === anyHost))
          await kafka.deleteAclsV3.api.async(connection, marksFor(taken));
      }),
  };
}

async function quotasOf(
  connection: Kafka.Connection,
  kafka: typeof Kafka,
  names: string[],
): Promise<Record<string, Quotas>> {
  const everyUser = { entityType: 'user' as const, matchType: kafka.ClientQuotaMatchTypes.ANY };
  const { entries } = await kafka.describeClientQuotasV0.api.async(connection, [everyUser], true);
  const byUser = new Map((entries ?? []).map(({ entity, values }) => [entity[0]?.entityName, values]));
  const valuesOf = (name: string) => (byUser.get(name) ?? []).map(({ key, value }) => [key, value]).sort();
  return Object.fromEntries(names.map((name) => [name, Object.fromEntries(valuesOf(name))]));
}

const nameOf = ({ principal }: Kafka.Acl): string => principal.replace(/^User:/, '');

/** Manually created ACLs may also name hosts. */
const isMark = ({ host }: Kafka.Acl): boolean => host.startsWith(markStart);

type Words = Pick<
  typeof Kafka,
  'AclOperations' | 'AclPermissionTypes' | 'ResourceTypes' | 'ResourcePatternTypes'
>;

/** See `UsersStatus` for the format. */
export const formatAcl = (kafka: Words, each: Kafka.Acl): string =>
  [
    ...[nameOf(each), wordOf(kafka.AclPermissionTypes, each.permissionType)],
    ...[wordOf(kafka.AclOperations, each.operation), wordOf(kafka.ResourceTypes, each.resourceType)],
    ...[wordOf(kafka.ResourcePatternTypes, each.resourcePatternType), each.resourceName],
  ].join(' ');

export function parseAcl(kafka: Words, right: string): Kafka.Acl {
  const [name = '', permission, operation, type, pattern, ...rest] = right.split(' ');
  return {
    // Group names may contain spaces.
    resourceName: rest.join(' '),
    principal: principalOf(name),
    host: anyHost,
    resourceType: kafka.ResourceTypes[type as 'TOPIC'],
    resourcePatternType: kafka.ResourcePatternTypes[pattern as 'LITERAL'],
    operation: kafka.AclOperations[operation as 'READ'],
    permissionType: kafka.AclPermissionTypes[permission as 'ALLOW'],
  };
}

const wordOf = (words: Record<string, number>, number: number): string =>
  Object.entries(words).find(([, each]) => each === number)?.[0] ?? String(number);
