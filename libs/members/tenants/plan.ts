import { isDeepStrictEqual } from 'node:util';
import type { Step } from '../../reconciler/contract.ts';
import { addressOfUser, ownedDatabaseOf } from '../auth/user-bindings.ts';
import { givenPasswordOf, keyOf } from '../auth/user-password.ts';
import { type AccessFact, outdatedUsers } from '../auth/users.ts';
import type { Facts } from '../facts/facts.ts';
import {
  failureOf,
  isResting,
  type Report,
  refusedIn,
  reportFor,
  retryAfterMs,
  type TenantResource,
  type TenantUser,
  tenantsIn,
  type Verdict,
} from '../facts/tenants.ts';
import type { Cause } from '../feature.ts';
import { sharedStep } from '../steps/builder.ts';
import { publishedFiles } from '../tls/files.ts';
import type { World } from '../world.ts';
import { bindingSecretOf, forUsersLabel, passwordSecretOf } from './access.ts';

/**
 * Writes the Secrets and the status of the User and Database resources that name this cluster. The server itself is changed by
 * auth/users.ts, as for the lists in the cluster's spec. Pure.
 *
 * A User becomes Ready in these steps:
 *
 * 1. Its password is generated, unless it names a Secret of its own.
 * 2. The server gets the user, its password and its rights.
 * 3. Its binding Secret is written. That waits for step 2, so that the server accepts the password in it.
 * 4. After a rotation, the previous password expires when `keepPreviousMs` has passed.
 *
 * Here `claim` is the User or Database resource, and no PVC. `claim.shown` is its present condition Ready, and a `Verdict` the next.
 */

export const ready: Verdict = { reason: 'Reconciled', message: 'the cluster has it as specified' };
export const pending = (message: string): Verdict => ({ reason: 'Pending', message });

/** While the database cannot be asked, the last verdict stands. */
const unknown = ({ shown }: TenantResource): Verdict =>
  shown ?? pending('waiting for the cluster to be available');

/**
 * How soon a missing Secret is looked for again. Secrets are not watched, and one that another tool writes may closely follow its
 * User.
 */
const missingSecretMs = 10_000;

interface Progress {
  verdict: Verdict;
  steps?: Step[];
  dueAtMs?: number;
}

/**
 * The verdict and the next step of one User. `database` is `undefined` if the server cannot be queried. Its `outdated` has the users
 * that the server does not have as specified.
 */
function progressOf(
  world: World,
  { claim, user, denied, rotation, keepPreviousMs, secrets, forbidden }: TenantUser,
  database: { outdated: Set<string>; has(name: string): boolean } | undefined,
): Progress {
  const { rules, cluster, template, pods, notes, nowMs } = world;
  const { origin } = claim;
  const subject = `${origin.namespace}/${origin.name}`;
  const common = { subject, independent: true } as const;
  const target = { origin, name: user.name, nowMs };
  if (forbidden !== undefined) return { verdict: { reason: 'ChangeFailed', message: forbidden } };
  // Each reconcile reads the Secrets of only some Users. A User is resting for a while after a change of it has failed.
  if (!secrets || isResting(claim, nowMs)) return { verdict: claim.shown ?? pending('waiting for its turn') };
  if (secrets.password === 'foreign' || secrets.binding === 'foreign') {
    const taken = secrets.password === 'foreign' ? passwordSecretOf : bindingSecretOf;
    const message = `Secret ${taken(origin.name)} exists and does not belong to this User: delete it, or rename the User`;
    return { verdict: { reason: 'BindingNameTaken', message } };
  }
  if (secrets.password === 'missing' || secrets.password === 'withheld') {
    const message =
      secrets.password === 'missing'
        ? `Secret ${user.secret} has no password in the key "${keyOf(user)}"`
        : `Secret ${user.secret} lacks its owner's consent: kubectl label secret ${user.secret} ${forUsersLabel}=true -n ${origin.namespace}`;
    return { verdict: { reason: 'PasswordMissing', message }, dueAtMs: nowMs + missingSecretMs };
  }
  const applying = failureOf(claim) ?? pending('applying it to the database');
  // Step 1. `stale`: the generated password is missing or damaged, or a rotation is due.
  if (secrets.password === 'stale') {
    const why = `User ${subject}: generating a password`;
    return {
      verdict: applying,
      steps: [
        sharedStep('generateUserPassword', {
          ...common,
          why,
          args: { ...target, rotation, ...(notes?.rotated && { rotated: notes.rotated }) },
        }),
      ],
    };
  }
  if (!database) return { verdict: unknown(claim) };
  // Step 2. A Ready User with a current binding stays Ready: dropping the previous password changes nothing for its clients.
  if (database.outdated.has(user.name))
    return {
      verdict: secrets.binding === 'current' && claim.shown?.reason === 'Reconciled' ? claim.shown : applying,
    };
  // Step 3.
  if (secrets.binding === 'outdated') {
    const why = `User ${subject}: writing Secret ${bindingSecretOf(origin.name)}`;
    const address = addressOfUser(rules, cluster, template, user, secrets.database);
    const authority = publishedFiles(pods, template.tls?.clients?.own, template) ?? null;
    const from = givenPasswordOf(user);
    const owned = ownedDatabaseOf(template, user, secrets.database);
    const more = {
      ...(from && { from }),
      ...(owned && owned === address.database && { isOwner: true as const }),
    };
    const step = sharedStep('bindUser', { ...common, why, args: { ...target, address, authority, ...more } });
    return { verdict: applying, steps: [step] };
  }
  // The cluster's owner may have locked the user on purpose, so the lock is reported and not undone.
  if (Object.values(world.facts.members).some((member) => member?.drift?.lockedUsers?.includes(user.name))) {
    const message = `${user.name} is locked or has expired on the server: ask the cluster's owner`;
    return { verdict: { reason: 'UserLocked', message } };
  }
  const missing = user.grants?.find((grant) => !database.has(grant.database))?.database;
  const verdict = grantsVerdict(denied, missing);
  // Step 4.
  if (secrets.rotatedAtMs === undefined) return { verdict };
  const dueAtMs = secrets.rotatedAtMs + keepPreviousMs;
  if (nowMs < dueAtMs) return { verdict, dueAtMs };
  const why = `User ${subject}: the previous password has expired`;
  return { verdict, steps: [sharedStep('expireUserPassword', { ...common, why, args: target })] };
}

/** `denied`: the rights that the User may not have. `missing`: the database of a grant, if it does not exist. */
function grantsVerdict(denied: string[] | undefined, missing: string | undefined): Verdict {
  if (denied)
    return {
      reason: 'NotAllowed',
      message: `it gets no rights to ${denied.join(', ')}: the namespace does not own that, and the cluster's spec.tenants does not allow it`,
    };
  if (missing === undefined) return ready;
  return { reason: 'DatabaseMissing', message: `the grant on ${missing} waits for that database` };
}

/**
 * `status.allowedRights`: the rights that the User has only because `spec.tenants` allows them. A right is listed from before it is
 * given until the server is known to have lost it.
 */
function allowedRightsOf(
  { claim, user, allowed = [], secrets }: TenantUser,
  outdated: Set<string> | undefined,
): string[] | undefined {
  const isApplied = secrets?.password === 'current' && outdated?.has(user.name) === false;
  const rights = [...new Set([...allowed, ...(isApplied ? [] : (claim.allowedRights ?? []))])].sort();
  return rights.length > 0 || user.tenantPrefix ? rights : undefined;
}

function setupVerdict({ unfinished = {} }: AccessFact, database: string): Verdict {
  if (!Object.hasOwn(unfinished, database)) return ready;
  const message = unfinished[database];
  return message ? { reason: 'DatabaseSetupFailed', message } : pending('running its init SQL');
}

const reportSteps = (reports: Report[], nowMs: number): Step[] =>
  reports.length === 0
    ? []
    : [
        sharedStep('reportTenants', {
          why: `writing the status of ${reports.length} Users, Databases or Topics`,
          args: { reports, nowMs },
          independent: true,
          isBookkeeping: true,
        }),
      ];

/**
 * `present`: the users and databases on each member that stores them, or none if no member can be queried. `dueMs`: the milliseconds
 * until the next reconcile.
 */
export function tenantSteps(world: World, present: AccessFact[]): { steps: Step[]; dueMs?: number } {
  const { facts, template, resource, nowMs } = world;
  if (!facts.tenants?.ok) return { steps: [] };
  const { users, databases, deletions, reports, namespaces } = facts.tenants.value;
  const [first] = present;
  const database = first && {
    outdated: new Set(present.flatMap((each) => outdatedUsers(world, each).map(({ name }) => name))),
    has: (name: string) => name === template.database || Object.hasOwn(first.databases, name),
  };
  const ofUsers = users.map((each) => ({
    claim: each.claim,
    allowedRights: allowedRightsOf(each, database?.outdated),
    ...progressOf(world, each, database),
  }));
  const refused = new Set(refusedIn(facts).map(({ name }) => name));
  const ofDatabases = databases.map(({ claim, database: { name, owner } }) => {
    if (!first) return { claim, verdict: unknown(claim) };
    const waiting = failureOf(claim) ?? pending(`waiting for its owner ${owner}, or for the cluster`);
    const isUsable = first.databases[name] === owner && !refused.has(owner);
    return { claim, verdict: isUsable ? setupVerdict(first, name) : waiting };
  });
  const all: { claim: TenantResource; verdict: Verdict; allowedRights?: string[] | undefined }[] = [
    ...ofUsers,
    ...ofDatabases,
  ];
  const due = all.flatMap(
    ({ claim, verdict: { reason, message }, allowedRights }) =>
      reportFor(claim, { reason, message }, allowedRights) ?? [],
  );
  const { recorded, needed } = namespaces;
  const why = 'recording the namespaces that have Users, Databases or Topics';
  const args = { uid: resource.uid, namespaces: needed };
  const steps = [
    ...(isDeepStrictEqual(recorded, needed)
      ? []
      : [sharedStep('recordTenants', { why, args, isBookkeeping: true })]),
    ...ofUsers.flatMap((each) => each.steps ?? []),
    ...reportSteps([...reports, ...due], nowMs),
  ];
  // The next reconcile follows soon after any step, and while a Pending User waits for its Secrets to be read.
  const isBusy =
    steps.length > 0 ||
    (first && ofUsers.some((each, index) => each.verdict.reason === 'Pending' && !users[index]?.secrets));
  const isRetried = [...all.map(({ claim }) => claim), ...deletions].some((each) => isResting(each, nowMs));
  const dueMs = Math.min(
    isBusy ? 500 : isRetried ? retryAfterMs : Number.POSITIVE_INFINITY,
    ...ofUsers.flatMap(({ dueAtMs }) => (dueAtMs === undefined ? [] : dueAtMs - nowMs)),
  );
  return { steps, ...(Number.isFinite(dueMs) && { dueMs }) };
}

/** The resources of a deleted cluster say so, and lose their finalizers. */
export const goneSteps = (facts: Facts, nowMs: number): Step[] =>
  reportSteps(tenantsIn(facts).reports, nowMs);

export const tenantCauses = ({ facts: { tenants } }: World): Cause[] =>
  tenants?.ok === false && tenants.code === 'KUBE_FORBIDDEN'
    ? [
        {
          reason: 'TenantsUnreadable',
          object: 'spec.tenants',
          sinceMs: 0,
          problem: `no user is revoked, because Users, Databases or Topics cannot be listed: ${tenants.error}`,
          action:
            "add the namespace to the chart's value namespaces, or grant the worker the chart's RBAC permissions",
        },
      ]
    : [];
