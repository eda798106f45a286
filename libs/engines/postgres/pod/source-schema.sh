#!/bin/sh
# Run by COPY TO PROGRAM on the primary during a logical copy. Dumps the schema of the database $FROM. If $LOAD is "schema", it is
# loaded into $INTO, and with "data" the rows are too. The file $RESULT then has "ok" and the schema's digest, or the error.
# $GUARD and $UNGUARD are the SQL of user-code/guard.ts.

set -u
umask 077
trap 'rm -f "$RESULT.sql" "$RESULT.log" "$RESULT.dumped"' EXIT
mkdir -p "$(dirname "$RESULT")"

dump() {
  # shellcheck disable=SC2086 # $OPTIONS has several words
  pg_dump --dbname="$FROM" --no-password --lock-wait-timeout=30s $OPTIONS "$@" 2>>"$RESULT.log"
}

run() {
  PGOPTIONS='-c default_transaction_read_only=off -c synchronous_commit=local -c session_replication_role=replica -c client_min_messages=error -c lc_messages=C' \
    psql --dbname="$INTO" --no-psqlrc --quiet --set=ON_ERROR_STOP=1 "$@" >/dev/null 2>>"$RESULT.log"
}

load_guarded() {
  case $LOAD in
  schema) run --file="$RESULT.sql" ;;
  data)
    # A row may look like an excluded line, and a full error message would quote it. The first queries need statistics.
    { dump && touch "$RESULT.dumped"; } | LC_ALL=C sed -E "1,/^COPY /{/$EXCLUDED/d}" | run --set=VERBOSITY=terse &&
      [ -e "$RESULT.dumped" ] && run --command=ANALYZE
    ;;
  esac
}

load() {
  [ -n "$LOAD" ] || return 0
  printf %s "$GUARD" | run && load_guarded
  loaded=$?
  printf %s "$UNGUARD" | run && return $loaded
}

# $EXCLUDED matches the lines of excluded extensions, and those of Quorate's own publication.
if dump ${SCHEMA_ONLY:+"$SCHEMA_ONLY"} --file="$RESULT.sql" && LC_ALL=C sed -i -E "/$EXCLUDED/d" "$RESULT.sql" && load; then
  # Comments name versions, and each dump has another \restrict key.
  echo "ok $(LC_ALL=C sed -E -e '/^(--.*)?$/d' -e '/^\\(un)?restrict /d' "$RESULT.sql" | sha256sum | cut -c 1-16)"
else
  head -n 3 "$RESULT.log" | sed "s|^psql:$RESULT.sql:[0-9]*: ||"
fi >"$RESULT"
