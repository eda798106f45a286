import type { Condition } from '../../reconciler/contract.ts';
import type { World } from '../world.ts';

/** Whether clients must authenticate, by a password or by a certificate. Pure. */
export const authenticatesClients = ({ template }: World): boolean =>
  (template.password !== undefined && template.password.members !== 'only') ||
  template.tls?.clients?.isChecked === true;

/** The condition Open: anyone who reaches the client port can read and delete all data. Pure. */
export function openCondition(world: World): Condition[] {
  const { rules, shared } = world;
  if (rules.authField === undefined && !authenticatesClients(world)) return [];
  const condition = (status: Condition['status'], reason: string, message: string): Condition[] => [
    { type: 'Open', status, reason, message },
  ];
  if (authenticatesClients(world)) return condition('False', 'LoginRequired', 'clients must authenticate');
  if (shared?.networkPolicy?.clients)
    return condition(
      'False',
      'ClientsRestricted',
      'clients need no password, but the NetworkPolicy admits only spec.networkPolicy.clients',
    );
  const action = `Set ${rules.authField}, or spec.networkPolicy.clients`;
  return condition(
    'True',
    'NoPassword',
    `any pod can read and delete all data without a password. ${action}`,
  );
}
