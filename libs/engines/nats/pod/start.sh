#!/bin/sh
# Arguments: the server's name, the cluster's name, and the host of each route.
#
# From 2.10 on, servers pool routes. In a cluster of mixed versions, members may then never hear their leader, so pooling is off
# (NATS, "Cluster Route Pooling"). 2.9 does not know that setting.
#
# The default max_file_store is 75 % of the space free at startup, so it shrinks below the streams' size after a restart
# (nats-server issue 5871).

name=$1
cluster=$2
shift 2
version=$(nats-server --version)
# An upgrade from 2.9, which does not know the setting, may still be under way.
case $version in *v2.[2-9].*) SYNC_INTERVAL= ;; esac

# Writes each byte in hex after the prefix $1, so that no password can end its string.
escaped() { printf %s "$2" | od -An -v -tx1 | tr -d ' \n' | sed "s/../$1&/g"; }
members=${MEMBERS_PASSWORD:-$QUORATE_PASSWORD}
own=$(escaped '\\x' "$members")

tls=
[ -z "${TLS_FOLDER-}" ] ||
  tls="tls { cert_file: \"$TLS_FOLDER/tls.crt\", key_file: \"$TLS_FOLDER/tls.key\", ca_file: \"$TLS_FOLDER/ca.crt\", timeout: 5 }"

# A server accepts one password on its routes. While that is rotated, it relies on the certificate that each route must present.
route_login=${REQUIRES_PASSWORD-}
[ -z "$tls" ] || [ -z "${NEXT_MEMBERS_PASSWORD-}${PREVIOUS_MEMBERS_PASSWORD-}" ] || route_login=

users() {
  echo "authorization { users: ["
  printf '{ user: %s, password: "%s" }\n' app "$(escaped '\\x' "$QUORATE_PASSWORD")" quorate "$own"
  case $version in
    # These versions admit anonymous clients beside the users (CVE-2023-47090). They become a user that cannot connect.
    *v2.[2-9].* | *v2.10.[01])
      printf '{ user: nobody, password: "%s", allowed_connection_types: [MQTT] }\n] }\nno_auth_user: nobody\n' "$own" ;;
    *) echo '] }' ;;
  esac
}

free=$(($(stat -f -c '%a * %S' /data)))
used=$(du -sk /data/jetstream 2>/dev/null | cut -f 1)
# shellcheck disable=SC2017 # rounding down a few bytes is harmless
store=$(((free + ${used:-0} * 1024) / 4 * 3))

# The lines of spec.config for one block. They come first, so that Quorate's own win.
settings_of() { printf '%s\n' "${SETTINGS-}" | sed -n "s/^$1\\.//p"; }

# A dead client is dropped at its third ping. Of two lines with one name the last counts, so spec.config overrides the interval.
# Routes always log in, so that they reach members that still require it.
rm -f /data/nats.conf
(umask 077 && cat >/data/nats.conf) <<CONF
ping_interval: "20s"
$(printf '%s\n' "${SETTINGS-}" | grep -vE '^(jetstream|cluster)\.')
accounts { \$SYS { users: [{ user: system, password: "$own" }] } }
$([ -z "${REQUIRES_PASSWORD-}" ] || users)
$tls
${ALLOWS_PLAINTEXT:+allow_non_tls: true}
jetstream {
  $(settings_of jetstream)
  max_file_store: $store${SYNC_INTERVAL:+, sync_interval: $SYNC_INTERVAL}
}
CONF
[ -n "${IS_SINGLE-}" ] || cat >>/data/nats.conf <<CONF
cluster {
  $(settings_of cluster)
  name: "$cluster"
  listen: "0.0.0.0:6222"
  routes: [$(for host; do printf '"nats://quorate:%s@%s:6222" ' "$(escaped % "$members")" "$host"; done | sed 's/ "/, "/g')]
  $([ -z "$route_login" ] || printf 'authorization { user: quorate, password: "%s", timeout: 5 }' "$own")
  $tls
  $(case $version in (*v2.9.*) ;; (*) echo 'pool_size: -1' ;; esac)
}
CONF
. libs/members/scripts/probe-disk.sh
. libs/engines/nats/pod/memory.sh
exec nats-server --config /data/nats.conf --name "$name" --addr 0.0.0.0 --port 4222 --http_port 8222 --jetstream --store_dir /data
