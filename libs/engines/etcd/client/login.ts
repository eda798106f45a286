import { withEitherPassword } from '../../../sdk/internal/engine.ts';
import { isEtcdError } from './errors.ts';

/** Quorate's own etcd user, with the members' password. */
export const ownUser = 'quorate';

export interface Login {
  user: string;
  password: string;
  otherPassword?: string | undefined;
  /** The tokens of one cluster, by member. They are reused, because each login costs a bcrypt hash and a Raft entry. */
  tokens: Map<string, string>;
  member: string;
  /** The login of the binding Secret. */
  root?: Login;
}

export type Call = <Reply>(
  service: string,
  name: string,
  request: object,
  headers?: Record<string, string>,
) => Promise<Reply>;

/** Makes a member without a leader fail fast instead of waiting for the deadline. */
export const requireLeader = { hasleader: 'true' };

/** Whether etcd refused a call with this message. */
export const says = (error: unknown, message: string): boolean =>
  isEtcdError(error, 'ETCD_REFUSED') && error.fields['message'] === `etcdserver: ${message}`;

const asksForUser = (error: unknown): boolean => isEtcdError(error, 'ETCD_ASKS_FOR_USER');

/** Logs in when etcd asks for it, and repeats the call. etcd checks the token before it applies anything. */
export function loggingIn(call: Call, { user, tokens, member, ...login }: Login): Call {
  async function newToken(): Promise<string | undefined> {
    try {
      const { token } = await withEitherPassword(login, asksForUser, (password) =>
        call<{ token: string }>('Auth', 'Authenticate', { name: user, password }, requireLeader),
      );
      return token;
    } catch (error) {
      if (says(error, 'authentication is not enabled')) return undefined;
      // A learner accepts the token of a voter, if it has replayed that login. The voter then gets a newer one.
      const [voter, token] = [...tokens].at(-1) ?? [];
      if (voter === undefined || !says(error, 'rpc not supported for learner')) throw error;
      tokens.delete(voter);
      return token;
    }
  }
  return async <Reply>(service: string, name: string, request: object, headers = {}) => {
    const send = (token: string | undefined) =>
      call<Reply>(service, name, request, { ...headers, ...(token !== undefined && { token }) });
    try {
      return await send(tokens.get(member));
    } catch (error) {
      if (!asksForUser(error)) throw error;
    }
    tokens.delete(member);
    const token = await newToken();
    if (token !== undefined) tokens.set(member, token);
    return send(token);
  };
}

const unless =
  (message: string) =>
  (error: unknown): void => {
    if (!says(error, message)) throw error;
  };

/** Gives `root` and Quorate's user these passwords, and enables authentication. Idempotent. */
export async function enableAuthentication(call: Call, root: string, own: string): Promise<void> {
  const change = (name: string, request: object) => call('Auth', name, request, requireLeader);
  await change('RoleAdd', { name: 'root' }).catch(unless('role name already exists'));
  for (const [name, password] of Object.entries({ [ownUser]: own, root })) {
    // Setting even the same password would end the user's tokens.
    const hasPassword = await change('Authenticate', { name, password }).then(
      () => true,
      () => false,
    );
    if (!hasPassword)
      await change('UserChangePassword', { name, password }).catch((error: unknown) => {
        unless('user name not found')(error);
        return change('UserAdd', { name, password });
      });
    await change('UserGrantRole', { user: name, role: 'root' });
  }
  await change('AuthEnable', {});
}

/** Also deletes Quorate's user, which would keep all rights if the owner enabled authentication by hand. */
export async function disableAuthentication(call: Call): Promise<void> {
  await call('Auth', 'AuthDisable', {}, requireLeader);
  await call('Auth', 'UserDelete', { name: ownUser }, requireLeader).catch(unless('user name not found'));
}
