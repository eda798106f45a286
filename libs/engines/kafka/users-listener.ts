import type { MemberTls } from '../../sdk/internal/plan.ts';
import { anonymousUser, app, certificateUser } from './users.ts';

/** The SASL listener for clients. Members use separate listeners, with certificates. */

export const usersPort = 9096;

/** With `tls.allowPlaintext`. */
export const plaintextUsersPort = 9098;

export const mechanism = 'SCRAM-SHA-512';

/** The options in the published connection URI. */
export const usersOption = `security.protocol=SASL_SSL&sasl.mechanism=${mechanism}`;

/** `listener` is its name in lower case. */
export const scramSettings = (listener: string): string[] => [
  `listener.name.${listener}.sasl.enabled.mechanisms=${mechanism}`,
  `listener.name.${listener}.${mechanism.toLowerCase()}.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;`,
];

interface MoreListeners {
  at(host: string): string[];
  protocols: string[];
  settings: string[];
}

export const noListener: MoreListeners = { at: () => [], protocols: [], settings: [] };

/** Which clients a member accepts: only authenticated users, or also anonymous clients with full access. */
export type AuthMode = 'users' | 'everybody';

export function listenerForUsers(
  { files }: NonNullable<MemberTls['members']>,
  taken: AuthMode,
  allowsPlaintext: boolean,
): MoreListeners {
  const superUsers = [certificateUser(files), app, ...(taken === 'users' ? [] : [anonymousUser])];
  return {
    at: (host) => [
      `USERS://${host}:${usersPort}`,
      ...(allowsPlaintext ? [`SCRAM://${host}:${plaintextUsersPort}`] : []),
    ],
    protocols: ['USERS:SASL_SSL', ...(allowsPlaintext ? ['SCRAM:SASL_PLAINTEXT'] : [])],
    settings: [
      // External clients use SCRAM too.
      ...['users', 'external', ...(allowsPlaintext ? ['scram'] : [])].flatMap(scramSettings),
      'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      `super.users=${superUsers.map((name) => `User:${name}`).join(';')}`,
    ],
  };
}
