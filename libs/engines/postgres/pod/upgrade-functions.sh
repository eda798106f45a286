# shellcheck shell=sh
# For a major upgrade: functions that read the schema of the server at $primary, and connect to its databases.

dump() { pg_dumpall --dbname="$primary" --schema-only --file="$1"; }
# Filters out what differs between any two dumps, and what the upgrade adds.
definitions() { sed -E -e '/^(--)?$/d' -e '/^\\(un)?restrict /d' -e '/quorate_upgrade/d' "$1"; }
at_database() { printf "%s dbname='%s'" "$primary" "$(printf %s "$1" | sed "s/['\\\\]/\\\\&/g")"; }
ask() { psql --no-psqlrc --quiet --tuples-only --no-align --set=ON_ERROR_STOP=1 "$@"; }
