#!/bin/sh
# Masks the scratch cluster of a StagingCopy. Its backup is a dump, which has no deleted rows.

. libs/members/scripts/mask.sh
export MYSQL_PWD="$DB_PASSWORD"
client() { mysql --no-defaults --host="$DB_HOST" --port="$DB_PORT" --user=quorate --default-character-set=utf8mb4 "$@"; }

# A new pod may not be admitted by the NetworkPolicy yet.
for _ in 1 2 3 4 5 6 7 8 9 10; do client --connect-timeout=3 --execute='DO 1' 2>/dev/null && break; sleep 1; done
mask_script | quietly client
