#!/bin/bash
# Arguments: the seed hosts; "begins" if this node bootstraps the cluster; the address of the dead node that it replaces; the
# cluster name; the rack; and the source of agent.py.
#
# A node that lists itself as a seed streams no data. So only the first node does that, and nodes that have joined: after a full
# outage one of them must start first. It lists its IP, since its name may not resolve yet.
#
# Cassandra refuses to run as root, and volumes may belong to root.

set -eu
cd /data
if [ "$(id -u)" = 0 ] && command -v gosu >/dev/null; then
  [ "$(stat -c %U .)" = cassandra ] || chown -R cassandra .
  [ -z "${QUORATE_LOG_VOLUME:-}" ] || [ "$(stat -c %U /log)" = cassandra ] || chown -R cassandra /log
  exec gosu cassandra bash -c "$BASH_EXECUTION_STRING" cassandra "$@"
fi

others=$1
export CASSANDRA_HOME=/opt/cassandra CASSANDRA_CONF=/data/conf PATH="/opt/cassandra/bin:$PATH"

if [ -n "$2" ] || [ -e joined ]; then others="$POD_IP $others"; fi
if [ -z "$others" ]; then
  echo "the volume of this member is empty, but the member has bootstrapped before. Delete its PVC and its pod to replace it" >&2
  exit 1
fi
seeds=$1
# shellcheck disable=SC2086 # a list of hosts
seed_addresses() { [ -z "$seeds" ] || getent hosts $seeds || true; }
# A node that has joined needs only one seed: others may have left the cluster since its pod was created, and never resolve again.
knows_seeds() {
  # shellcheck disable=SC2086 # a list of hosts
  if [ -e joined ]; then [ -n "$(seed_addresses)" ]; else getent hosts $seeds >/dev/null; fi
}
# Cassandra never resolves a seed again if it fails at first, and would start alone. All seeds may be down, so the wait is limited.
trap 'exit 143' TERM
while [ -n "$seeds" ] && [ "$SECONDS" -lt 60 ] && ! knows_seeds; do
  echo "waiting until DNS knows $seeds" >&2
  sleep 2
done
loaded_seeds=$(seed_addresses) seen_seeds=
[ -z "$3" ] || [ -e joined ] || { echo "$3" >replaces && sync replaces .; }
while [ "$3" = "$POD_IP" ] && [ ! -e joined ] && [ "$SECONDS" -lt 120 ]; do
  echo "waiting for Quorate to recreate this pod, which has the address of the node that it replaces" >&2
  sleep 5
done

# Cassandra rewrites the Statistics.db of a streamed SSTable without a sync, and does not start if a power loss has emptied it.
# A node that has not joined streams that data again. A running node syncs these files, see obey().
missed='repair -full system_auth'
[ -e joined ] || for file in data/*/*/*-Statistics.db; do
  if [ -e "$file" ] && [ ! -s "$file" ]; then rm -- "${file%Statistics.db}"* && missed='repair -full'; fi
done

# The other nodes keep hints for three hours.
[ -z "$(find . -maxdepth 1 -name served -mmin +170)" ] || missed='repair -full'

. libs/members/scripts/log-volume.sh
# CDC makes hard links to the segments, so it needs the same file system.
place_log_folders commitlog cdc_raw
logs=/data
[ ! -e log-volume ] || logs=/log
. libs/engines/cassandra/pod/commit-log.sh

rm -rf conf
cp -r /etc/cassandra conf
rm -f conf/cassandra-topology.properties
# system.log and debug.log would fill the node's ephemeral storage. kubectl logs has the same lines.
[ ! -e conf/logback.xml ] || sed -i -E '/<appender-ref ref="(SYSTEMLOG|ASYNCDEBUGLOG)"/d' conf/logback.xml
# So would gc.log, which cassandra-env.sh asks for unless these files configure GC logging. Cassandra logs long pauses itself.
for file in conf/jvm[0-9][0-9]-server.options; do
  [ ! -e "$file" ] || grep -qs '^-Xlog:gc' "$file" conf/jvm-server.options || printf '\n%s\n' -Xlog:gc=warning >>"$file"
done
. libs/members/scripts/logback.sh
[ -z "$(logback_config)" ] || logback_config >conf/logback.xml
printf 'dc=dc1\nrack=%s\n' "$5" >conf/cassandra-rackdc.properties
# shellcheck disable=SC2086 # echo joins the seeds with single spaces
{
  printf '%s' "$SETTINGS"
  # By default it stays up without serving, and its shutdown then hangs for the whole grace period.
  case $SETTINGS in *commit_failure_policy:*) ;; *) echo 'commit_failure_policy: die' ;; esac
  cat <<YAML
cluster_name: "$4"
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{ seeds: "$(echo $others | tr ' ' ,)" }]
listen_address: "$POD_IP"
rpc_address: 0.0.0.0
broadcast_rpc_address: "$POD_IP"
data_file_directories: [/data/data]
commitlog_directory: $logs/commitlog
hints_directory: /data/hints
saved_caches_directory: /data/saved_caches
cdc_raw_directory: $logs/cdc_raw
YAML
} >conf/cassandra.yaml
. libs/engines/cassandra/pod/cqlshrc.sh

# Cassandra reloads the file every ten minutes. If the Secret changes between the two reads, the next call repairs the pair.
pair() {
  words=$(cat /etc/cassandra-tls/tls.key /etc/cassandra-tls/tls.crt 2>/dev/null) || return 0
  [ "$words" != "$(cat /data/conf/tls.pem 2>/dev/null)" ] || return 0
  (umask 077 && echo "$words" >/data/conf/tls.pem.new) && mv /data/conf/tls.pem.new /data/conf/tls.pem
}
pair

# Runs nodetool. These errors count as success: the command completed just before a restart, or a single node has no replica
# to repair against.
tell() {
  words=$(nodetool "$@" 2>&1) && return
  case $words in *'Host ID not found'* | *'Nothing to repair for'*) return 0 ;; esac
  echo "$words" >&2
  sleep 10
  return 1
}

# Quorate reads this setting to learn that the cleanup has ended. A restart resets it, and removes conf/cleaned.
clean() {
  if tell cleanup && tell setinterdcstreamthroughput --entire-sstable-throughput "$2"; then echo "$*" >conf/cleaned; else sleep 20; fi
}

. libs/engines/cassandra/pod/repair.sh

answers() {
  (exec 3<>"/dev/tcp/$POD_IP/9042") 2>/dev/null
}

# After a restart of all pods, a DNS cache may have given each node the others' former addresses. The ring would stay split. An
# address must last from one call to the next, because the JVM has a cache too.
reload_seeds() {
  local before=$seen_seeds
  seen_seeds=$(seed_addresses)
  if [ "$seen_seeds" = "$before" ] && [ "$before" != "$loaded_seeds" ] && answers; then tell reloadseeds && loaded_seeds=$before; fi
}

# Runs each command from Quorate once. Restarts a node whose bootstrap failed, since it would wait forever. Repairs everything after
# a node replacement, which may lack writes that only a third replica has, and system_auth after any other start, since roles are
# read locally.
obey() {
  # A failure, such as a write to a full disk, is retried in a later iteration.
  set +e
  # nodetool would take a MAX_HEAP_SIZE from spec.pod.env, too.
  unset MAX_HEAP_SIZE HEAP_NEWSIZE
  # shellcheck disable=SC1007 # repair and cleanup start empty
  turns=0 repairs=0 pause=5 repair= cleanup=
  [ ! -e replaces ] || missed='repair -full'
  # Write the marker only once: if the volume of a running member is wiped, the next start must notice.
  begun=
  [ ! -e joined ] || begun=yes
  while sleep 1; do
    [ -n "$begun" ] || ! answers || { sync -f . && touch joined && begun=yes && sync joined .; }
    # With a stale marker, a restored segment would make commit-log.sh move newer ones aside.
    [ ! -e "replaying-$newest" ] || ! answers || rm "replaying-$newest"
    turns=$(((turns + 1) % 60))
    [ $turns != 0 ] || pair
    [ $((turns % 30)) != 0 ] || reload_seeds
    [ $turns != 0 ] || [ "$missed" = 'repair -full' ] || ! answers || touch served
    [ $((turns % 5)) != 0 ] || find data -maxdepth 3 -name '*-Statistics.db' -mmin -1 -exec sync {} + 2>/dev/null
    if [ ! -e joined ] && [ $turns = 0 ] && nodetool netstats 2>/dev/null | grep -q JOINING_FAILED; then kill "$server"; fi
    command=$(cat /quorate/command 2>/dev/null) || command=
    # These take hours, so they run in the background. Keyspaces may be added meanwhile: a repair repeats until Quorate withdraws it.
    case $command in
      repair*)
        if ! kill -0 $repair 2>/dev/null; then
          # shellcheck disable=SC2086 # split into words on purpose
          (if repair_ranges $command; then sleep 3600; else sleep 600; fi) &
          repair=$!
        fi
        command=
        ;;
      cleanup*)
        if [ "$command" != "$(cat conf/cleaned 2>/dev/null)" ] && ! kill -0 $cleanup 2>/dev/null && answers; then
          # shellcheck disable=SC2086 # split into words on purpose
          clean $command &
          cleanup=$!
        fi
        command=
        ;;
    esac
    # shellcheck disable=SC2086 # split into words on purpose
    if [ -n "$command" ] && [ "$command" != "$(cat obeyed 2>/dev/null)" ]; then
      if tell $command; then echo "$command" >obeyed; fi
    elif [ -n "$missed" ] && [ "$SECONDS" -ge "$repairs" ] && answers; then
      # It fails while another node is down. Until it passes, a QUORUM read can miss a write, so it is soon tried again.
      if tell $missed; then rm -f replaces && missed=; else pause=$((pause < 300 ? pause * 2 : 600)) && repairs=$((SECONDS + pause)); fi
    fi
  done
}
# The server takes the place of this shell.
server=$BASHPID
obey &

(
  set +e
  unset MAX_HEAP_SIZE HEAP_NEWSIZE
  while :; do python3 -c "$6" 7002 /data/conf/tls.pem; sleep 10; done
) &
unset MEMBERS_PASSWORD NEXT_MEMBERS_PASSWORD PREVIOUS_MEMBERS_PASSWORD

. libs/engines/cassandra/pod/jvm.sh

# Do not resume a bootstrap: the ranges already streamed may lack later writes.
set -- -f -Dcassandra.reset_bootstrap_progress=true
if [ -e replaces ] && [ ! -e joined ]; then set -- "$@" "-Dcassandra.replace_address_first_boot=$(cat replaces)"; fi
exec cassandra "$@"
