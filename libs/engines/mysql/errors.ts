import { entry, errorsOf } from '../../errors/catalogue.ts';

/** The errors of MySQL's servers. */
const entries = {
  MYSQL_UNREACHABLE: entry(
    true,
    'the MySQL server did not answer',
    'Check that the member runs and that its port can be reached; Quorate keeps trying.',
  ),
  MYSQL_LOGIN_REFUSED: entry(
    true,
    "the MySQL server refused Quorate's login",
    "Leave the account 'quorate' as it is. Each member puts it back when it starts.",
  ),
  MYSQL_TOO_BUSY: entry(true, 'the MySQL server has no connection left', 'Raise max_connections in my.cnf.'),
  MYSQL_REFUSED: entry(
    false,
    'the MySQL server refused the request',
    "Read the reason, which is MySQL's own message.",
  ),
  MYSQL_NOT_MOVED: entry(
    true,
    'the member could not join its group, or leave it',
    "Read the member's own log if it lasts; Quorate keeps trying.",
  ),
  MYSQL_DIVERGED: entry(
    false,
    'the member has transactions that its group lacks, so it cannot join it',
    'Save what you need of them. Then delete its pod and its claim: another member takes its place.',
  ),
};

export const { make: mysqlError, is: isMysqlError } = errorsOf(entries);
