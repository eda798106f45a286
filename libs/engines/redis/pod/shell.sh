#!/bin/sh
# The client of `quorate shell`.

. libs/members/scripts/shell-login.sh
# The container's own variable has the password of its start.
unset REDISCLI_AUTH
[ -z "$DB_PASSWORD" ] || export REDISCLI_AUTH="$DB_PASSWORD"
REDISCLI_HISTFILE=/dev/null redis-cli -c -h "$DB_HOST" -p "$DB_PORT" ${DB_CA:+--tls --cacert "$DB_CA"} "$@"
