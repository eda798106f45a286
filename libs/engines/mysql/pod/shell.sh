#!/bin/sh
# The client of `quorate shell`.

. libs/members/scripts/shell-login.sh
MYSQL_PWD=$DB_PASSWORD MYSQL_HISTFILE=/dev/null mysql --no-defaults --host="$DB_HOST" --port="$DB_PORT" --user="$DB_USER" \
  ${DB_CA:+--ssl-mode=VERIFY_IDENTITY --ssl-ca="$DB_CA"} "$@"
