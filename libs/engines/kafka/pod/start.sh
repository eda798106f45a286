#!/bin/sh
# Arguments: the node id, the host, the cluster id, the controllers to bootstrap from, and the initial controllers if this is one.
# start.ts defines registration_timeout_ms and listener_settings before this text.
# Only an empty volume is formatted, in a temporary directory that is then renamed, so formatting never happens twice.

set -eu
umask 077
cd /data
number=$1 host=$2 cluster=$3 peers=$4 founders=$5
name=${host%%.*}
data_dir=log
. libs/members/scripts/refuse-empty.sh

[ ! -e /etc/kafka-tls/tls.key ] || cat /etc/kafka-tls/tls.key /etc/kafka-tls/tls.crt >/data/tls.pem
. libs/members/scripts/read-zone.sh
listener_lines=$(listener_settings "$@")
# shellcheck disable=SC2154 # registration_timeout_ms is set by start.ts
cat >server.properties <<CFG
initial.broker.registration.timeout.ms=$registration_timeout_ms
$SETTINGS
node.id=$number
controller.quorum.bootstrap.servers=$peers
log.dirs=/data/log
$listener_lines
${zone:+broker.rack=$zone}
CFG
# For client.sh.
{ echo security.protocol=SSL; sed -n -E '/^ssl\.(key|trust)store\./p' server.properties; } >client.properties

. libs/engines/kafka/pod/log4j.sh

run() {
  exec java -cp '/opt/kafka/libs/*:launcher' -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=5 \
    -Dlog4j.configuration=file:log4j.properties -Dlog4j2.configurationFile=log4j2.properties "$@"
}

if [ ! -e log ]; then
  rm -rf log.new
  { cat server.properties; echo log.dirs=/data/log.new; } >format.properties
  if [ -n "$founders" ]; then set -- "--initial-controllers=$founders"; else set -- --no-initial-controllers; fi
  (run kafka.tools.StorageTool format --config=format.properties "--cluster-id=$cluster" "$@")
  sync -f .
  mv log.new log
fi
. libs/engines/kafka/pod/jvm.sh
. libs/engines/kafka/pod/launcher.sh
run $options Launcher server.properties
