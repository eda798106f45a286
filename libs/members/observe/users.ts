import { formatKey } from '../../kube/key.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { type Address, bindingEntries } from '../auth/binding.ts';
import { type Passwords, passwordVersion } from '../auth/password.ts';
import { rotationsIn } from '../auth/rotation-stamp.ts';
import { addressOfUser, readUserBindings } from '../auth/user-bindings.ts';
import { givenPasswordOf, textOf } from '../auth/user-password.ts';
import { readUserLogins, usersFact } from '../auth/users.ts';
import { RecentlyUsed } from '../client/expiring.ts';
import { answer } from '../facts/answer.ts';
import type { Facts } from '../facts/facts.ts';
import { type TenantUser, tenantsIn, withTenants } from '../facts/tenants.ts';
import type { Rules, Template } from '../rules.ts';
import { bindingSecretOf } from '../tenants/access.ts';
import { readSecrets } from '../tenants/secrets.ts';
import { clientPairOf } from '../tls/client-certificate.ts';

/** Keys the versions of the users' passwords. */
export const versionKeyOf = ({ members, password }: Passwords): string => members ?? password;

/** Users read per reconcile, each with its password, binding and login. With more users, reconciles rotate through them. */
const maxRead = 20;

/** Each cluster's position in that rotation. Any position is valid, so it may be lost. */
const turns = new RecentlyUsed<number>();

/** The users whose turn it is. Each `list` has its own rotation. */
function nextUsers<Each>({ key, isForForecast }: ObserveContext, asked: Each[], list = ''): Each[] {
  if (isForForecast || asked.length <= maxRead) return asked;
  const turn = ((turns.get(formatKey(key) + list) ?? -1) + 1) % Math.ceil(asked.length / maxRead);
  turns.set(formatKey(key) + list, turn);
  return asked.slice(turn * maxRead, (turn + 1) * maxRead);
}

/** What the binding Secrets of a namespace must have. */
const entriesIn =
  (rules: Rules, context: ObserveContext, namespace: string, authority: string | undefined) =>
  async (address: Address, password: string, name: string): Promise<Record<string, string>> => {
    const pair = await clientPairOf(context, { address, authority, binding: { namespace, name } });
    return bindingEntries(address, { password, authority, pair }, rules.binding);
  };

/** Reads the Secrets of some Users, and first of those that wait. A failure concerns only its User. */
async function readResources(
  rules: Rules,
  context: ObserveContext,
  template: Template,
  claims: TenantUser[],
  authority: string | undefined,
) {
  const waiting = claims.filter(({ claim }) => (claim.shown?.reason ?? 'Pending') === 'Pending');
  // In a list of their own, so that no team can crowd them out.
  const losing = claims.filter(({ hasWithdrawnRight }) => hasWithdrawnRight);
  const some = new Set([
    ...nextUsers(context, losing, ' losing'),
    ...nextUsers(context, waiting, ' waiting'),
    ...nextUsers(context, claims, ' all'),
  ]);
  const { rotated } = rotationsIn(context.resource);
  const read = [...some].map(async ({ claim: { origin }, user, rotation }) => {
    function entriesFor(password: string, preferred: string | undefined): Promise<Record<string, string>> {
      const address = addressOfUser(rules, context.key, template, user, preferred);
      return entriesIn(
        rules,
        context,
        origin.namespace,
        authority,
      )(address, password, bindingSecretOf(origin.name));
    }
    const asked = { origin, rotation, rotated, from: givenPasswordOf(user) };
    return [user.name, await answer(() => readSecrets(context, asked, entriesFor))] as const;
  });
  return new Map(await Promise.all(read));
}

/** Reads the users' Secrets and their bindings. `authority` gives the CA certificate if clients use TLS. */
export async function observeUsers(
  rules: Rules,
  context: ObserveContext,
  template: Template,
  own: Passwords,
  authority: () => Promise<string | undefined>,
  refusedOf: (users: { name: string; password: string }[]) => Promise<string[]>,
  found: Pick<Facts, 'tenants'> = {},
): Promise<Pick<Facts, 'users' | 'hasUnreadUsers' | 'userBindings' | 'refusedUsers' | 'tenants'>> {
  const { users } = template;
  const tenants = tenantsIn(found);
  const ofResources = await answer(async () =>
    tenants.users.length === 0
      ? undefined
      : readResources(rules, context, withTenants(template, found), tenants.users, await authority()),
  );
  const secrets = ofResources.ok ? ofResources.value : undefined;
  const generated = [...(secrets ?? [])].flatMap(([name, read]) =>
    read.ok && read.value.login ? { name, ...read.value.login } : [],
  );
  const external = new Set(
    withTenants(template, found).users?.flatMap(({ name, externalPassword }) =>
      externalPassword ? name : [],
    ),
  );
  const read = await answer(async () => {
    const some = nextUsers(context, users ?? []);
    const passwords = await readUserLogins(context, some);
    const logins = [...passwords].flatMap(([name, login]) =>
      login ? { name, password: login.password } : [],
    );
    const all = new Map([
      ...logins.map(({ name, password }) => [name, password] as const),
      [template.user ?? '', own.password],
    ]);
    return {
      refused: new Set(await refusedOf([...logins, ...generated].filter(({ name }) => !external.has(name)))),
      versions: {
        ...usersFact(passwords, versionKeyOf(own)),
        ...Object.fromEntries(
          generated.map((each) => [each.name, passwordVersion(textOf(each), versionKeyOf(own))]),
        ),
      },
      userBindings: await readUserBindings(
        rules,
        context,
        { ...template, users: some },
        all,
        entriesIn(rules, context, context.key.namespace, await authority()),
      ),
    };
  });
  if (!read.ok) return users ? { users: read } : {};
  const { versions, userBindings, refused } = read.value;
  const withSecrets = (each: TenantUser): TenantUser => {
    const its = secrets?.get(each.user.name);
    if (its?.ok) return { ...each, secrets: its.value.fact };
    // After any other error, the User waits for its next turn.
    return its?.code === 'KUBE_FORBIDDEN' ? { ...each, forbidden: its.error } : each;
  };
  return {
    ...((users || secrets) && { users: { ok: true, value: versions } }),
    ...(users && users.length > maxRead && { hasUnreadUsers: true }),
    ...(!ofResources.ok && { tenants: ofResources }),
    ...(secrets && { tenants: { ok: true, value: { ...tenants, users: tenants.users.map(withSecrets) } } }),
    ...(refused.size > 0 && { refusedUsers: [...refused].sort() }),
    ...(Object.keys(userBindings).length > 0 && { userBindings }),
  };
}
