import { createHash, timingSafeEqual } from 'node:crypto';
import { engineOf } from '../../../libs/engines/index.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import type { Right, WatchableKube } from '../../../libs/kube/client.ts';
import { parseKey } from '../../../libs/kube/key.ts';
import { backupResource } from '../../../libs/members/backup/backup-resource.ts';
import { createTurns, type InTurn } from '../../../libs/service/turns.ts';
import type { Address } from '../model/answers.ts';

/** Who asks. The console has no rights of its own to give: it asks Kubernetes what this user may do. */
export interface User {
  /** Their own for Kubernetes; `undefined` where they are who started the console, and its credentials are theirs. */
  token: string | undefined;
  may(what: 'see' | 'see backups' | 'edit', address: Address): Promise<boolean>;
  /** Whether they may hear that there is such a kube, and how it is. */
  mayKnow(kube: string): Promise<boolean>;
}

/** The user who has a token. Throws CONSOLE_UNKNOWN_USER, and what asking Kubernetes throws. */
export type Users = (token: string) => Promise<User>;

/** A right that was taken away, or a token, counts for at most so long, in milliseconds. */
const knownForMs = 10_000;
/** Beyond so many answers, those that count no more are thrown away. */
const mostAnswers = 1000;
/** So many questions of one user are under way at once, and so many connections are theirs. */
const mostReviews = 8;
/** The connections of a user who has asked nothing for so long are closed, in milliseconds. */
const idleMs = 30_000;

const digestOf = (token: string): Buffer => createHash('sha256').update(token).digest();

/** One user: who started the console, and was told this token. */
export function owner(secret: string, home: WatchableKube): Users {
  const inTurn = createTurns(mostReviews);
  const user = userOf(undefined, home.id, (right) => inTurn(() => home.may(right)), false);
  return async (token) => {
    if (timingSafeEqual(digestOf(token), digestOf(secret))) return user;
    throw new QuorateError('CONSOLE_UNKNOWN_USER', 'open the address that "quorate ui" has printed');
  };
}

/** Everybody whose token the Kubernetes API takes. `connect` reaches that API as them. */
export function kubernetesUsers(homeId: string, connect: (token: string) => WatchableKube): Users {
  const known = remembered<User>();
  const connections = new Map<string, { kube: WatchableKube; inTurn: InTurn; idle: NodeJS.Timeout }>();
  const close = async (token: string) => {
    const connection = connections.get(token);
    connections.delete(token);
    clearTimeout(connection?.idle);
    await connection?.kube.close();
  };
  const review = async (token: string, right: Right) => {
    const connection = connections.get(token) ?? {
      kube: connect(token),
      inTurn: createTurns(mostReviews),
      idle: setTimeout(close, idleMs, token).unref(),
    };
    connections.set(token, connection);
    try {
      return await connection.inTurn(() => {
        connection.idle.refresh();
        return connection.kube.may(right);
      });
    } catch (error) {
      if (!(error instanceof QuorateError && error.fields['status'] === 401)) throw error;
      await close(token);
      throw new QuorateError('CONSOLE_UNKNOWN_USER', 'Kubernetes does not take the token');
    }
  };
  return (token) =>
    known(digestOf(token).toString('hex'), async () => {
      // Any question shows whether the token is taken.
      await review(token, { verb: 'list', group: '', resource: 'pods' });
      return userOf(token, homeId, (right) => review(token, right), true);
    });
}

/** `isGuest`: the credentials of other kubes are the console's, and not the user's own. */
function userOf(
  token: string | undefined,
  homeId: string,
  review: (right: Right) => Promise<boolean>,
  isGuest: boolean,
): User {
  const known = remembered<boolean>();
  const has = (right: Right) => known(Object.values(right).join('/'), () => review(right));
  // Most who may see much may see all, and then one question does for a thousand clusters.
  const hasIn = async (namespace: string, right: Right) => (await has(right)) || has({ ...right, namespace });
  // A token is never shown to another API than its own. So a right at home stands for those elsewhere.
  const hasElsewhere = async (verb: string, name: string) =>
    !isGuest || has({ verb, group: 'quorate.io', resource: 'kubes', name });
  return {
    token,
    mayKnow: async (kube) => kube === homeId || hasElsewhere('get', kube),
    async may(what, { kube, key }) {
      const { engine = '', namespace = '', name = '' } = parseKey(key) ?? {};
      const { group, plural: resource } =
        (what === 'see backups' ? backupResource : engineOf(engine)?.resource) ?? {};
      if (group === undefined || resource === undefined) return false;
      if (kube !== homeId) return hasElsewhere(what === 'edit' ? 'patch' : 'get', kube);
      if (what === 'edit') return has({ verb: 'patch', group, resource, namespace, name });
      const wanted = [
        { group, resource },
        { group: '', resource: 'pods' },
      ];
      const answers = await Promise.all(wanted.map((kind) => hasIn(namespace, { verb: 'list', ...kind })));
      return answers.every(Boolean);
    },
  };
}

/** Answers that are worked out once in a while. One that fails is not kept. */
function remembered<Value>(): (name: string, work: () => Promise<Value>) => Promise<Value> {
  const answers = new Map<string, { value: Promise<Value>; untilMs: number }>();
  return (name, work) => {
    const nowMs = performance.now();
    const known = answers.get(name);
    if (known && known.untilMs > nowMs) return known.value;
    if (answers.size >= mostAnswers)
      for (const [old, { untilMs }] of answers) if (untilMs <= nowMs) answers.delete(old);
    const value = work();
    answers.set(name, { value, untilMs: nowMs + knownForMs });
    value.catch(() => answers.delete(name));
    return value;
  };
}
