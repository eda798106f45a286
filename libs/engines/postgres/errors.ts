import { entry, errorsOf } from '../../errors/catalogue.ts';

/** The errors of PostgreSQL's servers. */
const entries = {
  POSTGRES_UNREACHABLE: entry(
    true,
    'the PostgreSQL server did not answer',
    'Check that the member runs and that its port can be reached; Quorate keeps trying.',
  ),
  POSTGRES_LOGIN_REFUSED: entry(
    true,
    "the PostgreSQL server refused Quorate's login",
    'Leave the role quorate-admin as it is. The primary puts it back within seconds if the role postgres may log in.',
  ),
  POSTGRES_TOO_BUSY: entry(
    true,
    'the PostgreSQL server has no connection left',
    'Let applications connect as no superuser: the last connections are reserved for those.',
  ),
  POSTGRES_REFUSED: entry(
    false,
    'the PostgreSQL server refused the request',
    "Read the reason, which is PostgreSQL's own message.",
  ),
};

export const { make: postgresError, is: isPostgresError } = errorsOf(entries);
