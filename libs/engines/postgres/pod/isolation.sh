# shellcheck shell=sh disable=SC2154
# For start.sh. A primary that is cut off cannot know whether it was replaced, and would go on answering reads with old data. So it
# refuses clients once neither of these has shown for 11 s that it is still the primary:
#
# - Enough synchronous standbys reply. A failover first detaches so many that too few are left.
# - Quorate ends the session below. It does so on the recorded primary, when that session has named itself quorate-unconfirmed.
#
# A primary without standbys cannot be failed over, and needs neither. Seconds are counted, so a frozen server is not taken for cut off.

# Once a second, prints for how many seconds too few standbys have replied. One idle session costs less than a process each time.
count_silence() {
  PGAPPNAME=quorate-watch PGOPTIONS='-c search_path=pg_catalog -c log_statement=none -c log_min_duration_statement=-1 -c quorate.replies= -c quorate.silent=0' \
    psql --no-psqlrc --quiet --tuples-only --no-align --variable=ON_ERROR_STOP=1 2>/dev/null <<'SQL'
WITH standby AS MATERIALIZED (SELECT concat('<', pid, reply_time, '>') AS reply FROM pg_stat_replication WHERE sync_priority > 0),
seen AS MATERIALIZED (SELECT concat((SELECT string_agg(reply, '') FROM standby)) AS replies, CASE
  WHEN pg_is_in_recovery() OR names !~ '^ANY [0-9]+ ' OR names ~ '"(nobody|a replica)"' THEN 0
  WHEN substring(names, '[0-9]+')::int <= (SELECT count(*) FROM standby WHERE strpos(current_setting('quorate.replies'), reply) = 0
    OR current_setting('wal_receiver_status_interval') <> '1s') THEN 0
  ELSE current_setting('quorate.silent')::int + 1 END AS silent FROM current_setting('synchronous_standby_names') AS names)
SELECT set_config('quorate.silent', silent::text, false), set_config('quorate.replies', replies, false) IS NULL,
  set_config('application_name', CASE WHEN silent < 3 THEN 'quorate-watch' ELSE 'quorate-unconfirmed' END, false) FROM seen
\watch 1
SQL
}

# After the rules for Quorate and for replication, so that both can return. It is repeated, because Quorate may rewrite the file.
refuse_clients() {
  if ! grep -q '# cut off' /data/pg_hba.conf; then
    echo 'this primary reaches neither its standbys nor Quorate, and may have been replaced: refusing clients' >&2
    sed -i '/^host[a-z]* replication postgres,quorate-admin /a\
host postgres metrics_exporter 127.0.0.1/32 scram-sha-256 # cut off\
host all all all reject # cut off' /data/pg_hba.conf
  fi
  query --command "SELECT pg_reload_conf(); SELECT pg_terminate_backend(pid) FROM pg_stat_activity
    WHERE backend_type = 'client backend' AND client_addr IS NOT NULL AND usename NOT IN ('quorate-admin', 'metrics_exporter')" >/dev/null
}

admit_clients() {
  grep -q '# cut off' /data/pg_hba.conf || return 0
  echo 'this server admits clients again' >&2
  sed -i '/# cut off/d' /data/pg_hba.conf && query --command 'SELECT pg_reload_conf()' >/dev/null
}

(
  set +e
  while sleep 1 && kill -0 ${$}; do
    # The target of a major upgrade has no clients, and its databases are replaced.
    if [ ! -e db/postmaster.pid ] || [ -e /data/source ]; then continue; fi
    may_refuse=yes
    count_silence | while IFS='|' read -r seconds _; do
      case $seconds in
        '') ;;
        [0-9] | 10) [ -z "$may_refuse" ] || { admit_clients && may_refuse=; } ;;
        *) may_refuse=yes && refuse_clients ;;
      esac
    done
  done
) &
