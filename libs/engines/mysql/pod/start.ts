import { defaults, fileLine } from '../config.ts';

/** How the process of a member is started: a shell script, which any image of MySQL can run. */

export const clientPort = 3306;

/** For Quorate, when clients have taken all connections. */
export const adminPort = 33_062;

/** Where a member keeps all that it has. */
export const dataFolder = '/data';

/** With this Quorate comes to members, and they to each other. */
export const membersUser = 'quorate';

/** By this the programs of the pod find its own server. */
export const clientFile = `${dataFolder}/client.cnf`;

/** Before the version that the data of a member needs: its last line, where that is a newer one than it runs. Quorate reads it. */
export const neededVersion = 'needs-version=';

/** The one file of a backup, and what a member makes of it, below its data folder. */
export const dumpName = 'all.sql';
export const restoredFolder = 'restored';

/** Where the Secret with certificates is, if the spec names one. */
export const tlsFolder = '/tls';

/** Makes Quorate's account, or puts it back as it was. For a shell that has the password. */
export const restoreAccount = `CREATE USER IF NOT EXISTS ${membersUser}@'%' IDENTIFIED BY '$MEMBERS_PASSWORD';
ALTER USER ${membersUser}@'%' IDENTIFIED BY '$MEMBERS_PASSWORD' PASSWORD EXPIRE NEVER ACCOUNT UNLOCK;
GRANT ALL ON *.* TO ${membersUser}@'%' WITH GRANT OPTION;`;

const defaultLines = Object.entries(defaults).map(([name, value]) => `${name}=${value}`);

/**
 * Whoever has no data begins with an empty database, and in no group: that is for Quorate to say. Its arguments are its server id,
 * its host name and the name of its group.
 */
export const begin = String.raw`set -eu
umask 077
cd ${dataFolder}
user=
if [ "$(id -u)" = 0 ]; then
  user=root
  if id mysql >/dev/null 2>&1 && chown mysql . 2>/dev/null; then user=mysql; fi
fi
owned() { [ "$user" != mysql ] || [ "$(stat -c %U "$1")" = mysql ] || chown -R mysql "$1"; }
quoted() { printf %s "$1" | sed -z -e 's/\\/\\\\/g' -e "s/'/''/g" -e 's/\n/\\n/g'; }

cat >${clientFile} <<CONF
[client]
user=${membersUser}
password=$MEMBERS_PASSWORD
socket=${dataFolder}/mysqld.sock
CONF
printf '%s\n' "$SETTINGS" | sed -n 's/^${fileLine}//p' >given.cnf
[ -s given.cnf ] || printf '%s\n' "$MY_CNF" >given.cnf
cat >my.cnf <<CONF
[mysqld]
${defaultLines.join('\n')}
!include ${dataFolder}/given.cnf
[mysqld]
$(if [ -n "$user" ]; then echo "user=$user"; fi)
datadir=${dataFolder}/db
socket=${dataFolder}/mysqld.sock
pid_file=${dataFolder}/mysqld.pid
port=${clientPort}
bind_address=0.0.0.0
admin_address=$POD_IP
admin_port=${adminPort}
mysqlx=OFF
secure_file_priv=NULL
server_id=$1
report_host=$2
log_bin=binlog
relay_log=relay
gtid_mode=ON
enforce_gtid_consistency=ON
# Whoever is out of the group takes no writes. The group lets its primary take them.
super_read_only=ON
plugin_load_add=group_replication.so;mysql_clone.so
loose_group_replication_group_name=$3
loose_group_replication_local_address=$2:${clientPort}
loose_group_replication_communication_stack=MYSQL
loose_group_replication_ip_allowlist=0.0.0.0/0,::/0
loose_group_replication_recovery_use_ssl=ON
loose_group_replication_start_on_boot=OFF
# One that is not heard is replaced as soon as the others are sure of it.
loose_group_replication_member_expel_timeout=0
loose_group_replication_exit_state_action=READ_ONLY
CONF
if [ -e ${tlsFolder}/tls.crt ]; then
  printf 'ssl_ca=%s\nssl_cert=%s\nssl_key=%s\n' ${tlsFolder}/ca.crt ${tlsFolder}/tls.crt ${tlsFolder}/tls.key >>my.cnf
fi
# INSTALL PLUGIN reads them again, when the server is no longer root.
owned my.cnf
owned given.cnf

if [ ! -e db ]; then
  rm -rf new
  cat >init.sql <<SQL
SET SQL_LOG_BIN = 0;
RENAME USER root@localhost TO root@'%';
CREATE USER ${membersUser}@'%';
GRANT ALL ON *.* TO ${membersUser}@'%' WITH GRANT OPTION;
SQL
  owned init.sql
  mysqld --defaults-file=${dataFolder}/my.cnf --datadir=${dataFolder}/new --super-read-only=OFF \
    --initialize-insecure --init-file=${dataFolder}/init.sql
  rm init.sql
  mv new db
fi
owned db
newest=$(grep -o '"version":"[0-9.]*' db/mysql_upgrade_history 2>/dev/null | tail -n 1 | cut -d '"' -f 4)
own=$(mysqld --version | grep -o 'Ver [0-9.]*' | cut -d ' ' -f 2)
if [ "$(printf '%s\n' "$own" "$newest" | sort -V | tail -n 1)" != "$own" ]; then
  echo "${neededVersion}$newest" >&2
  exit 1
fi

# Its data may be that of a deleted cluster of this name, which had other passwords. While clients change theirs, it takes both.
other=${'$'}{NEXT_PASSWORD-}${'$'}{PREVIOUS_PASSWORD-}
# Earlier releases dropped a line break at its end, and clients may rely on that.
[ -n "$other" ] || [ "$PASSWORD" = "$(printf %s "$PASSWORD")" ] || other=$(printf %s "$PASSWORD")
cat >passwords.sql <<SQL
SET SQL_LOG_BIN = 0;
ALTER USER IF EXISTS root@'%' IDENTIFIED BY '$(quoted "$PASSWORD")';
ALTER USER IF EXISTS root@'%' DISCARD OLD PASSWORD;
$([ -z "$other" ] || printf %s "ALTER USER IF EXISTS root@'%' IDENTIFIED BY '$(quoted "$other")' RETAIN CURRENT PASSWORD;")
${restoreAccount}
SQL
owned passwords.sql
exec mysqld --defaults-file=${dataFolder}/my.cnf --init-file=${dataFolder}/passwords.sql`;

/**
 * Fills a server that nobody else reaches with what mysqldump wrote. Its users are those of the dump, and so are the tables that MySQL
 * keeps for itself: these are brought to the present version. Some settings count for as long as the data exists. Where there is a log
 * that brings it to a moment, the server replays that as a replica does. What it has already, it passes over.
 */
export const restore = `set -eu
umask 077
cd ${dataFolder}
[ -e backup/${dumpName} ] || exit 0
rm -rf ${restoredFolder}
socket=$PWD/restore.sock
printf '%s\\n' "$MY_CNF" >given.cnf
server() {
  user=
  [ "$(id -u)" != 0 ] || user=--user=root
  mysqld --defaults-file="$PWD/given.cnf" $user --datadir="$PWD/${restoredFolder}" --secure-file-priv=NULL \\
    --skip-networking --mysqlx=OFF --socket="$socket" --pid-file="$PWD/restore.pid" --max-allowed-packet=1G \\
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
server --initialize-insecure
server --log-bin=binlog --gtid-mode=ON --enforce-gtid-consistency=ON --loose-log-bin-trust-function-creators=ON &
answers
client <backup/${dumpName}
client --execute 'FLUSH LOCAL PRIVILEGES; SHUTDOWN'
wait $!
if [ ! -e backup/log ]; then
  echo 'SHUTDOWN;' >end.sql
  server --upgrade=FORCE --init-file="$PWD/end.sql"
  exit 0
fi

number=0
for file in backup/log/*; do
  number=$((number + 1))
  name=relay.$(printf %06d $number)
  # Not every volume has links.
  ln "$file" "${restoredFolder}/$name" 2>/dev/null || cp "$file" "${restoredFolder}/$name"
  echo "./$name" >>${restoredFolder}/relay.index
done
export MYSQL_PWD="$MEMBERS_PASSWORD"
login=${membersUser}
cat >begin.sql <<SQL
SET SQL_LOG_BIN = 0;
${restoreAccount}
SQL
# Others copy all of its data anyhow, so what is replayed need not be in its own log as well.
server --upgrade=FORCE --skip-log-bin --gtid-mode=ON --enforce-gtid-consistency=ON --relay-log=relay \\
  --relay-log-recovery=OFF --skip-replica-start --innodb-flush-log-at-trx-commit=0 --init-file="$PWD/begin.sql" &
answers
rm begin.sql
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
# A member may have the id of the one that an event is from, and would think that a person has turned that off.
client --skip-column-names --raw <<'SQL' | client
SELECT CONCAT('ALTER DEFINER = ', QUOTE(LEFT(definer, CHAR_LENGTH(definer) - LOCATE('@', REVERSE(definer)))), '@',
  QUOTE(SUBSTRING_INDEX(definer, '@', -1)), ' EVENT \`', REPLACE(event_schema, '\`', '\`\`'), '\`.\`', REPLACE(event_name, '\`', '\`\`'),
  '\` DISABLE ON REPLICA;') FROM information_schema.events WHERE status NOT IN ('ENABLED', 'DISABLED');
SQL
client --execute SHUTDOWN
wait $!`;
