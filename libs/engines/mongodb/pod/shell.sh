#!/bin/sh
# The client of `quorate shell`.

. libs/members/scripts/shell-login.sh
uri=$DB_URI
[ -z "$DB_MEMBER" ] || uri="${uri%%@*}@$DB_HOST:$DB_PORT/$DB_NAME?directConnection=true${DB_CA:+&tls=true}"
HOME=$DB_DIR mongosh "$uri${DB_CA:+&tlsCAFile=$DB_CA}" "$@"
