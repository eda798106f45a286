import { resourceTypes } from '../../kube/object.ts';
import type { ObserveContext, Step } from '../../reconciler/contract.ts';
import { digest } from '../../reconciler/digest.ts';
import { userInObjectName } from '../names.ts';
import { metadata } from '../objects/owned.ts';
import { entriesOf } from '../objects/secret.ts';
import type { PasswordTarget } from '../steps/actions/generated-password.ts';
import { sharedStep } from '../steps/builder.ts';
import type { World } from '../world.ts';
import { type Login, type PasswordSource, readPasswordFrom } from './user-password.ts';
import type { User } from './users.ts';

/**
 * The password of a user in `spec.users` that names no Secret. Quorate keeps it in a Secret of the cluster, and from there on treats
 * it like a given one. The key in that Secret depends on `rotation`, so a new value looks like a missing password.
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

/** Of a user in `spec.users`. Only a generated password has a previous one, during a rotation of the cluster's credentials. */
export async function readListedLogin(
  context: Pick<ObserveContext, 'key' | 'kube' | 'signal'>,
  user: User,
): Promise<Login | undefined> {
  const { key, kube, signal } = context;
  if (!isGenerated(user)) {
    const password = await readPasswordFrom(context, key.namespace, user);
    return password === undefined ? undefined : { password };
  }
  const { secret, secretKey } = generatedSource(key.name, user);
  const { [secretKey]: password, previous } = entriesOf(
    await kube.get(resourceTypes.secret, key.namespace, secret, signal),
  );
  return password === undefined ? undefined : { password, ...(previous !== undefined && { previous }) };
}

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
