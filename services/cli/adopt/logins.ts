import { resourceTypes } from '../../../libs/kube/object.ts';
import { entriesOf } from '../../../libs/members/objects/secret.ts';
import type { SourceSpec } from '../../../libs/members/spec/source.ts';
import type { Login } from '../../../libs/reconciler/adoption.ts';
import { type Place, refusal } from './place.ts';
import type { Source } from './source.ts';

/** The administrator's possible logins, the likeliest first. */

export type NamedLogin = Pick<SourceSpec, 'secret' | 'secretKey' | 'username'>;

/** Each is a failed login in the source's log. */
const maxGuesses = 10;

/** Empty without a companion. */
export const companionLogins = async (place: Place, source: Source): Promise<Login[]> =>
  source.companion ? loginsFor(place, { ...source, container: source.companion.container }) : [];

/** With `named.secret`, only that Secret is tried. */
export async function loginsFor(
  { kube, namespace }: Place,
  { adoption, container, initContainers }: Pick<Source, 'adoption' | 'container' | 'initContainers'>,
  named: NamedLogin = {},
): Promise<Login[]> {
  const containers = [container, ...initContainers];
  const known = (await Promise.all(containers.map((each) => adoption.logins(each)))).flat();
  const usernames = [...new Set(known.map(({ username }) => username))];
  if (named.secret !== undefined) {
    const { secret: name, secretKey: key = 'password' } = named;
    const entries = entriesOf(await kube.get(resourceTypes.secret, namespace, name));
    const [text, username = entries['username']] = [entries[key], named.username];
    if (text === undefined)
      throw refusal(
        `Secret ${name} has no entry "${key}": name the one with the password by --set source.secretKey=KEY`,
      );
    const password = { text, secret: { name, key } };
    return (username === undefined ? usernames : [username]).map((each) => ({ username: each, password }));
  }
  // A script may have written the password into a file, as an ACL or a hash. It has read it from one of these.
  const guesses = containers
    .flatMap(({ secrets }) => secrets)
    .filter(({ text }) => /^.{1,256}$/.test(text))
    .slice(0, maxGuesses)
    .flatMap((password) => usernames.map((username) => ({ username, password })));
  const logins = [...known, ...guesses].map((each) => ({
    ...each,
    username: named.username ?? each.username,
  }));
  const keyOf = ({ username, password }: Login): string => JSON.stringify([username, password?.text]);
  return [...Map.groupBy(logins, keyOf).values()].flatMap((same) => same.slice(0, 1));
}
