#!/bin/sh
# A replica that is not streaming is not ready, nor is the target of a major upgrade before its switchover. A server that is out
# of connections is busy, and ready. The designated primary of a standby, which has a restore_command, is ready without its source.
# The probe logs in with Quorate's role. If that fails, only the pod can reset the role, over the Unix socket. On a replica the
# reset fails, and the change arrives from the primary.

PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
[ ! -e /data/source ] || exit 1
# Before version 15, every user can put operators into the schema public of the database postgres.
export PGOPTIONS='-c search_path=pg_catalog'
as() { role=$1; shift; psql --username="$role" --dbname=postgres --no-psqlrc --quiet --tuples-only --no-align "$@" 2>&1; }
# In a rotation, Quorate may have set the next password already. The previous one is not tried, so the reset completes the change.
for each in "$MEMBERS_PASSWORD" ${NEXT_MEMBERS_PASSWORD-}; do
  case $(PGPASSWORD=$each as quorate-admin --command "SELECT (NOT pg_is_in_recovery() OR current_setting('restore_command') = 'false' OR
    EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')) AND NOT EXISTS (SELECT FROM pg_subscription WHERE subname LIKE 'quorate_upgrade%') WHERE current_setting('is_superuser')::bool") in
    t | *'too many clients'* | *'connection slots'*) exit 0 ;;
    f | *'the database system is'*) exit 1 ;;
  esac
done
PGOPTIONS="$PGOPTIONS -c log_statement=none -c log_min_duration_statement=-1 -c log_min_error_statement=panic -c synchronous_commit=local -c default_transaction_read_only=off" as postgres >/dev/null <<SQL
DO 'BEGIN CREATE ROLE "quorate-admin"; EXCEPTION WHEN duplicate_object THEN NULL; END'; ALTER ROLE "quorate-admin" SUPERUSER LOGIN REPLICATION CONNECTION LIMIT -1 VALID UNTIL 'infinity' PASSWORD '$MEMBERS_PASSWORD'; ALTER ROLE "quorate-admin" RESET ALL;
SQL
[ "$(as postgres --command "SELECT (NOT pg_is_in_recovery() OR current_setting('restore_command') = 'false' OR
  EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')) AND NOT EXISTS (SELECT FROM pg_subscription WHERE subname LIKE 'quorate_upgrade%')")" = t ]
