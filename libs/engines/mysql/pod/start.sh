#!/bin/sh
# Arguments: the server id, the host and the group name. A member without data initializes an empty database. It starts outside
# the group: Quorate makes it join.

set -eu
umask 077
cd /data
user=
if [ "$(id -u)" = 0 ]; then
  user=root
  if id mysql >/dev/null 2>&1 && chown mysql . 2>/dev/null; then user=mysql; fi
fi
owned() { [ "$user" != mysql ] || [ "$(stat -c %U "$1")" = mysql ] || chown -R mysql "$1"; }
quoted() { printf %s "$1" | sed -z -e 's/\\/\\\\/g' -e "s/'/''/g" -e 's/\n/\\n/g'; }

cat >/data/client.cnf <<CONF
[client]
user=quorate
password=$MEMBERS_PASSWORD
socket=/data/mysqld.sock
CONF
printf '%s\n' "$SETTINGS" | sed -n 's/^#| //p' >given.cnf
[ -s given.cnf ] || printf '%s\n' "$MY_CNF" >given.cnf
. libs/engines/mysql/pod/memory.sh
case $POD_IP in *:*) any_address=:: ;; *) any_address=0.0.0.0 ;; esac
cat >my.cnf <<CONF
[mysqld]
$(memory_options "$(cat given.cnf)")
${INNODB_ONLY:+disabled_storage_engines=MyISAM,ARCHIVE,BLACKHOLE}
${CONVERTS_TO_INNODB:+sql_mode=ONLY_FULL_GROUP_BY,STRICT_TRANS_TABLES,NO_ZERO_IN_DATE,NO_ZERO_DATE,ERROR_FOR_DIVISION_BY_ZERO}
[mysqld]
loose_binlog_expire_logs_seconds=259200
loose_log_bin_trust_function_creators=ON
loose_max_connect_errors=4294967295
loose_sql_generate_invisible_primary_key=ON
!include /data/given.cnf
[mysqld]
$(if [ -n "$user" ]; then echo "user=$user"; fi)
datadir=/data/db
socket=/data/mysqld.sock
pid_file=/data/mysqld.pid
port=3306
bind_address=$any_address
admin_address=$POD_IP
admin_port=33062
mysqlx=OFF
secure_file_priv=NULL
server_id=$1
report_host=$2
log_bin=binlog
relay_log=relay
gtid_mode=ON
enforce_gtid_consistency=ON
# A server outside the group is read-only. Group Replication makes its primary writable.
super_read_only=ON
# A replication channel that starts by itself would write outside the group.
skip_replica_start=ON
plugin_load_add=group_replication.so;mysql_clone.so
loose_group_replication_group_name=$3
loose_group_replication_local_address=$2:3306
loose_group_replication_communication_stack=MYSQL
loose_group_replication_ip_allowlist=0.0.0.0/0,::/0
loose_group_replication_recovery_use_ssl=ON
loose_group_replication_start_on_boot=OFF
# Expel an unreachable member as soon as it is suspected.
loose_group_replication_member_expel_timeout=0
loose_group_replication_exit_state_action=READ_ONLY
CONF
if [ -e /tls/tls.crt ]; then
  printf 'ssl_ca=%s\nssl_cert=%s\nssl_key=%s\n' /tls/ca.crt /tls/tls.crt /tls/tls.key >>my.cnf
fi
printf '%s\n' "${TLS_OPTIONS-}" >>my.cnf
# The CA certificates for spec.source: those of its Secret, or else the image's.
rm -f source-ca.crt
printf '%s\n' "${SOURCE_CA-}" >source-ca.crt
[ -n "${SOURCE_CA-}" ] || cat /etc/pki/tls/certs/ca-bundle.crt /etc/ssl/certs/ca-certificates.crt >source-ca.crt 2>/dev/null || :
owned source-ca.crt
# INSTALL PLUGIN reads them again, when the server is no longer root.
owned my.cnf
owned given.cnf

. libs/members/scripts/log-volume.sh
if [ ! -e db ]; then
  [ ! -e log-volume ] || unpair_volumes
  rm -rf new
  cat >init.sql <<SQL
SET SQL_LOG_BIN = 0, sql_mode = '';
RENAME USER root@localhost TO root@'%';
CREATE USER quorate@'%';
GRANT ALL ON *.* TO quorate@'%' WITH GRANT OPTION;
SQL
  owned init.sql
  mysqld --defaults-file=/data/my.cnf --datadir=/data/new --super-read-only=OFF \
    --initialize-insecure --init-file=/data/init.sql
  rm init.sql
  sync -f .
  mv new db
fi
owned db
. libs/engines/mysql/pod/binlog.sh
newest=$(grep -o '"version":"[0-9.]*' db/mysql_upgrade_history 2>/dev/null | tail -n 1 | cut -d '"' -f 4)
own=$(mysqld --version | grep -o 'Ver [0-9.]*' | cut -d ' ' -f 2)
if [ "$(printf '%s\n' "$own" "$newest" | sort -V | tail -n 1)" != "$own" ]; then
  echo "needs-version=$newest" >&2
  exit 1
fi

# The data may come from a deleted cluster of this name, with other passwords. During a rotation both passwords are valid.
other=${NEXT_PASSWORD-}${PREVIOUS_PASSWORD-}
# Earlier releases dropped a trailing newline from the password, and clients may rely on that.
[ -n "$other" ] || [ "$PASSWORD" = "$(printf %s "$PASSWORD")" ] || other=$(printf %s "$PASSWORD")
. libs/engines/mysql/pod/account.sh
cat >passwords.sql <<SQL
SET SQL_LOG_BIN = 0, sql_mode = '';
ALTER USER IF EXISTS root@'%' IDENTIFIED BY '$(quoted "$PASSWORD")';
ALTER USER IF EXISTS root@'%' DISCARD OLD PASSWORD;
$([ -z "$other" ] || printf %s "ALTER USER IF EXISTS root@'%' IDENTIFIED BY '$(quoted "$other")' RETAIN CURRENT PASSWORD;")
ALTER USER IF EXISTS quorate@'%' DISCARD OLD PASSWORD;
$account_sql
SQL
owned passwords.sql
. libs/engines/mysql/pod/time-zones.sh
. libs/engines/mysql/pod/isolation.sh
# A copy must not act for its source. Unlike OFF, DISABLED cannot be changed while the server runs.
exec mysqld --defaults-file=/data/my.cnf --init-file=/data/passwords.sql ${INERT:+--event-scheduler=DISABLED --loose-federated=OFF}
