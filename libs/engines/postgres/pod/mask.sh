#!/bin/sh
# Masks the scratch cluster of a StagingCopy.

. libs/members/scripts/mask.sh
PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
export PGHOST="$DB_HOST" PGPORT="$DB_PORT" PGUSER=quorate-admin PGPASSWORD="$DB_PASSWORD" PGDATABASE=app
run() { quietly psql --no-psqlrc --set=ON_ERROR_STOP=1 --set=VERBOSITY=terse "$@"; }

# A new pod may not be admitted by the NetworkPolicy yet.
for _ in 1 2 3 4 5 6 7 8 9 10; do pg_isready --quiet && break; sleep 1; done
query() { psql --no-psqlrc --tuples-only --no-align "$@"; }
databases() { query --dbname=postgres --command 'SELECT datname FROM pg_database WHERE datallowconn'; }

if ! error=$(mask_script | run --file=-); then
  # The server does not name the foreign table, which may be a partition.
  case $error in *'foreign table'* | *'could not connect to server'*)
    error="$error. A copy connects to no other server: detach, drop or leave out $(databases | while IFS= read -r PGDATABASE; do
      query --command "SET search_path = pg_catalog" --quiet \
        --command "SELECT format('%I.%s', current_database(), ftrelid::regclass) FROM pg_foreign_table"
    done | head -n 20 | tr '\n' ' ')" ;;
  esac
  printf '%s\n' "$error" | tee /dev/termination-log
  exit 1
fi

# The backup is physical. Dead rows and the planner's statistics still have the old values.
# ANALYZE of a parent would read its foreign partitions.
all=$(databases) || exit 1
printf '%s\n' "$all" | while IFS= read -r PGDATABASE; do
  run --command 'SET search_path = pg_catalog; SET statement_timeout = 0; SET default_transaction_read_only = off' \
    --command 'DELETE FROM pg_statistic; DELETE FROM pg_statistic_ext_data' --command 'VACUUM FULL' --file=- <<'SQL'
WITH RECURSIVE remote (id) AS (SELECT ftrelid FROM pg_foreign_table UNION SELECT inhparent FROM pg_inherits JOIN remote ON inhrelid = id)
SELECT format('ANALYZE %s', oid::regclass) FROM pg_class
  WHERE relkind IN ('r', 'm', 'p') AND relpersistence <> 't' AND oid NOT IN (TABLE remote) \gexec
SQL
done
