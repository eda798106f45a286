# shellcheck shell=sh
# For start.sh. A member that cannot reach the majority commits nothing, but would go on answering reads with old data while the others
# elect a primary. So it ends its clients' sessions. With exactly half of the group, as with one of two members, no other side can
# elect one. group_replication_unreachable_majority_timeout is not used: a member that leaves the group cannot restore its quorum.

client_kills="SELECT CONCAT('KILL ', id, ';') FROM information_schema.processlist
  WHERE user NOT IN ('quorate', 'metrics_exporter', 'system user', 'event_scheduler', 'mysql.session', 'unauthenticated user') AND host LIKE '%:%'
  AND command NOT IN ('Binlog Dump', 'Binlog Dump GTID', 'Clone', 'Daemon', 'Killed')"
is_cut_off="SELECT 2 * SUM(member_state = 'UNREACHABLE') > COUNT(*) FROM performance_schema.replication_group_members"
as_quorate() { timeout 4 mysql --defaults-file=/data/client.cnf --skip-column-names --force "$@"; }

(
  set +e
  rounds=0
  while sleep 2 && kill -0 ${$}; do
    if [ "$(as_quorate --execute "$is_cut_off")" = 1 ]; then rounds=$((rounds + 1)); else rounds=0; fi
    # A member that was frozen takes the others for unreachable for a moment.
    [ $rounds -lt 2 ] || as_quorate --execute "$client_kills" | as_quorate
  done
) >/dev/null 2>&1 &
