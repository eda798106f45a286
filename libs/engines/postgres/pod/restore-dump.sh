#!/bin/sh
# Makes a data directory of a backup of the type dump, see backup/dump.ts. An interrupted load starts over.
# $GUARD and $UNGUARD are the SQL of user-code/guard.ts.

set -eu
PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
cd /data
export HOME=/data
. libs/engines/postgres/pod/user-name.sh
. libs/engines/postgres/pod/huge-pages.sh

rm -rf loading restored
# The start script overwrites this file.
cp backup/settings.conf settings.conf
. libs/engines/postgres/pod/locale.sh
initdb_with_locale --pgdata=loading --username=postgres --data-checksums --encoding=UTF8 --auth-local=trust --auth-host=scram-sha-256 >/dev/null

# No client can connect, and no background worker runs the jobs of an extension.
cat - settings.conf >loading.conf <<CONF
$no_huge_pages
listen_addresses = ''
unix_socket_directories = '$PWD'
dynamic_shared_memory_type = sysv
max_worker_processes = 0
max_wal_senders = 0
fsync = off
full_page_writes = off
max_locks_per_transaction = 1024
log_min_error_statement = panic
log_error_verbosity = terse
CONF
# A materialized view may read a foreign table. See inert.sh.
env ${INERT:+'PGSSLMAXPROTOCOLVERSION=this copy connects to no other server'} \
  pg_ctl start --pgdata=loading --wait --timeout=600 --log=loading.log --options="-c config_file=$PWD/loading.conf" >/dev/null ||
  { tail -n 5 loading.log; exit 1; }
trap 'pg_ctl stop --pgdata=loading --mode=immediate >/dev/null 2>&1 || true' EXIT

export PGHOST="$PWD" PGUSER=postgres PGDATABASE=postgres
export PGOPTIONS='-c session_replication_role=replica -c client_min_messages=error -c lc_messages=C -c default_transaction_read_only=off -c statement_timeout=0 -c role=none'
run() { psql --no-psqlrc --quiet --set=ON_ERROR_STOP=1 --set=VERBOSITY=terse "$@" >/dev/null; }

run --file=backup/globals.sql
# From here on, the role postgres may have lost its login.
PGUSER=quorate-admin
for name in backup/*.name; do
  PGDATABASE=$(cat "$name")
  printf %s "$GUARD" | run
  run --file="${name%.name}.sql"
  printf %s "$UNGUARD" | run
  run --command=ANALYZE
done
PGDATABASE=postgres
run --file=backup/access.sql

pg_ctl stop --pgdata=loading --mode=fast --wait --timeout=86400 >/dev/null
sync -f .
mv loading restored
rm loading.conf loading.log
