# shellcheck shell=sh disable=SC2034
# For start.sh: with INERT, the server is a copy and must not act for its source. No catalog changes, so a restart turns it all on.

# libpq refuses this value before it opens a socket. That stops dblink and postgres_fdw, and a DROP SUBSCRIPTION that would drop the
# source's slot. Quorate's own connections override it: see ownConnection in files.ts.
no_connections='PGSSLMAXPROTOCOLVERSION=this copy connects to no other server: see its condition Inert'
own_connection=ssl_max_protocol_version=TLSv1.3

# After spec.config, so they win. On the command line they would differ from the file, and a restart would be pending for ever.
if [ -n "${INERT:-}" ]; then
  printf '%s\n' 'cron.launch_active_jobs = off' 'timescaledb.max_background_workers = 0' 'pg_net.batch_size = 0'
  # The target of a major upgrade subscribes to its own cluster.
  [ "$1" = successor ] || printf '%s\n' 'quorate.inert = on' 'max_logical_replication_workers = 0'
fi >>postgresql.conf

# For foreign data wrappers that do not use libpq. Releases before August 2024 lack the setting.
inert_flags() {
  setting=restrict_nonsystem_relation_kind
  if [ -n "${INERT:-}" ] && postgres -D db -c config_file=/data/postgresql.conf -C $setting >/dev/null 2>&1; then
    echo -c $setting=foreign-table
  fi
}
