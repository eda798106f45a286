#!/bin/sh
# The arguments go to nats-server.
#
# From 2.10 on, servers pool routes. In a cluster of mixed versions, members may then never hear their leader, so pooling is off
# (NATS, "Cluster Route Pooling"). 2.9 does not know that setting.
#
# The default max_file_store is 75 % of the space free at startup, so it shrinks below the streams' size after a restart
# (nats-server issue 5871).

# shellcheck disable=SC2016 # $SYS is the name of the system account
echo 'accounts { $SYS { users: [{ user: system, password: system }] } }' >/data/nats.conf
case $(nats-server --version) in *v2.9.*) ;; *) echo 'cluster { pool_size: -1 }' >>/data/nats.conf ;; esac
free=$(($(stat -f -c '%a * %S' /data)))
used=$(du -sk /data/jetstream 2>/dev/null | cut -f 1)
# shellcheck disable=SC2017 # rounding down a few bytes is harmless
echo "jetstream { max_file_store: $(((free + ${used:-0} * 1024) / 4 * 3)) }" >>/data/nats.conf
. libs/engines/nats/pod/memory.sh
exec nats-server --config /data/nats.conf "$@"
