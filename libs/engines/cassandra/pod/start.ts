import { commandFolder, commandName } from '../../../members/objects/pod.ts';
import { leaveMark } from './cleanup-mark.ts';
import { configureJvm } from './jvm.ts';

/** How the process of a member is started: a shell script for the official image of Cassandra. */

export const ports = { client: 9042, members: 7000, snapshots: 7002 };

/** What its pod is told to do by Quorate, in the words of `nodetool`. */
export const commandFile = `${commandFolder}/${commandName}`;

/** Where a member keeps all that it has. */
export const dataFolder = '/data';

/** Where it finds its certificate, and where it puts that and its key into one file, as Cassandra wants them. */
export const tlsFolder = '/etc/cassandra-tls';
export const tlsPair = `${dataFolder}/conf/tls.pem`;

/**
 * Its arguments: the hosts of others that it is to find, `begins` if it begins the cluster alone, the address of the lost member whose
 * place it takes, the name of the ring, its rack, and the program of its agent.
 *
 * One that names itself among those to find begins without the data of others. So only who begins the cluster does, and who has
 * joined: after an outage of all, somebody has to be the first. It names its address, since its name may not be known yet.
 *
 * Cassandra does not run as root, and volumes may belong to root.
 */
export const begin = String.raw`set -eu
cd ${dataFolder}
if [ "$(id -u)" = 0 ] && command -v gosu >/dev/null; then
  [ "$(stat -c %U .)" = cassandra ] || chown -R cassandra .
  exec gosu cassandra bash -c "$BASH_EXECUTION_STRING" cassandra "$@"
fi

others=$1
export CASSANDRA_HOME=/opt/cassandra CASSANDRA_CONF=${dataFolder}/conf PATH="/opt/cassandra/bin:$PATH"

if [ -n "$2" ] || [ -e joined ]; then others="$POD_IP $others"; fi
if [ -z "$others" ]; then
  echo "the volume of this member is empty, and it has begun before. Delete its claim and its pod, and another member takes its place" >&2
  exit 1
fi
# Names that are not known yet are never looked up again, and it would go on alone. All others may be away, too.
trap 'exit 143' TERM
while [ -n "$1" ] && [ "$SECONDS" -lt 60 ] && ! getent hosts $1 >/dev/null; do
  echo "waiting until DNS knows $1" >&2
  sleep 2
done
[ -z "$3" ] || [ -e joined ] || echo "$3" >replaces

rm -rf conf
cp -r /etc/cassandra conf
rm -f conf/cassandra-topology.properties
# system.log and debug.log would fill the node's ephemeral storage. kubectl logs has the same lines.
[ ! -e conf/logback.xml ] || sed -i -E '/<appender-ref ref="(SYSTEMLOG|ASYNCDEBUGLOG)"/d' conf/logback.xml
printf 'dc=dc1\nrack=%s\n' "$5" >conf/cassandra-rackdc.properties
{
  printf '%s' "$SETTINGS"
  cat <<YAML
cluster_name: "$4"
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters: [{ seeds: "$(echo $others | tr ' ' ,)" }]
listen_address: "$POD_IP"
rpc_address: 0.0.0.0
broadcast_rpc_address: "$POD_IP"
data_file_directories: [${dataFolder}/data]
commitlog_directory: ${dataFolder}/commitlog
hints_directory: ${dataFolder}/hints
saved_caches_directory: ${dataFolder}/saved_caches
cdc_raw_directory: ${dataFolder}/cdc_raw
YAML
} >conf/cassandra.yaml

# Cassandra looks every ten minutes whether the file has changed. Of a Secret that changes meanwhile, the next turn has both parts.
pair() {
  words=$(cat ${tlsFolder}/tls.key ${tlsFolder}/tls.crt 2>/dev/null) || return 0
  [ "$words" != "$(cat ${tlsPair} 2>/dev/null)" ] || return 0
  (umask 077 && echo "$words" >${tlsPair}.new) && mv ${tlsPair}.new ${tlsPair}
}
pair

# Some things only a program in its pod can tell it. It may have done them just before somebody ended it. One that is alone has nobody to
# compare its data with.
tell() {
  words=$(nodetool "$@" 2>&1) && return
  case $words in *'Host ID not found'* | *'Nothing to repair for'*) return 0 ;; esac
  echo "$words" >&2
  sleep 10
  return 1
}

# Quorate reads the mark. The next start forgets it, and so does the folder conf.
clean() {
  if tell cleanup && tell ${leaveMark} "$2"; then echo "$*" >conf/cleaned; else sleep 20; fi
}

answers() {
  (exec 3<>"/dev/tcp/$POD_IP/${ports.client}") 2>/dev/null
}

# Does once what its pod is told to. One that could not copy its part of the data waits for ever, and begins again. Whoever has copied
# that of a lost member may lack writes that only a third one has. Whoever was away may have missed who may come and do what, and asks
# nobody else.
obey() {
  # What fails, as all writes do on a full disk, is tried again in a later turn.
  set +e
  # nodetool would take a MAX_HEAP_SIZE from spec.pod.env, too.
  unset MAX_HEAP_SIZE HEAP_NEWSIZE
  turns=0 repairs=0 repair= cleanup= missed='repair -full system_auth'
  [ ! -e replaces ] || missed='repair -full'
  # Only once: where somebody empties the volume of a running member, it has to be seen at the next start.
  begun=
  [ ! -e joined ] || begun=yes
  while sleep 1; do
    [ -n "$begun" ] || ! answers || { touch joined && begun=yes; }
    turns=$(((turns + 1) % 60))
    [ $turns != 0 ] || pair
    if [ ! -e joined ] && [ $turns = 0 ] && nodetool netstats 2>/dev/null | grep -q JOINING_FAILED; then kill 1; fi
    command=$(cat ${commandFile} 2>/dev/null) || command=
    # That takes hours, and holds up nothing else. Keyspaces may come meanwhile, so it is done until Quorate has seen that all are repaired.
    case $command in
      repair*)
        if ! kill -0 $repair 2>/dev/null; then
          (if tell $command; then sleep 3600; else sleep 600; fi) &
          repair=$!
        fi
        command=
        ;;
      cleanup*)
        if [ "$command" != "$(cat conf/cleaned 2>/dev/null)" ] && ! kill -0 $cleanup 2>/dev/null && answers; then
          clean $command &
          cleanup=$!
        fi
        command=
        ;;
    esac
    if [ -n "$command" ] && [ "$command" != "$(cat obeyed 2>/dev/null)" ]; then
      if tell $command; then echo "$command" >obeyed; fi
    elif [ -n "$missed" ] && [ "$SECONDS" -ge "$repairs" ] && answers; then
      if tell $missed; then rm -f replaces && missed=; else repairs=$((SECONDS + 600)); fi
    fi
  done
}
obey &

(
  set +e
  unset MAX_HEAP_SIZE HEAP_NEWSIZE
  while :; do python3 -c "$6" ${ports.snapshots} ${tlsPair}; sleep 10; done
) &
unset MEMBERS_PASSWORD

${configureJvm}

# What it has copied by then may lack later writes.
set -- -f -Dcassandra.reset_bootstrap_progress=true
if [ -e replaces ] && [ ! -e joined ]; then set -- "$@" "-Dcassandra.replace_address_first_boot=$(cat replaces)"; fi
exec cassandra "$@"`;
