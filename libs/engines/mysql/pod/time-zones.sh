# shellcheck shell=sh
# Loads the image's named time zones, as the official entrypoint does. One primary does that through the group, so that all
# members have the same. A cluster that follows a source is read-only, and gets those of the source.

own_client() { mysql --defaults-file=/data/client.cnf --skip-column-names mysql; }
zones_state() {
  own_client <<'SQL'
SELECT CASE WHEN EXISTS (SELECT * FROM time_zone) THEN 'loaded' WHEN @@read_only THEN 'later'
  WHEN (SELECT MIN(member_id) FROM performance_schema.replication_group_members WHERE member_role = 'PRIMARY') = @@server_uuid THEN 'due' END
SQL
}
load_time_zones() {
  turns=0 attempts=0
  # The braces keep Kubernetes from expanding the process ID.
  while sleep $((turns < 60 ? 1 : 30)) && kill -0 ${$} && [ "$attempts" -lt 3 ]; do
    turns=$((turns + 1))
    case $(zones_state 2>/dev/null) in
      loaded) return ;;
      due)
        attempts=$((attempts + 1))
        mysql_tzinfo_to_sql /usr/share/zoneinfo 2>/dev/null | own_client || :
        ;;
    esac
  done
}
if [ -z "${INERT-}" ] && [ -e /usr/share/zoneinfo/UTC ] && command -v mysql_tzinfo_to_sql >/dev/null; then load_time_zones & fi
