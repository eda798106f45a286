/** A permission of a service account: a verb on a resource (`pods`, `etcdclusters/status`). */
export interface Permission {
  /** The name of the service account. */
  account: string;
  apiGroup: string;
  resource: string;
  verb: string;
}

/** A service account's request from the API server's audit log. */
export interface AuditedRequest extends Permission {
  /** Whether RBAC allowed it, regardless of other rejections. */
  allowed: boolean;
  /** The HTTP status; `undefined` without a response. */
  code: number | undefined;
}

/** A permission that the tests may not use, and why it is granted anyway. */
export interface DormantPermission extends Permission {
  reason: string;
}

/**
 * One sentence per RBAC problem: a forbidden request, an unused permission, or a dormant permission that is not
 * granted. Unused permissions are reported only with `isWhole`, when all tests have run. Pure.
 */
export function comparePermissions(
  granted: readonly Permission[],
  requests: readonly AuditedRequest[],
  dormant: readonly DormantPermission[],
  isWhole = true,
): string[] {
  const used = new Set(requests.filter(({ allowed }) => allowed).flatMap(permissionsOf));
  const forbidden = new Set(requests.filter(({ allowed }) => !allowed).map(describe));
  const given = new Set(granted.map(describe));
  const asleep = new Set(dormant.map(describe));
  const findings = [
    ...[...forbidden].map((right) => `is missing: ${right}`),
    ...[...given]
      .filter((right) => isWhole && !used.has(right) && !asleep.has(right))
      .map((right) => `was never used: ${right}`),
    ...[...asleep].filter((right) => !given.has(right)).map((right) => `is not given any more: ${right}`),
  ];
  return findings.sort();
}

/** The permissions that a request needed. A server-side apply of a new object also needs `create`. */
function permissionsOf(request: AuditedRequest): string[] {
  const hasCreated = request.verb === 'patch' && request.code === 201;
  return [describe(request), ...(hasCreated ? [describe({ ...request, verb: 'create' })] : [])];
}

/** E.g. `quorate-worker may delete pods`. */
const describe = ({ account, apiGroup, resource, verb }: Permission): string =>
  `${account} may ${verb} ${resource}${apiGroup === '' ? '' : `.${apiGroup}`}`;
