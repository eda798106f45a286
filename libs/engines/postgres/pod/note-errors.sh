# shellcheck shell=sh
# For start.sh. PostgreSQL tells only its log why a logical replication worker fails. While Quorate copies into this server, the last
# such error also goes into the file replication-error.

is_copied_into() { [ -e source ] || grep -qF '# read-only migration from spec.source' settings.conf; }

note_errors() {
  trap '' TERM INT
  error=
  while IFS= read -r line; do
    printf '%s\n' "$line"
    case $line in
      '{'*'"error_severity":"ERROR"'*) error=$(printf %s "$line" | sed -E 's/.*"message":"(([^"\\]|\\.)*)".*/\1/; s/\\(["\\])/\1/g') ;;
      *'ERROR:  '*) error=${line#*ERROR:  } ;;
      *'FATAL:  terminating logical'* | *'"message":"terminating logical'*) error= ;;
      *'"logical replication '*'worker"'*'exit code 1' | *'"logical replication '*'worker\"'*'exit code 1"'*) [ -z "$error" ] || printf '%s\n' "$error" >replication-error || : ;;
      *SIGHUP*) is_copied_into || exec cat ;;
    esac
  done
}

if [ "$1" = successor ] || is_copied_into; then
  rm -f log-pipe
  mkfifo log-pipe
  note_errors <log-pipe >&2 &
  exec 2>log-pipe
  # The last lines say why the container has ended.
  trap 'sleep 0.2' EXIT
fi
