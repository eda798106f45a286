import { isDeepStrictEqual } from 'node:util';
import { owns, reaches } from '../spec/tenants.ts';
import type { Holder, Host } from './admission.ts';

/** Leaves out what a User may not have. The rest applies, so a later edit of `spec.tenants` takes effect. Pure. */

type Fields = Record<string, unknown>;

export interface Bounds {
  /** The fields that a tenant gets only by its `allow`. In the others, each entry of a list names data. */
  restricted: string[];
  /** The fields whose single value names data. */
  naming?: string[];
  /** The namespace's Users that are Ready. It has their logins, so they add nothing as roles. */
  peers: string[];
  /** By field: the names that other namespaces share with this one. */
  shared: Record<string, string[]>;
}

const nameIn = (entry: unknown): string =>
  String(typeof entry === 'string' ? entry : (entry as { database?: unknown })?.database);

const textOf = (entry: unknown): string =>
  typeof entry === 'object' ? Object.values(entry ?? {}).join(' ') : String(entry);

const listIn = (fields: Fields | undefined, field: string): unknown[] => [fields?.[field] ?? []].flat();

/** Each number of `limits` is the default and the most. */
function atMost(asked: unknown, limits: unknown): unknown {
  if (typeof limits === 'number') return typeof asked === 'number' ? Math.min(asked, limits) : limits;
  const fields: Fields = Object(asked);
  const capped = Object.entries(limits ?? {}).map(([field, limit]) => [field, atMost(fields[field], limit)]);
  return { ...fields, ...Object.fromEntries(capped) };
}

const rightOf = (field: string, entry: unknown): string =>
  entry === true ? field : `${field} ${textOf(entry)}`;

/** All that the cluster's owner and other namespaces have given a tenant, in the form of `status.allowedRights`. */
export const rightsAllowed = ({ tenant }: Holder, { shared }: Bounds): string[] =>
  [tenant?.allow ?? {}, shared].flatMap((fields) =>
    Object.keys(fields).flatMap((field) => listIn(fields, field).map((entry) => rightOf(field, entry))),
  );

/** `allowed`: the rights that it has only by `rightsAllowed`. */
export function confined(
  host: Host,
  { tenant }: Holder,
  asked: Fields,
  { restricted, naming = [], peers, shared }: Bounds,
): { fields: Fields; denied: string[]; allowed: string[] } {
  const denied: string[] = [];
  const allowed: string[] = [];
  function isAllowed(given: string, entry: unknown): boolean {
    const field = given === 'actsAs' ? 'memberOf' : given;
    const isRestricted = restricted.includes(field);
    const name = nameIn(entry);
    const isOwn = isRestricted
      ? !tenant || (field === 'memberOf' && peers.includes(name))
      : tenant
        ? owns(tenant, name)
        : !host.tenants?.some((each) => reaches(name, each));
    const granted = [...listIn(tenant?.allow, field), ...listIn(shared, field)];
    if (isOwn) return true;
    const right = granted.find((each) => isDeepStrictEqual(each, entry));
    if (right !== undefined) {
      allowed.push(rightOf(field, right));
      return true;
    }
    denied.push(entry === true ? field : isRestricted ? textOf(entry) : name);
    return false;
  }
  const kept = Object.entries(asked).flatMap(([field, value]) => {
    if (Array.isArray(value)) return [[field, value.filter((entry) => isAllowed(field, entry))]];
    const isChecked = restricted.includes(field) || naming.includes(field);
    return value && isChecked && !isAllowed(field, value) ? [] : [[field, value]];
  });
  return { fields: atMost(Object.fromEntries(kept), tenant?.limits) as Fields, denied, allowed };
}
