import type { ObserveContext, Step } from '../../reconciler/contract.ts';
import type { Cause } from '../feature.ts';
import { type ClusterName, userInObjectName } from '../names.ts';
import { metadata } from '../objects/owned.ts';
import type { Rules, Template } from '../rules.ts';
import type { ApplyBinding } from '../steps/actions/binding.ts';
import { sharedStep } from '../steps/builder.ts';
import { publishedFiles } from '../tls/files.ts';
import type { World } from '../world.ts';
import { type Address, addressFor, type BindingFact, readBindingNamed } from './binding.ts';
import { passwordSourceOf } from './generated-password.ts';
import { passwordSecretName } from './password.ts';
import type { User } from './users.ts';

/**
 * Writes a binding Secret with the connection details for each user in `spec.users`, as `<name>-app` has them for the default user.
 * The bindings of User resources are written by tenants/plan.ts.
 */

export const userBindingName = (cluster: string, user: string): string =>
  `${cluster}-${userInObjectName(user)}-binding`;

/**
 * The common name of a user's client certificate. That of the members is a Secret's name, which has no colon, so the two never match.
 */
export const clientNameOf = (user: string): string => `user:${user}`;

/** The bindings that are not current, by user. It covers only the users whose passwords were read. */
export type UserBindingsFact = Record<string, Exclude<BindingFact['state'], 'current'>>;

/**
 * The users that get a binding here: not those that Quorate has added (`isOwn`), nor those of User resources (`origin`). The default
 * user gets one too if the type of `<name>-app` is not the one that libraries expect.
 */
function boundUsers(rules: Rules, cluster: ClusterName, { users: all = [], user }: Template): User[] {
  const users = all.filter(({ isOwn, origin }) => !isOwn && !origin);
  const isRenamed = user !== undefined && rules.binding?.type !== undefined;
  return isRenamed ? [{ name: user, secret: passwordSecretName(cluster.name) }, ...users] : users;
}

/** The first database that the user owns or shares. `preferred` comes before the others. */
export function ownedDatabaseOf(template: Template, user: User, preferred?: string): string | undefined {
  const owned = (template.databases ?? [])
    .filter(({ owner }) => owner === user.name || owner === user.options?.actsAs)
    .map(({ name }) => name);
  return owned.find((name) => name === preferred) ?? owned[0];
}

/** The connection details in a user's binding. `preferred`: see `ownedDatabaseOf`. */
export function addressOfUser(
  rules: Rules,
  cluster: ClusterName,
  template: Template,
  user: User,
  preferred?: string,
): Address {
  const address = addressFor(rules, cluster, template);
  const database =
    user.name === template.user
      ? undefined
      : (user.database ?? ownedDatabaseOf(template, user, preferred) ?? user.grants?.[0]?.database);
  const { type = address.type, loginOption } = rules.binding ?? {};
  const chosen = loginOption && user.options?.[loginOption];
  // Drivers log in at the database of the URI, unless this option names another.
  const withLoginDatabase = loginOption &&
    (chosen || database !== undefined) && {
      options: [address.options ?? [], `${loginOption}=${chosen || address.database}`].flat().join('&'),
    };
  return {
    ...address,
    type,
    user: user.name,
    ...(user.clientCertificate && { clientName: clientNameOf(user.name) }),
    ...(user.externalPassword && { lacksPassword: true }),
    ...(database !== undefined && { database }),
    ...(withLoginDatabase || {}),
  };
}

/** `passwords`: by the name of their user. */
export async function readUserBindings(
  rules: Rules,
  context: ObserveContext,
  template: Template,
  passwords: Map<string, string | undefined>,
  entriesFor: (address: Address, password: string, binding: string) => Promise<Record<string, string>>,
): Promise<UserBindingsFact> {
  const { key } = context;
  const read = boundUsers(rules, key, template).map(async (user) => {
    const password = passwords.get(user.name);
    if (password === undefined) return [];
    const name = userBindingName(key.name, user.name);
    const entries = await entriesFor(addressOfUser(rules, key, template, user), password, name);
    const { state } = await readBindingNamed(rules, context, name, entries);
    return state === 'current' ? [] : [[user.name, state] as const];
  });
  return Object.fromEntries((await Promise.all(read)).flat());
}

/**
 * Creates and updates the bindings. upkeep.ts puts these steps after those of the runbook.
 *
 * An application may use a binding as soon as it exists, so a missing one is created only with `hasUsers`: the database has its users,
 * or gets them earlier in this plan. The default user's binding does not wait for that.
 */
export function userBindingSteps(
  { rules, cluster, spec, template, facts, pods }: World,
  hasUsers: boolean,
): Step[] {
  const { userBindings, binding } = facts;
  // These bindings wait for `<name>-app`, which in turn waits until the members serve what it says. `foreign`: it has another owner.
  const isSettled = binding?.ok && ['current', 'foreign'].includes(binding.value?.state ?? '');
  if (!userBindings || !isSettled || pods.length === 0) return [];
  const asked = rules.template(spec);
  return boundUsers(rules, cluster, asked).flatMap((user): Step[] => {
    const state = userBindings[user.name];
    const mayCreate = state === 'missing' && (hasUsers || user.name === asked.user);
    if (state !== 'outdated' && !mayCreate) return [];
    const name = userBindingName(cluster.name, user.name);
    const { secret, secretKey } = passwordSourceOf(cluster.name, user);
    const args: ApplyBinding = {
      metadata: metadata(rules, cluster, name),
      address: addressOfUser(rules, cluster, asked, user),
      passwordVersion: null,
      ...(secret !== undefined && { passwordFrom: secret }),
      ...(secretKey !== undefined && { passwordKey: secretKey }),
      authority: publishedFiles(pods, template.tls?.clients?.own, template) ?? null,
    };
    const why = `Secret ${name}: holds the connection details of user ${user.name}`;
    return [sharedStep('applyBinding', { subject: name, why, args, independent: true })];
  });
}

/**
 * Reports a binding whose name another Secret has taken. Only users with rights are reported: earlier releases counted a cluster
 * without such users as healthy in spite of that Secret.
 */
export const userBindingCauses = ({ cluster, template, facts }: World): Cause[] =>
  (template.users ?? [])
    .filter(
      ({ name, grants, rules, options }) =>
        (grants ?? rules ?? options) && facts.userBindings?.[name] === 'foreign',
    )
    .map(({ name }) => ({
      reason: 'BindingNameTaken',
      object: `user ${name}`,
      sinceMs: 0,
      problem: `Secret ${userBindingName(cluster.name, name)} exists and does not belong to this cluster`,
      action: 'delete that Secret, or rename the user',
    }));
