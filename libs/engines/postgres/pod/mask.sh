#!/bin/sh
# Masks the scratch cluster of a StagingCopy. $GUARD and $UNGUARD are the SQL of user-code/guard.ts, and $OWN_OPTIONS override the
# settings that a database's owner has made. $CLEAR_PASSWORDS and $REFRESH_VIEWS are the SQL of mask-sql.ts.

. libs/members/scripts/mask.sh
PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
export PGHOST="$DB_HOST" PGPORT="$DB_PORT" PGUSER=quorate-admin PGPASSWORD="$DB_PASSWORD" PGDATABASE=app PGOPTIONS='-c lc_messages=C'
run() { quietly psql --no-psqlrc --set=ON_ERROR_STOP=1 --set=VERBOSITY=terse "$@"; }

# A new pod may not be admitted by the NetworkPolicy yet.
for _ in 1 2 3 4 5 6 7 8 9 10; do pg_isready --quiet && break; sleep 1; done
query() { PGOPTIONS=$OWN_OPTIONS psql --no-psqlrc --tuples-only --no-align "$@"; }
databases() { query --dbname=postgres --command 'SELECT datname FROM pg_database WHERE datallowconn'; }

# Runs the script $1 in each database. Its errors name objects, and quote no data.
in_each_database() {
  all=$(databases) || exit 1
  printf '%s\n' "$all" | while IFS= read -r PGDATABASE; do
    error=$(printf '%s\n' "$1" | query --quiet --set=ON_ERROR_STOP=1 --set=VERBOSITY=terse 2>&1 >/dev/null) && continue
    printf 'database %s: %s\n' "$PGDATABASE" "$error" | tee /dev/termination-log
    exit 1
  done || exit 1
}

in_each_database "SET quorate.mask = '$MASK'; $GUARD"
# Before the mask, which may set passwords for staging.
in_each_database "$CLEAR_PASSWORDS"

if ! error=$(mask_script | run --file=-); then
  # The server does not name the foreign table, which may be a partition.
  case $error in *'foreign table'* | *'could not connect to server'*)
    error="$error. A copy connects to no other server: detach, drop or leave out $(databases | while IFS= read -r PGDATABASE; do
      query --command "SELECT format('%I.%s', current_database(), ftrelid::regclass) FROM pg_foreign_table"
    done | head -n 20 | tr '\n' ' ')" ;;
  esac
  printf '%s\n' "$error" | tee /dev/termination-log
  exit 1
fi

in_each_database "$REFRESH_VIEWS"
in_each_database "$UNGUARD"

# The backup is physical. Dead rows and the planner's statistics still have the old values.
# ANALYZE of a parent would read its foreign partitions.
all=$(databases) || exit 1
PGOPTIONS=$OWN_OPTIONS
printf '%s\n' "$all" | while IFS= read -r PGDATABASE; do
  run --command 'DELETE FROM pg_statistic; DELETE FROM pg_statistic_ext_data' --command 'VACUUM FULL' --file=- <<'SQL'
WITH RECURSIVE remote (id) AS (SELECT ftrelid FROM pg_foreign_table UNION SELECT inhparent FROM pg_inherits JOIN remote ON inhrelid = id)
SELECT format('ANALYZE %s', oid::regclass) FROM pg_class
  WHERE relkind IN ('r', 'm', 'p') AND relpersistence <> 't' AND oid NOT IN (TABLE remote) \gexec
SQL
done
