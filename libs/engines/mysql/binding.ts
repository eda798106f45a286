import { type BindingDialect, clientTimeouts, withParameters } from '../../sdk/internal/plan.ts';

const { connectMs, jdbcAnswerMs, idleMs } = clientTimeouts;

/** For programs that take nothing but one URL. The last two always have a query, to which a user appends the path of the CA. */
const singleUris = (base: string, authority: string | undefined): Record<string, string> => ({
  'mysql2-uri': withParameters(base, {
    connectTimeout: connectMs,
    keepAliveInitialDelay: idleMs,
    ...(authority && { ssl: encodeURIComponent(JSON.stringify({ ca: authority, verifyIdentity: true })) }),
  }),
  'pymysql-uri': withParameters(base.replace('mysql:', 'mysql+pymysql:'), {
    connect_timeout: connectMs / 1000,
  }),
  'rails-uri': withParameters(base.replace('mysql:', 'mysql2:'), {
    connect_timeout: connectMs / 1000,
    // With MariaDB's library, Ruby's mysql2 knows only the second.
    ...(authority && { ssl_mode: 'verify_identity', sslverify: true }),
  }),
});

export const binding: BindingDialect = {
  keys: ({ host, port, uri = '', username, password, database = '', 'ca.crt': authority }) => ({
    ...singleUris(uri.replace(/\?.*/, ''), authority),
    // Only MySQL Shell knows the option of `uri`.
    'base-uri': uri.replace(/\?.*/, ''),
    ...(password !== undefined && {
      'go-dsn': `${username}:${password}@tcp(${host}:${port})/${database}${authority ? '?tls=true' : ''}`,
    }),
    // Not `jdbc-url`: Spring Cloud Bindings would replace the URL of applications that mount this Secret today.
    'jdbc-uri': withParameters(`jdbc:mysql://${host}:${port}/${encodeURIComponent(database)}`, {
      connectTimeout: connectMs,
      socketTimeout: jdbcAnswerMs,
      ...(authority && { sslMode: 'VERIFY_IDENTITY' }),
    }),
    'node-options': JSON.stringify({
      connectTimeout: connectMs,
      keepAliveInitialDelay: idleMs,
      ...(authority && { ssl: { ca: authority, verifyIdentity: true } }),
    }),
  }),
};
