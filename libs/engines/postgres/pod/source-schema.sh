#!/bin/sh
# Run by COPY TO PROGRAM on the primary during a logical copy. Dumps the schema of the database $FROM, and loads it into $INTO if
# that is set. The file $RESULT then has "ok" and the schema's digest, or the error.

set -u
umask 077
trap 'rm -f "$RESULT.sql" "$RESULT.log"' EXIT
mkdir -p "$(dirname "$RESULT")"

load() {
  PGOPTIONS='-c default_transaction_read_only=off -c synchronous_commit=local -c session_replication_role=replica -c client_min_messages=error' \
    psql --dbname="$INTO" --no-psqlrc --quiet --set=ON_ERROR_STOP=1 --file="$RESULT.sql" >/dev/null
}

# $EXCLUDED matches the lines of excluded extensions, and those of Quorate's own publication.
# shellcheck disable=SC2086 # $OPTIONS has several words
if pg_dump --dbname="$FROM" --no-password --lock-wait-timeout=30s $OPTIONS --file="$RESULT.sql" 2>"$RESULT.log" &&
  LC_ALL=C sed -i -E "/$EXCLUDED/d" "$RESULT.sql" &&
  { [ -z "$INTO" ] || load 2>"$RESULT.log"; }; then
  # Comments name versions, and each dump has another \restrict key.
  echo "ok $(LC_ALL=C sed -E -e '/^(--.*)?$/d' -e '/^\\(un)?restrict /d' "$RESULT.sql" | sha256sum | cut -c 1-16)"
else
  head -n 3 "$RESULT.log" | sed "s|^psql:$RESULT.sql:[0-9]*: ||"
fi >"$RESULT"
