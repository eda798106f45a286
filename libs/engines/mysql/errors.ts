import { entry, errorsOf } from '../../sdk/internal/plan.ts';

const entries = {
  MYSQL_UNREACHABLE: entry(
    true,
    'the MySQL server is unreachable',
    'Check that the member is running and its port is reachable. Quorate retries.',
  ),
  MYSQL_LOGIN_REFUSED: entry(
    true,
    "the MySQL server refused Quorate's login",
    "Do not change the account 'quorate'. The primary's pod restores it.",
  ),
  MYSQL_TOO_BUSY: entry(
    true,
    'the MySQL server has too many connections',
    'Raise max_connections in my.cnf.',
  ),
  MYSQL_REFUSED: entry(false, 'the MySQL server refused the request', "See MySQL's message."),
  MYSQL_NOT_MOVED: entry(
    true,
    'the member could not join or leave the replication group',
    "Quorate retries. If it persists, read the member's log.",
  ),
  MYSQL_APPLIER_STUCK: entry(
    true,
    'the target of the switchover is not applying its backlog',
    'Run SHOW PROCESSLIST on that member, and look for a lock or a long statement. Quorate retries.',
  ),
  MYSQL_DIVERGED: entry(
    false,
    'the member has errant transactions and cannot join the group',
    'Save the data that you need. Then delete the pod and the PVC of that member to replace it.',
  ),
};

export const { make: mysqlError, is: isMysqlError } = errorsOf(entries);
