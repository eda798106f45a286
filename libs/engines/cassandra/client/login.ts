import { type OwnLogin, type TrustedName, withEitherPassword } from '../../../sdk/internal/engine.ts';
import { isCassandraError } from '../errors.ts';
import { openSession, type PagedSession } from './session.ts';
import { ownUser } from './users.ts';

export const isRefused = (error: unknown): boolean => isCassandraError(error, 'CASSANDRA_LOGIN_REFUSED');

export const openAsOwnUser = (
  host: string,
  port: number,
  login: OwnLogin,
  options: { signal: AbortSignal; tls: TrustedName | undefined },
): Promise<PagedSession> =>
  withEitherPassword(login, isRefused, (password = '') =>
    openSession(host, port, { ...options, user: { name: ownUser, password } }),
  );
