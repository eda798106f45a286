import type { Condition, Reason } from '../../reconciler/contract.ts';
import { keepsPassword } from '../auth/password.ts';
import type { Template } from '../rules.ts';
import type { World } from '../world.ts';
import { differingFields } from './spec-applied.ts';

/** Whether clients must authenticate, by a password or by a certificate. Pure. */

const hasLogin = ({ password, tls }: Template): boolean =>
  (password !== undefined && password.members !== 'only') || tls?.clients?.isChecked === true;

/** An engine may leave the password out of `world.template` until its members can take it. */
export const asksForLogin = ({ rules, spec, template }: World): boolean =>
  hasLogin(template) || hasLogin(rules.template(spec));

/** It lasts until the last member has restarted without that field. */
const isOpened = ({ rules, template, pods }: World): boolean =>
  [template.config?.text, ...pods.map(({ config }) => config)].some(
    (config) => config && rules.openedBy?.isIn(config),
  );

const hasEmptyPassword = ({ facts: { password } }: World): boolean =>
  password?.ok === true && password.value?.isEmpty === true;

/** A user's Secret may hold an empty one, which shows only once it is copied. */
export const mayHaveEmptyPassword = (world: World): boolean => {
  const { password } = world.facts;
  const isRead = password?.ok && password.value;
  return isRead ? hasEmptyPassword(world) : world.template.password?.secret !== undefined;
};

/** Why an optional password may not be in force yet. */
export function whyLoginPending(world: World): string | undefined {
  const { rules, template, facts, pods } = world;
  const { authField } = rules;
  if (isOpened(world)) return `${rules.openedBy?.field} is still in force`;
  if (authField === undefined) return undefined;
  if (facts.missingSecret !== undefined) return `Secret ${facts.missingSecret} has no password`;
  const isPending =
    !hasLogin(template) || pods.some((pod) => differingFields(world, pod).includes(authField));
  return isPending ? 'it is being applied' : undefined;
}

/** The condition Open: anyone who reaches the client port can read and delete all data. */
export function openCondition(world: World): Condition[] {
  const { rules, shared } = world;
  const condition = (status: Condition['status'], reason: Reason, message: string): Condition[] => [
    { type: 'Open', status, reason, message },
  ];
  const openedBy = isOpened(world) ? rules.openedBy?.field : undefined;
  const isEmpty = hasEmptyPassword(world);
  if (!openedBy && !isEmpty && (asksForLogin(world) || keepsPassword(world))) {
    const why = asksForLogin(world) ? whyLoginPending(world) : undefined;
    return why === undefined
      ? condition('False', 'LoginRequired', 'clients must authenticate')
      : condition('Unknown', 'PasswordPending', `${rules.authField} may not be in force: ${why}`);
  }
  if (!openedBy && !isEmpty && rules.authField === undefined) return [];
  if (shared?.networkPolicy?.clients) {
    const message = 'clients need no password, but the NetworkPolicy admits only spec.networkPolicy.clients';
    return condition('False', 'ClientsRestricted', message);
  }
  const otherwise = isEmpty ? 'Replace the empty one in its Secret, or set' : `Set ${rules.authField}, or`;
  const action = `${openedBy ? `Remove ${openedBy}, or set` : otherwise} spec.networkPolicy.clients`;
  return condition(
    'True',
    'NoPassword',
    `any pod can read and delete all data without a password. ${action}`,
  );
}
