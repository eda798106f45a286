#!/bin/sh
# Masks the scratch cluster of a StagingCopy.

. libs/members/scripts/mask.sh
PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
export PGHOST="$DB_HOST" PGPORT="$DB_PORT" PGUSER=quorate-admin PGPASSWORD="$DB_PASSWORD" PGDATABASE=app
run() { quietly psql --no-psqlrc --set=ON_ERROR_STOP=1 --set=VERBOSITY=terse "$@"; }

# A new pod may not be admitted by the NetworkPolicy yet.
for _ in 1 2 3 4 5 6 7 8 9 10; do pg_isready --quiet && break; sleep 1; done
mask_script | run --file=- || exit 1

# The backup is physical. Dead rows and the planner's statistics still have the old values.
databases=$(psql --no-psqlrc --tuples-only --no-align --dbname=postgres --command \
  "SELECT datname FROM pg_database WHERE datallowconn") || exit 1
printf '%s\n' "$databases" | while IFS= read -r PGDATABASE; do
  run --command 'SET search_path = pg_catalog; SET statement_timeout = 0; SET default_transaction_read_only = off' \
    --command 'DELETE FROM pg_statistic; DELETE FROM pg_statistic_ext_data' --command 'VACUUM (FULL, ANALYZE)'
done
