import type { ObserveContext } from '../../reconciler/contract.ts';
import { answer } from '../facts/answer.ts';
import type { Facts } from '../facts/facts.ts';
import type { Rules, Template } from '../rules.ts';
import { type Passwords, passwordSecretName } from './password.ts';
import { readUserBindings } from './user-bindings.ts';
import { nextUsers, readUserPasswords, usersFact } from './users.ts';

/** Keys the versions of the users' passwords. */
export const versionKeyOf = ({ members, password }: Passwords): string => members ?? password;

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
