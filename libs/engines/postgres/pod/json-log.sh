# shellcheck shell=sh
# For start.sh. PostgreSQL writes JSON only through its logging collector, and only to files. Here those are one pipe to the
# container's log. pg_upgrade and single-user mode keep their text, so these are flags of the server alone.

if [ "${QUORATE_LOG_FORMAT-}" = json ]; then
  rm -rf json-log
  mkdir json-log
  mkfifo json-log/postgres.json
  # It gets what libraries and child processes write to stderr.
  ln -s postgres.json json-log/postgres.log
  # Opened for writing too, so that it outlasts a restart of the server.
  (
    trap '' TERM INT
    exec cat <>json-log/postgres.json >&2
  ) &
  # The last lines say why the container has ended.
  trap 'sleep 0.2' EXIT
fi

log_flags() {
  # Until its cutover, a cluster that is upgraded has members of the old version.
  [ "${QUORATE_LOG_FORMAT-}" = json ] && [ "$(cat db/PG_VERSION)" -ge 15 ] || return 0
  printf -- '-c %s ' logging_collector=on log_destination=jsonlog log_directory=/data/json-log log_filename=postgres.log \
    log_rotation_age=0 log_rotation_size=0
}
