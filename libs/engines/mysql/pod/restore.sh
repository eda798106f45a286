#!/bin/sh
# Recovers a physical backup, or loads a mysqldump, in a server without networking. Users and system tables come from the backup,
# and are upgraded to this version. The user's my.cnf applies, since some settings are fixed at initialization. For PITR the server
# replays the archived binlogs as relay logs, and skips the GTIDs that it already has.

set -eu
umask 077
cd /data
[ ! -e db ] || exit 0
[ ! -e backup/data ] || mv -T backup/data restored
[ -e backup/all.sql ] || [ -e restored ] || exit 0
socket=$PWD/restore.sock
printf '%s\n' "$MY_CNF" >given.cnf
server() {
  user=
  [ "$(id -u)" != 0 ] || user=--user=root
  mysqld --defaults-file="$PWD/given.cnf" $user --datadir="$PWD/restored" --secure-file-priv=NULL \
    --skip-networking --mysqlx=OFF --socket="$socket" --pid-file="$PWD/restore.pid" --max-allowed-packet=1G \
    --event-scheduler=OFF --server-id=4294967295 "$@"
}
login=root
client() { mysql --no-defaults --user=$login --socket="$socket" --binary-mode --max-allowed-packet=1G "$@"; }
answers() {
  until client --execute 'SELECT 1' >/dev/null 2>&1; do
    kill -0 $!
    sleep 0.3
  done
}
if [ -e backup/all.sql ]; then
  rm -rf restored
  server --initialize-insecure
  server --log-bin=binlog --gtid-mode=ON --enforce-gtid-consistency=ON --loose-log-bin-trust-function-creators=ON &
  answers
  client <backup/all.sql
  client --execute 'FLUSH LOCAL PRIVILEGES; SHUTDOWN'
  wait $!
  if [ ! -e backup/log ]; then
    echo 'SHUTDOWN;' >end.sql
    server --upgrade=FORCE --init-file="$PWD/end.sql"
    exit 0
  fi
else
  # The donor's replication channels refer to relay logs that a clone does not have.
  printf 'DELETE FROM mysql.slave_%s_info;\n' master relay_log worker >end.sql
  echo 'SHUTDOWN;' >>end.sql
  server --skip-log-bin --gtid-mode=ON --enforce-gtid-consistency=ON --skip-replica-start --init-file="$PWD/end.sql"
fi

rm -f restored/relay.*
number=0
for file in backup/log/*; do
  [ -e "$file" ] || continue
  number=$((number + 1))
  name=relay.$(printf %06d $number)
  # Not every volume supports hard links.
  ln "$file" "restored/$name" 2>/dev/null || cp "$file" "restored/$name"
  echo "./$name" >>restored/relay.index
done
export MYSQL_PWD="$MEMBERS_PASSWORD"
login=quorate
. libs/engines/mysql/pod/account.sh
cat >begin.sql <<SQL
SET SQL_LOG_BIN = 0;
$account_sql
SQL
# The other members clone this one, so replayed transactions need not be in its binlog.
server --upgrade=FORCE --skip-log-bin --gtid-mode=ON --enforce-gtid-consistency=ON --relay-log=relay \
  --relay-log-recovery=OFF --skip-replica-start --innodb-flush-log-at-trx-commit=0 --init-file="$PWD/begin.sql" &
answers
rm begin.sql
if [ "$number" != 0 ]; then
  client --execute "CHANGE REPLICATION SOURCE TO SOURCE_HOST = 'none', RELAY_LOG_FILE = 'relay.000001', RELAY_LOG_POS = 4;
    START REPLICA SQL_THREAD"
  all="SELECT received_transaction_set FROM performance_schema.replication_connection_status WHERE channel_name = ''"
  until client --skip-column-names --execute "SELECT WAIT_FOR_EXECUTED_GTID_SET(($all), 1)" | grep -qx 0; do
    state=$(client --vertical --execute 'SHOW REPLICA STATUS')
    echo "$state" | grep -q 'Replica_SQL_Running: Yes' && continue
    echo "$state" | grep 'Last_SQL_Error:'
    exit 1
  done
  client --execute 'STOP REPLICA; RESET REPLICA ALL'
fi
# A member may have the server_id of an event's originator, and would treat the event as disabled by a user.
# ALTER EVENT stores the session's character set, in which the body is read from then on. Only UTF-8 can spell every name.
client --default-character-set=utf8mb4 --skip-column-names --raw <<'SQL' | client --default-character-set=utf8mb4
SELECT CONCAT('SET collation_connection = ', QUOTE(collation_connection), ', character_set_client = ',
  QUOTE(IF(CONCAT(definer, event_schema, event_name) REGEXP '[^ -~]', 'utf8mb4', character_set_client)), ';'),
  CONCAT('ALTER DEFINER = ', QUOTE(LEFT(definer, CHAR_LENGTH(definer) - LOCATE('@', REVERSE(definer)))), '@',
  QUOTE(SUBSTRING_INDEX(definer, '@', -1)), ' EVENT `', REPLACE(event_schema, '`', '``'), '`.`', REPLACE(event_name, '`', '``'),
  '` DISABLE ON REPLICA;') FROM information_schema.events WHERE status NOT IN ('ENABLED', 'DISABLED');
SQL
client --execute SHUTDOWN
wait $!
