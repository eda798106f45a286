import { forAnyRole, ownRole, restoreRole } from '../account.ts';
import {
  accessFile,
  accessRules,
  againFile,
  anewFile,
  clientPort,
  dataFolder,
  formedLine,
  isUpToDate,
  onlyTlsLine,
  onlyTlsOptions,
  passedOver,
  passwordFile,
  programs,
  restoredFile,
  settingsFile,
  tlsFolder,
  tlsPair,
} from './files.ts';
import { subscribe } from './major-upgrade.ts';

/** How the process of a member is started: a shell script, which any image of PostgreSQL can run. */

/** To which moment it is brought, until that is done. */
const momentFile = 'moment';

/** How many bytes a copy of a server takes at most, with what is written meanwhile. */
const sizeOfAll = `SELECT (1.2 * (sum(pg_database_size(oid)) + (SELECT sum(size) FROM pg_ls_waldir())))::bigint
  FROM pg_database`;

/** PostgreSQL refuses to run as root, and only root can chown its volume. */
export const asPostgres = `[ "$(id -u)" != 0 ] && exec sh -c "$0" postgres "$1"
[ "$(stat -c %U ${dataFolder})" = postgres ] || chown -R postgres ${dataFolder}
command -v gosu >/dev/null && exec gosu postgres sh -c "$0" postgres "$1"
exec setpriv --reuid=postgres --regid=postgres --clear-groups sh -c "$0" postgres "$1"`;

/**
 * A member that has data begins with it, as what it was. One without gets that of the primary; only the first of all begins with
 * an empty database.
 */
export const begin = String.raw`set -eu
umask 077
${programs}
cd ${dataFolder}
# Here no certificate is looked for. In the home of root, a member may not look, and would not connect with TLS.
export HOME=${dataFolder}
# initdb and single-user mode need a name for their uid. As the image's entrypoint does, nss_wrapper gives one to any runAsUser.
if ! id -un >/dev/null 2>&1; then
  echo "postgres:x:$(id -u):$(id -g)::$HOME:/bin/false" >nss-passwd
  echo "postgres:x:$(id -g):" >nss-group
  for wrapper in /usr/lib/libnss_wrapper.so /usr/lib/*/libnss_wrapper.so; do
    [ ! -e "$wrapper" ] || export LD_PRELOAD=$wrapper NSS_WRAPPER_PASSWD=$HOME/nss-passwd NSS_WRAPPER_GROUP=$HOME/nss-group
  done
fi
export PGUSER=${ownRole} PGDATABASE=postgres
echo "${forAnyRole}$MEMBERS_PASSWORD" >${passwordFile}
# Kubernetes may have let a group write to all files, and PostgreSQL wants none of them to be others'.
chmod 600 ${passwordFile}
printf '%s' "$SETTINGS" >${settingsFile}

certificate() { for part in crt key; do cat ${tlsFolder}/tls.$part; echo; done; }
take_certificate() { certificate >tls.new && mv tls.new ${tlsPair}; }
tls=off
if [ -e ${tlsFolder}/tls.crt ]; then
  tls=on
  take_certificate
  # Kubernetes brings a new one while the server runs, which reads it when it is told to.
  while sleep 10; do
    [ "$(certificate)" != "$(cat ${tlsPair})" ] || continue
    take_certificate && [ -e db/postmaster.pid ] && kill -HUP "$(head -n 1 db/postmaster.pid)" || true
  done &
fi

cat >postgresql.conf <<CONF
max_wal_senders = 20
wal_keep_size = 512MB
wal_retrieve_retry_interval = 1s
wal_receiver_status_interval = 1s
wal_receiver_timeout = 5s
wal_sender_timeout = 10s
# One for each database that another server is followed in, and some that copy tables.
max_logical_replication_workers = 8
# A container has 64 MB of the other kind, which large joins and indexes do not fit in.
dynamic_shared_memory_type = sysv
include '${settingsFile}'
listen_addresses = '0.0.0.0'
port = ${clientPort}
unix_socket_directories = '$PGHOST'
hot_standby = on
ssl = $tls
ssl_cert_file = '${tlsPair}'
ssl_key_file = '${tlsPair}'
CONF
case "$SETTINGS" in
  *'${onlyTlsLine}'*) printf %s '${accessRules('hostssl')}' ;;
  *) printf %s '${accessRules('host')}' ;;
esac >${accessFile}

quoted=$(printf %s "$PASSWORD" | sed "s/'/''/g")
asks() { psql "$primary" --no-psqlrc --tuples-only --no-align --command "$1"; }

find_primary() {
  # That may have changed since this pod was made.
  secured=$(! grep -qF '${onlyTlsLine}' ${settingsFile} || echo '${onlyTlsOptions}')
  primary="host=$PRIMARY port=${clientPort} user=${ownRole} dbname=postgres connect_timeout=5 $secured"
  until [ "$(asks 'SELECT NOT pg_is_in_recovery()')" = t ]; do
    echo "waiting for a primary at $PRIMARY, whose data it is to have"
    sleep 1
    [ -z "$ending" ] || exit 0
  done
}

# Where there was a database once, an empty volume has lost it, and none begins in its place.
case "$SETTINGS" in *'${formedLine}'*) set -- later ;; esac

make_new() {
  rm -rf new
  echo "$MEMBERS_PASSWORD" >members-password
  initdb --pgdata=new --username=postgres --pwfile=members-password --data-checksums \
    --encoding=UTF8 --locale=C.UTF-8 --auth-local=trust --auth-host=scram-sha-256
  rm members-password
}

if [ "$1" = first ] && [ ! -e db ]; then
  make_new
  postgres --single -D new postgres >/dev/null <<SQL
CREATE ROLE app LOGIN PASSWORD '$quoted'
CREATE DATABASE app OWNER app
${restoreRole("'$MEMBERS_PASSWORD'")}
SQL
  mv new db
fi

# The data says itself how often a server was promoted on its way to here, and how it ended.
control() { LC_ALL=C pg_controldata db | sed -n "s/^$1: *//p"; }

# PostgreSQL deletes its own file of the moment before it has ended there for good. Cut off after that, it would go on with all that was
# written later. It is past that when its last checkpoint is of a timeline that began after the copy was made.
keep_moment() {
  if [ -e db/recovery.signal ]; then
    cp db/recovery.signal ${momentFile}
    sync
  elif [ -e ${momentFile} ]; then
    timeline=$(printf %08X "$(control "Latest checkpoint's TimeLineID")")
    [ "db/pg_wal/$timeline.history" -nt ${momentFile} ] || cp ${momentFile} db/recovery.signal
  fi
}

if [ -e ${restoredFile} ]; then
  rm -f db/postmaster.pid
  keep_moment
  echo "synchronous_standby_names = ''" >db/postgresql.auto.conf
  rm -f db/standby.signal
  cat postgresql.conf db/recovery.signal >first.conf 2>/dev/null || true
  postgres --single -D db -c config_file=${dataFolder}/first.conf \
    -c log_statement=none -c log_min_duration_statement=-1 -c log_min_error_statement=panic postgres >/dev/null <<SQL
ALTER ROLE postgres PASSWORD '$MEMBERS_PASSWORD'
ALTER ROLE app PASSWORD '$quoted'
${restoreRole("'$MEMBERS_PASSWORD'")}
SQL
  rm -f ${restoredFile} ${momentFile}
fi

ending=
child=
holder=
# What Kubernetes sends would let a server wait until its last client has gone.
on_end='ending=yes; [ -z "$child" ] || kill -INT "$child"'
trap "$on_end" TERM INT
run() {
  [ -z "$ending" ] || exit 0
  "$@" &
  child=$!
  # It may have come before there was anybody to tell.
  [ -z "$ending" ] || kill -INT $child
  code=0
  wait $child || code=$?
  # A signal ends the waiting, and not yet the program.
  while kill -0 $child 2>/dev/null; do
    code=0
    wait $child || code=$?
  done
  child=
  return $code
}

# It is of use only when it has got more of the primary. Under which name it confirms writes it is told when it runs.
as_replica() {
  echo "primary_conninfo = 'host=$PRIMARY user=${ownRole} passfile=${passwordFile} application_name=anew $secured'" \
    >"$1/postgresql.auto.conf"
  touch "$1/standby.signal"
  sync
}

# One that ended in the middle of its promotion would lead without it, and its data could not be told from that of the primary
# before it. It begins as a replica, and is promoted again. The numbers that it was to pass over lead nowhere yet.
as_before_promotion() {
  touch db/standby.signal
  while newest=$(ls db/pg_wal/*.history 2>/dev/null | tail -n 1) && grep -qs '${passedOver}' "$newest"; do
    rm "$newest"
  done
}

# While this connection lasts, the primary keeps all that it writes: until the server of this pod has replayed what was written during
# the copy, and comes for the rest.
is_up_to_date() { [ "$(psql --no-psqlrc --tuples-only --no-align --command "SELECT ${isUpToDate}" 2>/dev/null)" = t ]; }
hold_log() {
  # The copy before this one was of no use.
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

# A copy has its tablespaces where the primary has them, and needs those folders empty.
clear_tablespaces() {
  asks "SELECT pg_tablespace_location(oid) FROM pg_tablespace" | grep ^/ | while IFS= read -r location; do
    rm -rf db "$location"/PG_*
    mkdir -p "$location"
  done
}

begin_anew() {
  find_primary
  how=$(cat ${anewFile} 2>/dev/null) || how=copy
  # Data that is rewound only in part is good for nothing.
  echo copy >${anewFile}
  if [ -e db ] && [ "$how" = rewind ]; then
    rm -f db/postmaster.pid db/standby.signal
    # Before that, a server that was just promoted does not tell pg_rewind that it was.
    asks CHECKPOINT
    # Where they were promoted equally often, pg_rewind takes the one's data for the other's, and does nothing.
    if [ "$(asks 'SELECT timeline_id FROM pg_control_checkpoint()')" != "$(control "Latest checkpoint's TimeLineID")" ] &&
      run pg_rewind --target-pgdata=db --source-server="$primary"; then
      as_replica db
      rm ${anewFile}
      return
    fi
    [ -z "$ending" ] || exit 0
  fi
  rm -rf copy
  # What it has may be the only other copy for as long as this takes, so it goes first only where there is no room for both.
  needed=$(asks "${sizeOfAll}") || exit 1
  [ $(($(stat -f -c '%a * %S' .))) -gt "$needed" ] || rm -rf db
  clear_tablespaces
  hold_log
  run pg_basebackup --pgdata=copy --dbname="$primary" --wal-method=stream --no-slot --checkpoint=fast || exit 1
  as_replica copy
  rm -rf db
  mv copy db
  rm ${anewFile}
}

begin_as_successor() {
  rm -rf db source outdated
  find_primary
  make_new
  clear_tablespaces
  # There is nothing to lose yet.
  trap 'exit 0' TERM INT
  ${subscribe}
  trap "$on_end" TERM INT
  mv new db
}

# Kubernetes makes a container wait that has ended often. So a server that is only to start again does that here.
while :; do
  if [ "$1" = successor ] && { [ ! -e db ] || [ -e outdated ]; }; then begin_as_successor; fi
  if [ ! -e db ] || [ -e ${anewFile} ]; then begin_anew; fi
  # Of a process that was killed. No other one runs on this volume.
  rm -f db/postmaster.pid ${againFile}
  chmod 700 db
  case "$(control 'Database cluster state')" in 'in archive recovery' | 'shut down in recovery') as_before_promotion ;; esac
  run postgres -D db -c config_file=${dataFolder}/postgresql.conf -c hba_file=${accessFile} || exit $?
  [ -z "$ending" ] && { [ -e ${anewFile} ] || [ -e ${againFile} ]; } || exit 0
done`;
