#!/bin/sh
# Masks the scratch cluster of a StagingCopy. Its backup is a dump, which has no deleted rows.
# $ALL_ROUTINES and $INVOKER_ROUTINES are the queries of user-code.ts.

. libs/members/scripts/mask.sh
export MYSQL_PWD="$DB_PASSWORD"
client() { mysql --no-defaults --host="$DB_HOST" --port="$DB_PORT" --user=quorate --default-character-set=utf8mb4 "$@"; }

# A new pod may not be admitted by the NetworkPolicy yet.
for _ in 1 2 3 4 5 6 7 8 9 10; do client --connect-timeout=3 --execute='DO 1' 2>/dev/null && break; sleep 1; done

# The list is in a table, because this pod may be deleted and run again. A backslash in a name must not be read as an escape.
routines=quorate_mask.routines
set_security() {
  statements=$(client --batch --raw --skip-column-names --execute="SELECT CONCAT(statement, ' $1;') FROM $routines") || exit 1
  printf '%s\n' "SET sql_mode = NO_BACKSLASH_ESCAPES;" "$statements" | quietly client --binary-mode || exit 1
}
quietly client --execute="CREATE DATABASE IF NOT EXISTS quorate_mask;
  CREATE TABLE IF NOT EXISTS $routines (statement VARCHAR(400) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin PRIMARY KEY);
  INSERT IGNORE INTO $routines $INVOKER_ROUTINES"
set_security DEFINER
# Before the mask, which may set passwords for staging. QUOTE() escapes with backslashes.
changes=$(client --batch --raw --skip-column-names --execute="$PASSWORD_CHANGES") || exit 1
printf '%s\n' "SET sql_mode = '';" "$changes" | quietly client --binary-mode || exit 1
mask_script | quietly client || exit 1
# The mask may have dropped some.
quietly client --execute="DELETE FROM $routines WHERE statement NOT IN ($ALL_ROUTINES)"
set_security INVOKER
quietly client --execute='DROP DATABASE quorate_mask'
