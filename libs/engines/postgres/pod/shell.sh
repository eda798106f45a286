#!/bin/sh
# The client of `quorate shell`.

. libs/members/scripts/shell-login.sh
export PGHOST="$DB_HOST" PGPORT="$DB_PORT" PGUSER="$DB_USER" PGPASSWORD="$DB_PASSWORD" PGDATABASE="$DB_NAME" PSQL_HISTORY=/dev/null
[ -z "$DB_CA" ] || export PGSSLMODE=verify-full PGSSLROOTCERT="$DB_CA"
psql "$@"
