import type { Step } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import { userInObjectName } from '../names.ts';
import { metadata } from '../objects/owned.ts';
import type { PasswordTarget } from '../steps/actions/generated-password.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';
import type { PasswordSource } from './user-password.ts';
import type { User } from './users.ts';

/**
 * The password of a user in `spec.users` that names no Secret. Quorate keeps it in a Secret of the cluster, and from there on treats
 * it like a given one. The key in that Secret depends on `rotation`, so a new value looks like a missing password. Pure.
 */

/** With a dash in place of the dot, it could be the password Secret of another cluster, or of a User. */
export const generatedSecretName = (cluster: string, user: string): string =>
  `${cluster}.${userInObjectName(user)}-password`;

export const isGenerated = ({ secret, externalPassword }: User): boolean =>
  secret === undefined && !externalPassword;

function generatedSource(cluster: string, { name, rotation }: User): { secret: string; secretKey: string } {
  const secretKey = rotation ? `password-${digest(rotation).slice(0, 8)}` : 'password';
  return { secret: generatedSecretName(cluster, name), secretKey };
}

/** Not for the user of a User resource, whose Secrets are in its own namespace. */
export const passwordSourceOf = (cluster: string, user: User): PasswordSource =>
  isGenerated(user) ? generatedSource(cluster, user) : user;

/** The users that were read in this reconcile, and have no password for their present `rotation`. */
export const awaitingPassword = ({ template, facts }: World): User[] =>
  (template.users ?? []).filter(
    (user) => isGenerated(user) && facts.users?.ok && facts.users.value[user.name] === null,
  );

export const generatePasswords = (world: World): Step[] =>
  awaitingPassword(world).map((user) => {
    const { secret, secretKey } = generatedSource(world.cluster.name, user);
    const args: PasswordTarget = { metadata: metadata(world.rules, world.cluster, secret), secretKey };
    const why = `Secret ${secret}: holds the generated password of user ${user.name}`;
    return sharedStep('generatePassword', { subject: secret, why, args, independent: true });
  });
