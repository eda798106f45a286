#!/bin/sh
# The client of `quorate shell`.

. libs/members/scripts/shell-login.sh
HOME=$DB_DIR SSL_CERTFILE=$DB_CA cqlsh ${DB_CA:+--ssl} -u "$DB_USER" -p "$DB_PASSWORD" "$DB_HOST" "$@"
