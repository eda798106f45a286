import { ownRole } from '../account.ts';

/** The files and names that the start script of a member and Quorate agree on. */

export const clientPort = 5432;

/** Finds the programs also where no PATH leads, as in Debian's packages. */
export const programs = 'PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"';

/** Where a member keeps all that it has. */
export const dataFolder = '/data';

/** The folder of its database, below that. */
export const databaseFolder = `${dataFolder}/db`;

/** Settings that reach a running member, too; all others are written anew at each start. */
export const settingsFile = `${dataFolder}/settings.conf`;

/** While this is there, the next start makes the data that of the primary. It says how: `rewind`, or a whole `copy`. */
export const anewFile = `${dataFolder}/anew`;

/** Where this is there when the server has ended, it starts again at once. */
export const againFile = `${dataFolder}/again`;

/** What the history of a number says that a promotion passes over, since another one may have had it. */
export const passedOver = 'given up';

/** In the settings of members as soon as the cluster has formed. */
export const formedLine = '# formed';

/** With which password members come to each other. */
export const passwordFile = `${dataFolder}/passwords`;

/** Where the Secret with a member's certificate is mounted. */
export const tlsFolder = '/etc/postgres-tls';

/** In the settings of members that take nobody without TLS, and come to each other with it. */
export const onlyTlsLine = '# nobody comes without TLS';

/** With this in its `conninfo`, a member comes to those alone that have a certificate of their authority. */
export const onlyTlsOptions = `sslmode=verify-ca sslrootcert=${tlsFolder}/ca.crt`;

/** Who may come to a server with these settings. */
export const accessFile = `${dataFolder}/pg_hba.conf`;
export const accessRules = (host: 'host' | 'hostssl'): string =>
  [
    // By this the readiness probe finds that the password was changed.
    `local postgres ${ownRole} scram-sha-256`,
    'local all all trust',
    `${host} all all all scram-sha-256`,
    `${host} replication postgres,${ownRole} all scram-sha-256`,
  ]
    .map((line) => `${line}\n`)
    .join('');

/** A backup, as it is kept; where it is unpacked; and what says that its passwords are those of another cluster. */
export const backupName = 'base.tar';
export const restoredFolder = 'restored';
export const restoredFile = 'other-passwords';
