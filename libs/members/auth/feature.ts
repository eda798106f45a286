import { type Feature, secretsReadMs } from '../feature.ts';
import { accessCauses } from './users.ts';

/** The users and databases in the spec, and the binding Secret. */
export const usersFeature: Feature = {
  requiredFacts: ({ users, binding }) => [users, binding],
  requeueAfterMs: ({ template, facts }) =>
    template.users?.length || facts.initSqlSources ? secretsReadMs : undefined,
  causes: accessCauses,
};
