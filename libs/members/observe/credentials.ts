import type { ObserveContext } from '../../reconciler/contract.ts';
import { observeInitSqlSources } from '../auth/init-sql-sources.ts';
import { type Passwords, readPassword } from '../auth/password.ts';
import type { OwnLogin } from '../client/either-password.ts';
import type { RefusedUsers } from '../drift/watch.ts';
import type { Facts } from '../facts/facts.ts';
import { withMonitoring } from '../monitoring/source.ts';
import { memberHost, memberNumber } from '../names.ts';
import type { Rules } from '../rules.ts';
import { sharedOf } from '../spec/cluster-fields.ts';
import { observeTenants } from '../tenants/observe.ts';
import { filesUsed, ownCertificate, publishedFiles } from '../tls/files.ts';
import { readCertificates, secretReader } from '../tls/read.ts';
import { type MemberQueries, observe } from './cluster.ts';
import { observeUsers } from './users.ts';

/** Credentials for a member. Never part of a fact, a plan or a message. */
export interface Credentials {
  passwords?: Passwords | undefined;
  /** Whose they are, and the config that its pod records. */
  member?: { name: string; config: string };
  /** Set if the member uses TLS. */
  tls?: TrustedName | undefined;
}

/** The CA certificate in PEM, and a name that the member's certificate covers. */
export interface TrustedName {
  authority: string;
  name: string;
  /** Quorate's client certificate and key, for mutual TLS. */
  pair?: { cert: string; key: string } | undefined;
}

/** The timeout and credentials for connecting to a member. */
export interface MemberOptions extends OwnLogin {
  timeoutMs: number;
  signal: AbortSignal;
  tls?: TrustedName | undefined;
}

/**
 * Observes members that have passwords, and Quorate's certificate if the spec has `tls`. It fills `known` with the
 * credentials for each address.
 */
export async function observeWithCredentials<MemberStatus>(
  rules: Rules,
  known: Map<string, Credentials>,
  {
    ask,
    isAnswer,
    refusedUsers,
  }: {
    ask(ip: string, signal: AbortSignal): Promise<MemberStatus>;
    isAnswer(report: MemberStatus): boolean;
    refusedUsers?: RefusedUsers;
  },
  context: ObserveContext,
  hasPassword: boolean,
): Promise<Facts<MemberStatus>> {
  const { key: cluster, resource } = context;
  const { fact, passwords, copied, ...ofSecrets } = hasPassword ? await readPassword(rules, context) : {};
  const read = secretReader(rules, context);
  const own = ownCertificate(cluster.name);
  const authority = async () => (await read(own.secret))?.[own.authority];
  const parsed = rules.resource.spec.safeParse(resource?.['spec'] ?? {});
  const { monitoring } = sharedOf(rules.resource.spec, parsed.data);
  const template = parsed.success
    ? withMonitoring(
        rules,
        rules.template(parsed.data),
        { name: cluster.name, hasPassword: passwords !== undefined },
        monitoring,
      )
    : undefined;
  const isAsked = (resource?.['spec'] as { tls?: object } | undefined)?.tls !== undefined;
  const questions: MemberQueries<MemberStatus> = {
    async ask({ name, ip, tls, config = '' }, { signal }) {
      const trusted = tls?.clients && (await authority().catch(() => undefined));
      const host = memberHost(cluster, memberNumber(cluster.name, name) ?? 0);
      const { [own.certificate]: cert, [own.key]: key } = (trusted && (await read(own.secret))) || {};
      const pair = cert && key ? { cert, key } : undefined;
      known.set(ip, {
        passwords: passwords ?? copied,
        member: { name, config },
        ...(trusted && { tls: { authority: trusted, name: host, pair } }),
      });
      return ask(ip, signal);
    },
    isAnswer,
    // Until the members have a separate password, this one is theirs.
    password:
      template?.password?.members === true && passwords?.members === undefined
        ? undefined
        : passwords?.password,
    authority: async (pods) =>
      publishedFiles(pods, isAsked ? own : undefined, template ?? {}) ? authority() : undefined,
  };
  const observed = await observe(rules, questions, context);
  const published = async () => questions.authority?.(observed.pods.ok ? observed.pods.value : []);
  // Logins must not delay a failover.
  const isWhole = Object.values(observed.members).every(isAnswer);
  const answered = observed.pods.ok ? observed.pods.value.filter(({ name }) => name in observed.members) : [];
  const ips = isWhole ? answered.flatMap(({ ip, ready }) => (ready && ip) || []) : [];
  const refusedOf = async (users: Parameters<RefusedUsers>[1]): Promise<string[]> =>
    (await Promise.all(ips.map((ip) => refusedUsers?.(ip, users, context.signal) ?? []))).flat();
  const isCalm =
    observed.pods.ok &&
    observed.pods.value.every(({ name, ready }) => {
      const report = observed.members[name];
      return !ready || (report !== undefined && isAnswer(report));
    });
  const tenants = await observeTenants(rules, context, isCalm);
  const facts = {
    ...observed,
    ...tenants,
    ...(fact && { password: fact }),
    ...ofSecrets,
    ...(template && (await observeInitSqlSources(context, template))),
    ...(template &&
      passwords &&
      (await observeUsers(rules, context, template, passwords, published, refusedOf, tenants))),
  };
  const isUsed = facts.pods.ok && filesUsed(facts.pods.value).length > 0;
  const noted = facts.resource?.notes;
  // It is needed again when all members restart together.
  const isNoted = noted?.state === 'recorded' && noted.notes.tls !== undefined;
  const certificates = await readCertificates(
    rules,
    isAsked || isUsed || isNoted ? [own] : [],
    context,
    read,
  );
  return { ...facts, ...(certificates && { certificates }) };
}
