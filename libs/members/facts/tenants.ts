import type { Reason } from '../../reconciler/contract.ts';
import type { Database, User } from '../auth/users.ts';
import type { Template } from '../rules.ts';
import type { TenantKind } from '../spec/tenants.ts';
import type { Facts } from './facts.ts';

/** The Users, Databases and Topics of a cluster, as a plan sees them. Pure. */

/** Identifies a resource. */
export interface Origin {
  kind: TenantKind;
  namespace: string;
  name: string;
  uid: string;
  generation: number;
  /** A User whose `status.binding` dates from when it had another name, or none. */
  isRenamed?: true;
}

/** A User, Database or Topic, and what it says now. Recorded facts have it under the key `claim`, which is no PVC there. */
export interface TenantResource {
  origin: Origin;
  /** The name in the database. */
  name: string;
  /** Its condition Ready, if that is about this generation. */
  shown?: Verdict & { atMs: number };
  /** When that condition became `True`, or stopped being so. */
  transition?: { isReady: boolean; time: string };
  /** Set if its finalizers must become these. */
  finalizers?: { resourceVersion: string; wanted: string[] };
  /** Its record of ownership, if that is to be written once it is Ready. */
  record?: string;
  /** `status.allowedRights`: what a User may have on the server by its tenant's `allow`. In a report, what is to be written. */
  allowedRights?: string[];
}

export interface Verdict {
  reason: Reason;
  message: string;
}

/** What is to be written on a resource. */
export interface Report extends TenantResource {
  verdict: Verdict;
  /** It does not hold its name. */
  isRefused?: true;
  annotations?: Record<string, string | null>;
}

/** A resource that is being deleted, and asks for its data to go too. */
export type Deletion = Pick<TenantResource, 'origin' | 'name' | 'shown' | 'record'>;

export interface TenantUser {
  claim: TenantResource;
  user: User;
  /** Rights that it asks for and may not have. */
  denied?: string[];
  /** Rights that it asks for, and has only by its tenant's `allow`. */
  allowed?: string[];
  /** The server may still give it a right that is no longer allowed. */
  hasWithdrawnRight?: true;
  rotation: string;
  keepPreviousMs: number;
  /** Absent unless it was this user's turn to be read. */
  secrets?: SecretsFact;
  /** Why Quorate may not read them. */
  forbidden?: string;
}

export interface SecretsFact {
  /** `stale`: it is missing or damaged, or a rotation is due. `missing`: the User's own Secret has none. `withheld`: see tenants/borrowing.ts. */
  password: 'stale' | 'current' | 'foreign' | 'missing' | 'withheld';
  /** The first database that it has owned. */
  database?: string;
  binding: 'outdated' | 'current' | 'foreign';
  /** Since when the binding has the new password, while the previous one still works. */
  rotatedAtMs?: number;
}

/** Absent if a cluster has no such resources. */
export interface TenantsFact {
  users: TenantUser[];
  databases: { claim: TenantResource; database: Database }[];
  /** Users whose resource has an invalid edit. They stay as they are. */
  kept: string[];
  deletions: Deletion[];
  /** The verdicts that need no plan, and are not written yet. */
  reports: Report[];
  /** The other namespaces that are recorded on the cluster, and those that must be. */
  namespaces: { recorded: string[]; needed: string[] };
}

export const noTenants: TenantsFact = {
  ...{ users: [], databases: [], kept: [], deletions: [], reports: [] },
  namespaces: { recorded: [], needed: [] },
};

export const tenantsIn = ({ tenants }: Pick<Facts, 'tenants'>): TenantsFact =>
  tenants?.ok ? tenants.value : noTenants;

/** From here on, the resources are entries of the spec's lists. */
export function withTenants(template: Template, facts: Pick<Facts, 'tenants'>): Template {
  const { users, databases } = tenantsIn(facts);
  return {
    ...template,
    ...(users.length > 0 && { users: [...(template.users ?? []), ...users.map(({ user }) => user)] }),
    ...(databases.length > 0 && {
      databases: [...(template.databases ?? []), ...databases.map(({ database }) => database)],
    }),
  };
}

/** Whether a user that is in no list is known to have no resource either. */
export const mayRevoke = (facts: Pick<Facts, 'tenants'>, name: string): boolean =>
  facts.tenants?.ok !== false && !tenantsIn(facts).kept.includes(name);

/** `undefined` if the resource says so already. */
export function reportFor(
  claim: TenantResource,
  verdict: Verdict,
  allowedRights = claim.allowedRights,
): Report | undefined {
  const isShown =
    claim.shown?.reason === verdict.reason &&
    claim.shown.message === verdict.message &&
    String(allowedRights ?? '') === String(claim.allowedRights ?? '');
  const isRecordDue = claim.record !== undefined && verdict.reason === 'Reconciled';
  return isShown && !claim.finalizers && !isRecordDue
    ? undefined
    : { ...claim, verdict, ...(allowedRights && { allowedRights }) };
}

/** A change that the database has refused rests this long, so that one team cannot hold up the cluster's other work. */
export const retryAfterMs = 30_000;

/** What a step has written on the resource, if its last change was not made. */
export const failureOf = ({ shown }: Pick<TenantResource, 'shown'>): TenantResource['shown'] =>
  shown?.reason === 'ChangeFailed' || shown?.reason === 'AdoptionRefused' ? shown : undefined;

export const isResting = (claim: Pick<TenantResource, 'shown'>, nowMs: number): boolean =>
  nowMs < (failureOf(claim)?.atMs ?? Number.NEGATIVE_INFINITY) + retryAfterMs;

/** The users that a resource has asked for, and may not have. */
export const refusedIn = (facts: Pick<Facts, 'tenants'>): TenantResource[] =>
  tenantsIn(facts)
    .users.map(({ claim }) => claim)
    .filter(({ shown }) => shown?.reason === 'AdoptionRefused');

/** The uids of the resources whose last change has just failed. */
export function restingIn(facts: Pick<Facts, 'tenants'>, nowMs: number): Set<string> {
  const { users, databases } = tenantsIn(facts);
  const resting = [...users, ...databases].filter(({ claim }) => isResting(claim, nowMs));
  return new Set(resting.map(({ claim }) => claim.origin.uid));
}

export const deletionsDue = (facts: Pick<Facts, 'tenants'>, kind: TenantKind, nowMs: number): Deletion[] =>
  tenantsIn(facts).deletions.filter((each) => each.origin.kind === kind && !isResting(each, nowMs));
