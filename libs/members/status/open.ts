import type { Condition, Reason } from '../../reconciler/contract.ts';
import { keepsPassword } from '../auth/password.ts';
import { admittedClients, leavesClientsToOthers, takenPolicyName } from '../network/policy.ts';
import { asksForLogin, hasEmptyPassword, isOpened, whyLoginPending } from '../situations/login.ts';
import type { World } from '../world.ts';

/**
 * The condition Open warns that anyone who reaches the client port can read and delete all data. It is false if clients must
 * authenticate, by a password or a certificate, or if a NetworkPolicy admits only chosen clients. Pure.
 */

export function openCondition(world: World): Condition[] {
  const { rules, shared } = world;
  const condition = (status: Condition['status'], reason: Reason, message: string): Condition[] => [
    { type: 'Open', status, reason, message },
  ];
  // Two things defeat a password: a setting that admits clients without a login, and an empty password.
  const openedBy = isOpened(world) ? rules.openedBy?.field : undefined;
  const isEmpty = hasEmptyPassword(world);
  if (!openedBy && !isEmpty && (asksForLogin(world) || keepsPassword(world))) {
    const why = asksForLogin(world) ? whyLoginPending(world) : undefined;
    if (why !== undefined)
      return condition('Unknown', 'PasswordPending', `${rules.authField} may not be in force: ${why}`);
    const open = rules.extraEndpoints?.withoutLogin(world) ?? [];
    if (open.length === 0) return condition('False', 'LoginRequired', 'clients must authenticate');
    const unrestricted = open.filter(({ isRestricted }) => !isRestricted);
    const fieldsOf = (some: typeof open): string => some.map(({ field }) => field).join(', ');
    return unrestricted.length === 0
      ? condition(
          'False',
          'ClientsRestricted',
          `the clients of ${fieldsOf(open)} need no password, but the NetworkPolicy names them`,
        )
      : condition(
          'True',
          'ListenerOpen',
          `${fieldsOf(unrestricted)}: any client can connect without a password. Name its clients for the NetworkPolicy`,
        );
  }
  // An engine without a field for optional authentication has no such condition.
  if (!openedBy && !isEmpty && rules.authField === undefined) return [];
  const taken = shared?.networkPolicy && takenPolicyName(world);
  if (taken) {
    const message = `clients need no password, and NetworkPolicy ${taken} does not belong to this cluster. Rename that policy`;
    return condition('True', 'NoPassword', message);
  }
  if (admittedClients(world) && !leavesClientsToOthers(world)) {
    const clients = shared?.networkPolicy?.clients
      ? 'spec.networkPolicy.clients'
      : `namespace ${world.cluster.namespace}`;
    const message = `clients need no password, but the NetworkPolicy admits only ${clients}`;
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
