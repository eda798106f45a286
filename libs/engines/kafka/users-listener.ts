import type { MemberTls } from '../../members/tls/certificates.ts';
import { app, certificateUser } from './users.ts';

/** Where clients come with a password: a listener beside those by which members come to each other with their certificate. */

export const usersPort = 9096;

const mechanism = 'SCRAM-SHA-512';

/** How the URI of applications ends. */
export const usersOption = `security.protocol=SASL_SSL&sasl.mechanism=${mechanism}`;

interface MoreListeners {
  at(host: string): string[];
  protocols: string[];
  settings: string[];
}

export const noListener: MoreListeners = { at: () => [], protocols: [], settings: [] };

/** Whom a member takes that has this listener: users alone, or everybody else as well, who may do everything as before. */
export type Taken = 'users' | 'everybody';

export function listenerForUsers({ files }: NonNullable<MemberTls['members']>, taken: Taken): MoreListeners {
  const mayDoAll = [certificateUser(files), app, ...(taken === 'users' ? [] : ['ANONYMOUS'])];
  return {
    at: (host) => [`USERS://${host}:${usersPort}`],
    protocols: ['USERS:SASL_SSL'],
    settings: [
      // Those outside come with a password, too.
      ...['users', 'external'].flatMap((name) => [
        `listener.name.${name}.sasl.enabled.mechanisms=${mechanism}`,
        `listener.name.${name}.${mechanism.toLowerCase()}.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;`,
      ]),
      'authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer',
      `super.users=${mayDoAll.map((name) => `User:${name}`).join(';')}`,
    ],
  };
}
