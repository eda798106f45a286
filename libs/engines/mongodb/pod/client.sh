#!/bin/sh
# Wraps mongosh in a member with TLS. A command that has a connection string or TLS options runs as it is.

has_choice() {
  for word; do
    case $word in mongodb://* | mongodb+srv://* | --tls* | --ssl* | --nodb) return 0 ;; esac
  done
  return 1
}
has_choice "$@" || set -- --tls --tlsCAFile /etc/mongodb-tls/ca.crt "$@"
. libs/members/scripts/run-wrapped.sh
