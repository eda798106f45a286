import type { Template } from '../rules.ts';

/** `spec.persistence: false` makes a throw-away cluster, whose members keep their data in an emptyDir. Pure. */

/** The field comes from `protections.persistence`, so an engine's own schema does not have it. */
export const hasPersistence = (spec: unknown): boolean => Object(spec).persistence !== false;

/** Wraps `Rules.template` of a database that lists `protections.persistence`, and replaces a member that has lost its data. */
export const withOptionalPvcs =
  <Spec>(templateOf: (spec: Spec) => Template) =>
  (spec: Spec): Template => {
    const template = templateOf(spec);
    if (hasPersistence(spec)) return template;
    const { claim: _claim, groups, ...rest } = template;
    const own = Object.entries(groups?.own ?? {}).map(([group, { pod }]) => [group, pod ? { pod } : {}]);
    return {
      ...rest,
      ...(groups && { groups: { ...groups, own: Object.fromEntries(own) } }),
      isThrowAway: true,
    };
  };
