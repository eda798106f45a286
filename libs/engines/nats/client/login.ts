import {
  AuthorizationError,
  type ConnectionOptions,
  connect,
  type NatsConnection,
} from '@nats-io/transport-node';
import { type OwnLogin, type TrustedName, withEitherPassword } from '../../../sdk/engine.ts';

/** How Quorate logs in. Both of its users have the members' password. */
export interface Access extends OwnLogin {
  tls?: TrustedName | undefined;
}

type Login = Pick<ConnectionOptions, 'user' | 'pass'>;

/** The system account, which can change the meta group. Pods of earlier releases have a fixed password. */
export const connectAsSystem = (options: ConnectionOptions, access: Access): Promise<NatsConnection> =>
  connectAs('system', { user: 'system', pass: 'system' }, options, access);

/** The account that has the streams. Without `spec.password` it has no users, and refuses every login. */
export const connectAsClient = (
  options: ConnectionOptions,
  access: Access,
  user = 'quorate',
): Promise<NatsConnection> => connectAs(user, {}, options, access);

async function connectAs(
  user: string,
  otherwise: Login,
  options: ConnectionOptions,
  { tls, ...login }: Access,
): Promise<NatsConnection> {
  const trusted = tls && { tls: { ca: tls.authority, servername: tls.name } };
  // After a refused login, the client would go on to the other servers that this one advertises.
  const onlyThisServer = { reconnect: false, ignoreClusterUpdates: true };
  const open = (given: Login) => connect({ ...options, ...trusted, ...given, ...onlyThisServer });
  if (login.password === undefined) return open(otherwise);
  const isRefusal = (error: unknown): boolean => error instanceof AuthorizationError;
  return withEitherPassword(login, isRefusal, (pass = '') => open({ user, pass })).catch((error: unknown) => {
    if (isRefusal(error)) return open(otherwise);
    throw error;
  });
}
