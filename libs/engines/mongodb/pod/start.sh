#!/bin/sh
# Arguments: the member's host, the address to listen on with IPv4, then flags for mongod. Only root can chown the volume to the image's user.

set -eu
umask 077
. libs/engines/mongodb/pod/fit-node.sh
host=$1
name=${host%%.*}
any_address=$2
shift 2
cd /var/lib/mongodb
data_dir=db
. libs/members/scripts/refuse-empty.sh
mkdir -p db
# fsGroup may have made the key file group-readable.
rm -f key
# During a rotation it has two keys, as a YAML list. Members accept both.
second=${NEXT_MEMBERS_PASSWORD-}${PREVIOUS_MEMBERS_PASSWORD-}
if [ -z "$second" ]; then printf %s "$KEY"; else printf -- '- "%s"\n' "$KEY" "$second"; fi >key
printf %s "$SETTINGS" >mongod.conf
# 4.4 rejects this setting. Ask the binary: during an upgrade, all members get the same settings.
case $(mongod --version) in 'db version v4.'*) sed -i 's/"shutdownTimeoutMillisForSignaledShutdown":[^,]*,//' mongod.conf ;; esac
for part in crt key; do
  [ ! -e /etc/mongodb-tls/tls.$part ] || { cat /etc/mongodb-tls/tls.$part; echo; }
done >tls.pem
as=
if [ "$(id -u)" = 0 ] && command -v gosu >/dev/null; then
  chown mongodb . key mongod.conf tls.pem
  [ "$(stat -c %U db)" = mongodb ] || chown -R mongodb db
  as='gosu mongodb'
fi
# A mongod that cannot resolve its own host at startup stays out of the replica set until another member contacts it.
. libs/members/scripts/wait-for-dns.sh
case ${POD_IP-} in *:*) set -- "$@" --ipv6 --bind_ip_all ;; *) set -- "$@" --bind_ip "$any_address" ;; esac
exec $as mongod --config mongod.conf --dbpath db --keyFile key "$@"
