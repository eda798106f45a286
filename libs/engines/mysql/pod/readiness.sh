#!/bin/sh
# Ready means ONLINE and in contact with a majority of the group. A server that is out of connections, or refuses Quorate's login,
# still serves its clients. The account is reset as root, which works only on the primary, and replicates. For an unknown account
# MySQL picks a plugin at random, which may not be loaded (1524).

case $(timeout 4 mysql --defaults-file=/data/client.cnf --skip-column-names --execute "SELECT SUM(IF(member_state = 'UNREACHABLE', -1, 1)) > 0 AND
  SUM(member_id = @@server_uuid AND member_state = 'ONLINE') FROM performance_schema.replication_group_members" 2>&1) in
  1 | *'ERROR 1040 '*) exit 0 ;;
  *'ERROR 1045 '* | *'ERROR 1142 '* | *'ERROR 1524 '* | *'ERROR 1862 '* | *'ERROR 3118 '*) ;;
  *) exit 1 ;;
esac
. libs/engines/mysql/pod/account.sh
MYSQL_PWD=$PASSWORD timeout 4 mysql --no-defaults --user=root --socket=/data/mysqld.sock >/dev/null 2>&1 <<SQL
$account_sql
SQL
exit 0
