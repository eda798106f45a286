#!/bin/sh
# Wraps redis-cli in a member that has no plaintext port. A command that chooses another port, a socket or TLS runs as it is.

has_choice() {
  before=
  for word; do
    case $word in -u | -s | --tls) return 0 ;; esac
    [ "$before" != -p ] || [ "$word" = 6380 ] || return 0
    before=$word
  done
  return 1
}
has_choice "$@" || set -- -p 6380 --tls --cacert /etc/redis-tls/ca.crt "$@"
. libs/members/scripts/run-wrapped.sh
