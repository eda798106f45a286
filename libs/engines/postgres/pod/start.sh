#!/bin/sh
# A member with data starts in the role that it had. One without data clones the primary. The argument "first" runs initdb
# instead, and "successor" makes the target of a major upgrade. "standby" clones $SOURCE, or keeps a restored backup in recovery.
# A file is synced before a later start relies on it. A plain sync would also wait for the node's other disks, which may hang.

set -eu
umask 077
PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
cd /data
# libpq looks for client certificates in HOME. If that is root's and unreadable, TLS connections fail.
export HOME=/data
. libs/engines/postgres/pod/user-name.sh
export PGUSER=quorate-admin PGDATABASE=postgres
# Tells Quorate that this script knows the file resync-source.
export CLONES_SOURCE=yes
# fsGroup makes old files group-accessible. libpq ignores such a password file, and the server refuses such a key.
rm -f passwords tls.new
echo "*:*:*:*:$MEMBERS_PASSWORD" >/data/passwords
printf '%s' "$SETTINGS" >/data/settings.conf

. libs/engines/postgres/pod/own-data.sh
. libs/members/scripts/log-volume.sh
. libs/members/scripts/container-limits.sh
. libs/engines/postgres/pod/huge-pages.sh

certificate() { for part in crt key; do cat /etc/postgres-tls/tls.$part; echo; done; }
take_certificate() { certificate >tls.new && mv tls.new /data/tls.pem; }
tls=off
if [ -e /etc/postgres-tls/tls.crt ]; then
  tls=on
  take_certificate
  # The kubelet updates a renewed certificate in place. SIGHUP makes the server reload it.
  while sleep 10; do
    [ "$(certificate)" != "$(cat /data/tls.pem)" ] || continue
    # shellcheck disable=SC2015 # any failure is ignored
    take_certificate && [ -e db/postmaster.pid ] && kill -HUP "$(head -n 1 db/postmaster.pid)" || true
  done &
fi

case ${POD_IP:-} in *:*) addresses='*' ;; *) addresses=0.0.0.0 ;; esac
limit=$(memory_limit_mib)
rm -f running.conf
cat >postgresql.conf <<CONF
${limit:+shared_buffers = $((${limit:-0} / 4))MB}
$no_huge_pages
max_wal_senders = 20
wal_keep_size = 512MB
wal_retrieve_retry_interval = 1s
wal_receiver_status_interval = 1s
wal_receiver_timeout = 5s
wal_sender_timeout = 10s
# One apply worker per database in a major upgrade, plus table synchronization workers.
max_logical_replication_workers = 8
# A container's /dev/shm has 64 MB, too little for parallel joins and index builds.
dynamic_shared_memory_type = sysv
# A dead client loses its session and locks after a minute, also in the middle of a query.
tcp_keepalives_idle = 30
tcp_keepalives_interval = 10
tcp_keepalives_count = 3
include_if_exists '/data/running.conf'
include '/data/settings.conf'
listen_addresses = '$addresses'
port = 5432
unix_socket_directories = '$PGHOST'
hot_standby = on
ssl = $tls
ssl_cert_file = '/data/tls.pem'
ssl_key_file = '/data/tls.pem'
CONF
case "$SETTINGS" in *'# nobody comes without TLS'*) host=hostssl ;; *) host=host ;; esac
{
  echo 'local postgres quorate-admin scram-sha-256
local all all trust
host all quorate-admin all scram-sha-256
host replication postgres,quorate-admin all scram-sha-256'
  if [ -e /data/source ] || { [ "$1" = successor ] && [ ! -e /data/db ] && [ ! -e /data/released ]; }; then
    echo 'host postgres metrics_exporter 127.0.0.1/32 scram-sha-256'
    echo 'host all all all reject # upgrade target'
  fi
  sed -n 's/^# hba //p' /data/settings.conf
  echo 'host all all all scram-sha-256'
} | sed "s/^host /$host /" >/data/pg_hba.conf

quoted=$(printf %s "$PASSWORD" | sed "s/'/''/g")
own_role=$(cat <<SQL
DO 'BEGIN CREATE ROLE "quorate-admin"; EXCEPTION WHEN duplicate_object THEN NULL; END'; ALTER ROLE "quorate-admin" SUPERUSER LOGIN REPLICATION CONNECTION LIMIT -1 VALID UNTIL 'infinity' PASSWORD '$MEMBERS_PASSWORD'; ALTER ROLE "quorate-admin" RESET ALL
SQL
)
# postgres has the very same verifier for as long as it has the members' password, so that a restore can tell.
own_verifier="(SELECT rolpassword FROM pg_authid WHERE rolname = 'quorate-admin')"
# Before version 15, every user can put operators into the schema public of the database postgres.
query() { PGOPTIONS='-c search_path=pg_catalog' psql --no-psqlrc --tuples-only --no-align "$@"; }
asks() { query --dbname="$primary" --command "$1"; }

# The designated primary of a standby is in recovery, and only it has a restore_command.
is_primary() { [ "$(asks "SELECT NOT pg_is_in_recovery() OR current_setting('restore_command') = 'false'")" = t ]; }

# If no member is primary, the file resync-source names the source to clone.
find_primary() {
  # The TLS mode may have changed since this pod was created.
  secured=$(! grep -qF '# nobody comes without TLS' /data/settings.conf || echo 'sslmode=verify-ca sslrootcert=/etc/postgres-tls/ca.crt')
  while :; do
    # shellcheck disable=SC2153 # PRIMARY comes from the environment
    primary="host=$PRIMARY port=5432 user=quorate-admin dbname=postgres connect_timeout=5 $secured"
    if is_primary; then
      rm -f resync-source
      return
    fi
    if [ -e resync-source ]; then
      primary=$(cat resync-source)
      ! is_primary || return 0
    fi
    echo "waiting for a primary to clone from: $primary"
    sleep 1
    [ -z "$ending" ] || exit 0
  done
}

# Once the cluster has been bootstrapped, an empty volume means lost data: never run initdb again.
case "$SETTINGS" in *'# formed'*) set -- later ;; esac

. libs/engines/postgres/pod/locale.sh

make_new() {
  rm -rf new
  echo "$MEMBERS_PASSWORD" >members-password
  initdb_with_locale --pgdata=new --username=postgres --pwfile=members-password --data-checksums \
    --encoding=UTF8 --auth-local=trust --auth-host=scram-sha-256
  rm members-password
}

if [ "$1" = first ] && [ ! -e db ]; then
  make_new
  postgres --single -D new postgres >/dev/null <<SQL
CREATE ROLE app LOGIN PASSWORD '$quoted'
CREATE DATABASE app OWNER app
$own_role
UPDATE pg_authid SET rolpassword = $own_verifier WHERE rolname = 'postgres'
SQL
  sync -f .
  mv new db
fi

# A standby that starts from a backup stays in recovery, and keeps the passwords of its source.
if [ "$1" = standby ] && [ -e other-passwords ]; then
  echo "restore_command = 'false'" >db/postgresql.auto.conf
  touch db/standby.signal
  sync -f .
  rm other-passwords
fi

if [ "$1" = standby ] && [ ! -e db ] && [ -n "${SOURCE:-}" ]; then
  printf %s "$SOURCE" >resync-source
  [ ! -e /etc/postgres-source/ca.crt ] || cat /etc/postgres-source/ca.crt >source-ca.crt
fi

# Prints a field of pg_control, such as the timeline or the cluster state.
control() { LC_ALL=C pg_controldata db | sed -n "s/^$1: *//p"; }

# PostgreSQL deletes recovery.signal before the end of a PITR is durable. After a crash at that point, it would replay WAL past the
# target. The PITR is complete when the last checkpoint is on a timeline that began after the file was saved.
keep_moment() {
  if [ -e db/recovery.signal ]; then
    cp db/recovery.signal moment
    sync -f .
  elif [ -e moment ]; then
    timeline=$(printf %08X "$(control "Latest checkpoint's TimeLineID")")
    # shellcheck disable=SC3013 # dash, BusyBox and bash all have -nt
    [ "db/pg_wal/$timeline.history" -nt moment ] || cp moment db/recovery.signal
  fi
}

# Only these two logins follow the cluster's Secret. Every other role logs in as at the backup, but not with the members' password of then.
if [ -e other-passwords ]; then
  rm -f db/postmaster.pid
  keep_moment
  echo "synchronous_standby_names = ''" >db/postgresql.auto.conf
  rm -f db/standby.signal
  cat postgresql.conf db/recovery.signal >first.conf 2>/dev/null || true
  postgres --single -D db -c config_file=/data/first.conf \
    -c log_statement=none -c log_min_duration_statement=-1 -c log_min_error_statement=panic postgres >/dev/null <<SQL
ALTER ROLE app PASSWORD '$quoted'
UPDATE pg_authid SET rolpassword = NULL WHERE rolname = 'postgres' AND rolpassword = $own_verifier
$own_role
SQL
  sync -f .
  rm -f other-passwords moment
fi

# A primary that was down during the demotion of its cluster must not take a single write.
case "$SETTINGS" in *'# read-only standby of spec.source'*)
  if [ -e db ] && [ ! -e db/standby.signal ]; then
    echo "restore_command = 'false'" >>db/postgresql.auto.conf
    touch db/standby.signal
    sync -f .
  fi
  ;;
esac

. libs/engines/postgres/pod/rotation.sh
. libs/engines/postgres/pod/isolation.sh

ending=
child=
holder=
# SIGTERM means a smart shutdown, which waits for all clients. SIGINT means a fast one.
# shellcheck disable=SC2016 # expanded when the trap runs
on_end='ending=yes; [ -z "$child" ] || kill -INT "$child"'
# shellcheck disable=SC2064 # on_end holds the code
trap "$on_end" TERM INT
run() {
  [ -z "$ending" ] || exit 0
  "$@" &
  child=$!
  # The signal may have arrived before the child existed.
  [ -z "$ending" ] || kill -INT $child
  code=0
  wait $child || code=$?
  # A signal interrupts wait while the child is still running.
  while kill -0 $child 2>/dev/null; do
    code=0
    wait $child || code=$?
  done
  child=
  return $code
}

# The data is consistent only after more WAL from the primary. Quorate sets the real application_name once the server runs.
as_replica() {
  if [ -e resync-source ]; then
    printf '%s\n' "primary_conninfo = '$primary'" "restore_command = 'false'"
  else
    echo "primary_conninfo = 'host=$PRIMARY user=quorate-admin passfile=/data/passwords application_name=anew $own_connection $secured'"
  fi >"$1/postgresql.auto.conf"
  touch "$1/standby.signal"
  sync -f .
}

# A server that crashed during promotion would start as a primary on the old timeline, where its WAL could not be told from the
# former primary's. It starts as a replica and is promoted again. The history files of skipped timelines are removed.
as_before_promotion() {
  touch db/standby.signal
  # shellcheck disable=SC2012 # the names are hexadecimal
  while newest=$(ls db/pg_wal/*.history 2>/dev/null | tail -n 1) && grep -qs 'given up' "$newest"; do
    rm "$newest"
  done
}

# A temporary replication slot retains WAL on the primary until this server has replayed what was written during the base backup
# and is streaming.
is_up_to_date() { [ "$(query --command "SELECT NOT pg_is_in_recovery() OR
  EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')" 2>/dev/null)" = t ]; }
hold_log() {
  # Release the slot of an earlier attempt.
  [ -z "$holder" ] || kill $holder 2>/dev/null || true
  slot=anew_$(od -A n -N 8 -t x8 /dev/urandom | tr -d ' ')
  {
    echo "CREATE_REPLICATION_SLOT $slot TEMPORARY PHYSICAL RESERVE_WAL;"
    until is_up_to_date; do sleep 2; done
  } | psql "$primary replication=true" --no-psqlrc --quiet --variable=ON_ERROR_STOP=1 >/dev/null &
  holder=$!
  until [ "$(asks "SELECT count(*) FROM pg_replication_slots WHERE slot_name = '$slot'")" = 1 ]; do
    kill -0 $holder 2>/dev/null || exit 1
    sleep 1
  done
}

# pg_basebackup puts tablespaces at the primary's paths, which must be empty.
clear_tablespaces() {
  asks "SELECT pg_tablespace_location(oid) FROM pg_tablespace" | grep ^/ | while IFS= read -r location; do
    rm -rf db "$location"/PG_*
    mkdir -p "$location"
  done
}

resync() {
  find_primary
  how=$(cat /data/anew 2>/dev/null) || how=copy
  # An interrupted pg_rewind leaves unusable data, so the next attempt is a full copy.
  echo copy >/data/anew
  sync /data/anew .
  if [ -e db ] && [ "$how" = rewind ]; then
    rm -f db/postmaster.pid db/standby.signal
    # pg_rewind runs crash recovery with this file.
    [ -z "$no_huge_pages" ] || echo "$no_huge_pages" >>db/postgresql.auto.conf
    # Until its first checkpoint, a promoted server shows pg_rewind the old timeline.
    asks CHECKPOINT
    # On equal timelines pg_rewind assumes that nothing has diverged, and does nothing.
    if [ "$(asks 'SELECT timeline_id FROM pg_control_checkpoint()')" != "$(control "Latest checkpoint's TimeLineID")" ] &&
      run pg_rewind --target-pgdata=db --source-server="$primary"; then
      as_replica db
      rm -f /data/anew resync-source
      return
    fi
    [ -z "$ending" ] || exit 0
  fi
  rm -rf copy
  # The old data may be the only other copy, so it is deleted first only if the volume has no space for both.
  needed=$(asks "SELECT (1.2 * (sum(pg_database_size(oid)) + (SELECT sum(size) FROM pg_ls_waldir())))::bigint
  FROM pg_database") || exit 1
  [ $(($(stat -f -c '%a * %S' .))) -gt "$needed" ] || rm -rf db
  clear_tablespaces
  hold_log
  run pg_basebackup --pgdata=copy --dbname="$primary" --wal-method=stream --no-slot --checkpoint=fast || exit 1
  as_replica copy
  rm -rf db
  mv copy db
  rm -f /data/anew resync-source
}

. libs/engines/postgres/pod/upgrade-target.sh
. libs/engines/postgres/pod/note-errors.sh
. libs/engines/postgres/pod/json-log.sh
. libs/engines/postgres/pod/inert.sh

# Left by from-snapshot.sh.
if [ -e needs-primary ]; then
  find_primary
  as_replica db
  rm needs-primary
  sync -f .
fi

# Planned restarts happen in this loop, to avoid CrashLoopBackOff.
while :; do
  if [ "$1" = successor ] && [ ! -e released ]; then as_upgrade_target; fi
  if [ ! -e db ] || [ -e /data/anew ]; then resync; fi
  # Left by a killed server. No other server runs on this volume.
  rm -f db/postmaster.pid /data/again
  chmod 700 db
  place_log_folders db/pg_wal
  case "$(control 'Database cluster state')" in 'in archive recovery' | 'shut down in recovery') as_before_promotion ;; esac
  # Version 13 lacks this setting. It is kept out of postgresql.conf, which the old version also reads before pg_upgrade.
  grep -qx 13 db/PG_VERSION || echo 'client_connection_check_interval = 5s' >running.conf
  # shellcheck disable=SC2046 # a list of flags
  run env ${INERT:+"$no_connections"} postgres -D db -c config_file=/data/postgresql.conf -c hba_file=/data/pg_hba.conf \
    $(log_flags) $(worker_flags) $(inert_flags) || exit $?
  rm -f running.conf
  [ -z "$ending" ] && { [ -e /data/anew ] || [ -e /data/again ]; } || exit 0
done
