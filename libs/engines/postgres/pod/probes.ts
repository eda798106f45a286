import { readinessBy } from '../../../members/objects/probe.ts';
import { ownRole, restoreRole } from '../account.ts';
import { anewFile, isUpToDate, programs } from './files.ts';
import { upgradeName } from './major-upgrade.ts';

/** A replica that is not streaming has stale data. The subscriber of a major upgrade is not ready before its switchover. */
const isReady = `SELECT (${isUpToDate}) AND NOT EXISTS (SELECT FROM pg_subscription WHERE subname LIKE '${upgradeName}%')`;

const unlogged = '-c log_statement=none -c log_min_duration_statement=-1 -c log_min_error_statement=panic';

/**
 * It logs in as Quorate does. If that fails, only the pod can put the role back, by its Unix socket. On a replica that fails too, and
 * the change comes from the primary. A server that has no connection left is busy, and serves its clients.
 */
const readiness = `${programs}
as() { role=$1; shift; psql --username="$role" --dbname=postgres --no-psqlrc --quiet --tuples-only --no-align "$@" 2>&1; }
case $(as ${ownRole} --command "${isReady} WHERE current_setting('is_superuser')::bool") in
  t | *'too many clients'* | *'connection slots'*) exit 0 ;;
  f | *'the database system is'*) exit 1 ;;
esac
PGOPTIONS='${unlogged} -c synchronous_commit=local -c default_transaction_read_only=off' as postgres >/dev/null <<SQL
${restoreRole("'$MEMBERS_PASSWORD'")};
SQL
[ "$(as postgres --command "${isReady}")" = t ]`;

export const readinessProbe = readinessBy(readiness);

/** No server listens during pg_basebackup or pg_rewind. pg_isready exits with 2 if there is no response. */
export const livenessProbe = {
  exec: { command: ['sh', '-c', `${programs}; [ -e ${anewFile} ] || pg_isready --quiet || [ $? != 2 ]`] },
  periodSeconds: 30,
  timeoutSeconds: 10,
  failureThreshold: 2,
};
