import {
  type Blocked,
  certificateIn,
  type Decided,
  hasBootstrapped,
  mayRevoke,
  ownCertificate,
  type Situation,
  type Step,
  tenantsIn,
  usersUpdated,
  withdrawalsAt,
} from '../../../sdk/internal/plan.ts';
import { anonymousUserOf } from '../listeners/anonymous.ts';
import { type KafkaActions, kafkaStep } from '../steps/builder.ts';
import type { ChangeRights, SetPassword } from '../steps/index.ts';
import type { World } from '../topology.ts';
import {
  type AclChange,
  aclChange,
  app,
  certificateUser,
  type KafkaUser,
  quotaChange,
  type UsersStatus,
  userIn,
} from '../users.ts';
import { authModeOf } from '../users-migration.ts';

/**
 * Keeps Kafka's SCRAM users, ACLs and quotas as `spec.users` and the User resources have them. They are stored in Kafka, and can
 * be read (`facts.access`) once the leading member has authentication enabled. ../users-migration.ts enables it.
 *
 * `overview.place` has the addresses at which a step reaches Kafka's admin API. In a change of ACLs, `given` are those to create, and `taken` those to delete.
 */

const usersIn = ({ facts: { access } }: World) => (access?.ok ? access.value : undefined);

/**
 * Blocks if the issuer has given the certificate an unexpected subject. With authorization on, members identify each other by that
 * subject. The fact `subject` is set only if it differs from the expected one.
 */
export function whyWrongSubject(world: World): Decided | undefined {
  const files = ownCertificate(world.cluster.name);
  const subject = certificateIn(world, files)?.subject;
  if (subject === undefined || !authModeOf(world.template)) return undefined;
  const evidence = `the subject of certificate ${files.secret} is "${subject}"`;
  const blocked: Blocked = {
    rule: 'with spec.users, a member is not started with a certificate that its peers would reject',
    evidence,
    action: `configure the issuer to use exactly the subject "${certificateUser(files)}"; or, if you have just added spec.users, remove it`,
  };
  return { message: evidence, blocked, requeueAfterMs: 10_000 };
}

/** Blocks the bootstrap. In a running cluster, `rolling` in rolling-update.ts makes the same check before each restart. */
export const wrongSubject: Situation<World> = {
  reason: 'MemberStrange',
  decide: (world) => (hasBootstrapped(world.notes) ? undefined : whyWrongSubject(world)),
};

export const passwordSet: Situation<World> = {
  reason: 'PasswordSet',
  decide(world) {
    const { overview, facts } = world;
    const report = usersIn(world);
    const version = facts.password?.ok ? facts.password.value?.version : undefined;
    const appliedVersion = report?.app;
    if (!overview || !report || version === undefined || appliedVersion === version) return undefined;
    const why = `setting the current password for user "${app}"`;
    const args: SetPassword = { ...overview.place, version };
    return { message: why, steps: [kafkaStep('setPassword', { why, args })], requeueAfterMs: 200 };
  },
};

/** The existing users, and the addresses at which the shared code changes them. */
function usersAt(world: World) {
  const report = usersIn(world);
  return report && world.overview && { name: 'users', access: report.access, place: world.overview.place };
}

export const usersChanged = usersUpdated<World, KafkaActions>(usersAt);

const desiredUsers = ({ spec, facts }: World): KafkaUser[] => [
  ...(spec.users ?? []),
  ...tenantsIn(facts).users.map(({ user }) => user),
];

/** A user that is in no list keeps its ACLs while its User resource may still exist, as when those could not be read. */
const aclChangeIn = (world: World, report: UsersStatus) =>
  aclChange([...desiredUsers(world), anonymousUserOf(world)], report, (name) => mayRevoke(world.facts, name));

/** The users that count as existing for the shared code. A user counts only once its ACLs and quotas match the spec. */
export function access(world: World): UsersStatus['access'][] {
  const report = usersIn(world);
  if (!report) return [];
  const { given = [], taken = [] } = aclChangeIn(world, report) ?? {};
  const incomplete = new Set([
    ...[...given, ...taken].map(userIn),
    ...quotaChange(desiredUsers(world), report).map(([name]) => name),
  ]);
  const users = Object.entries(report.access.users).filter(([name]) => !incomplete.has(name));
  return [{ users: Object.fromEntries(users), databases: {} }];
}

export const quotasChanged: Situation<World> = {
  reason: 'QuotasChanged',
  decide(world) {
    const report = usersIn(world);
    const quotas = report ? quotaChange(desiredUsers(world), report) : [];
    if (!world.overview || quotas.length === 0) return undefined;
    const why = `setting the quotas of ${quotas.map(([name]) => name).join(', ')}`;
    const args = { ...world.overview.place, quotas };
    return { message: why, steps: [kafkaStep('setQuotas', { why, args })], requeueAfterMs: 200 };
  },
};

/**
 * Reports that the users cannot be read. ../runbook.ts lists it after the rolling update, so all members are up to date, and the
 * query should work. It polls, because no event signals when the query succeeds.
 */
export const usersUnread: Situation<World> = {
  reason: 'UsersUnread',
  decide({ spec, facts: { access } }) {
    if (!spec.users || !access || access.ok) return undefined;
    const message = `cannot read the users from Kafka, so they are left unchanged: ${access.error}`;
    return { message, requeueAfterMs: 2000 };
  },
};

function changeRights(place: Omit<ChangeRights, keyof AclChange>, change: AclChange): Step {
  const names = [...change.given, ...change.taken].map(userIn);
  const why = `updating the ACLs of ${[...new Set(names)].sort().join(', ')} to match the spec`;
  const args: ChangeRights = { ...place, ...change };
  return kafkaStep('changeRights', { why, args });
}

export const aclsChanged: Situation<World> = {
  reason: 'RightsChanged',
  decide(world) {
    const { overview } = world;
    const report = usersIn(world);
    const change = report && aclChangeIn(world, report);
    if (!overview || !change) return undefined;
    const step = changeRights(overview.place, change);
    return { message: step.why, steps: [step], requeueAfterMs: 200 };
  },
};

const loginWithdrawals = withdrawalsAt<World, KafkaActions>(usersAt);

/** A user that loses an ACL gets its new ones in the same step, because they may replace it. */
function aclWithdrawals(world: World): Step[] {
  const report = usersIn(world);
  const { given = [], taken = [] } = (report && aclChangeIn(world, report)) ?? {};
  if (!world.overview || taken.length === 0) return [];
  const losing = new Set(taken.map(userIn));
  const change = { given: given.filter((acl) => losing.has(userIn(acl))), taken };
  return [{ ...changeRights(world.overview.place, change), independent: true }];
}

/** The steps that revoke logins and ACLs. They are planned beside the runbook's decision, so that other work does not delay them. */
export const withdrawals = (world: World): Step[] => [...loginWithdrawals(world), ...aclWithdrawals(world)];
