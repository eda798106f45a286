import { formatKey } from '../../kube/key.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { RecentlyUsed } from '../client/expiring.ts';
import { answer } from '../facts/answer.ts';
import type { Facts } from '../facts/facts.ts';
import type { Rules, Template } from '../rules.ts';
import { type Passwords, passwordSecretName } from './password.ts';
import { readUserBindings } from './user-bindings.ts';
import { readUserPasswords, type User, usersFact } from './users.ts';

/** Keys the versions of the users' passwords. */
export const versionKeyOf = ({ members, password }: Passwords): string => members ?? password;

/** Users read per reconcile, each with its password, binding and login. With more users, reconciles rotate through them. */
const maxRead = 20;

/** Each cluster's position in that rotation. Any position is valid, so it may be lost. */
const turns = new RecentlyUsed<number>();

/** The users whose turn it is. */
function nextUsers({ key }: ObserveContext, asked: User[]): User[] {
  if (asked.length <= maxRead) return asked;
  const turn = ((turns.get(formatKey(key)) ?? -1) + 1) % Math.ceil(asked.length / maxRead);
  turns.set(formatKey(key), turn);
  return asked.slice(turn * maxRead, (turn + 1) * maxRead);
}

/** Reads the users' Secrets and their bindings. `authority` gives the CA certificate if clients use TLS. */
export async function observeUsers(
  rules: Rules,
  context: ObserveContext,
  template: Template,
  own: Passwords,
  authority: () => Promise<string | undefined>,
  refusedOf: (users: { name: string; password: string }[]) => Promise<string[]>,
): Promise<Pick<Facts, 'users' | 'userBindings' | 'refusedUsers'>> {
  const { users } = template;
  const read = await answer(async () => {
    const some = nextUsers(context, users ?? []);
    const passwords = await readUserPasswords(context, some);
    const all = new Map([...passwords, [passwordSecretName(context.key.name), own.password]]);
    const logins = some.flatMap(({ name, secret }) => {
      const password = passwords.get(secret);
      return password === undefined ? [] : { name, password };
    });
    return {
      refused: new Set(await refusedOf(logins)),
      versions: usersFact(users ?? [], passwords, versionKeyOf(own)),
      userBindings: await readUserBindings(
        rules,
        context,
        { ...template, users: some },
        all,
        await authority(),
      ),
    };
  });
  if (!read.ok) return users ? { users: read } : {};
  const { versions, userBindings, refused } = read.value;
  return {
    ...(users && { users: { ok: true, value: versions } }),
    ...(refused.size > 0 && { refusedUsers: [...refused].sort() }),
    ...(Object.keys(userBindings).length > 0 && { userBindings }),
  };
}
