import { readZone } from '../../../members/nodes/zone.ts';
import { containerLimits } from '../../../members/scripts/container-limits.ts';
import { refuseEmpty } from '../../../members/scripts/voters.ts';

/** How the process of a member is started: a shell script for the official image of Kafka. */

export const ports = { client: 9092, controller: 9093 };

/** The same with TLS. */
export const tlsPorts: typeof ports = { client: 9094, controller: 9095 };

/** Where it hears clients outside the Kubernetes cluster, with TLS if others inside come with it. */
export const externalPort = 9097;

/** Where a member keeps all that it has. */
export const dataFolder = '/data';

/** Where it finds its certificate, and where it puts that and its key into one file, as Kafka wants them. */
export const tlsFolder = '/etc/kafka-tls';
export const tlsPair = `${dataFolder}/tls.pem`;

/**
 * How long a member that starts waits for the controller that leads, before it ends. One that votes waits for a majority, and would miss
 * it if it ended meanwhile. A broker alone has been seen to wait for ever beside a leader that all others had found, so it tries anew.
 */
const patienceMs = { voter: 86_400_000, broker: 120_000 };

/**
 * Lines that set `options` from the variables that Kafka's own scripts read, with their defaults. Without these the JVM takes the
 * serial collector in a small pod, and a quarter of the node's memory in a pod without a limit.
 */
export const jvmOptions = `${containerLimits}
options="\${KAFKA_HEAP_OPTS-} \${KAFKA_JVM_PERFORMANCE_OPTS-} \${KAFKA_JMX_OPTS-} \${KAFKA_OPTS-}"
given="$options \${JAVA_TOOL_OPTIONS-} \${JDK_JAVA_OPTIONS-}"
case $given in *-XX:+Use*GC*) ;; *) options="-XX:+UseG1GC $options" ;; esac
case $given in *-Xm[nsx]* | *RAM* | *HeapSize*) ;; *) [ -n "$(memory_limit_mib)" ] || options="-Xmx1G $options" ;; esac`;

/**
 * `listening`: what its configuration says of what it is, and how it listens. The arguments: the member's number and host, the id of the cluster, the
 * controllers that it is to find, and those that begin the cluster, if it is one of them. Only an empty volume is formatted, and beside
 * its place until that is done: so it never happens twice.
 */
export const beginWith = (listening: string[], canVote: boolean): string => String.raw`set -eu
umask 077
cd ${dataFolder}
number=$1 host=$2 cluster=$3 peers=$4 founders=$5
name=${'$'}{host%%.*}
${refuseEmpty('log')}

[ ! -e ${tlsFolder}/tls.key ] || cat ${tlsFolder}/tls.key ${tlsFolder}/tls.crt >${tlsPair}
${readZone}
cat >server.properties <<CFG
initial.broker.registration.timeout.ms=${canVote ? patienceMs.voter : patienceMs.broker}
$SETTINGS
node.id=$number
controller.quorum.bootstrap.servers=$peers
log.dirs=${dataFolder}/log
${listening.join('\n')}
${'$'}{zone:+broker.rack=$zone}
CFG

# Kafka 3 reads the first, and Kafka 4 the second.
cat >log4j.properties <<'CFG'
log4j.rootLogger=INFO, out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=[%d] %p %m (%c)%n
CFG
cat >log4j2.properties <<'CFG'
rootLogger.level=INFO
rootLogger.appenderRef.out.ref=out
appender.out.type=Console
appender.out.name=out
appender.out.layout.type=PatternLayout
appender.out.layout.pattern=[%d] %p %m (%c)%n
CFG

run() {
  exec java -cp '/opt/kafka/libs/*' -XX:+ExitOnOutOfMemoryError -Dsun.net.inetaddr.ttl=5 \
    -Dlog4j.configuration=file:log4j.properties -Dlog4j2.configurationFile=log4j2.properties "$@"
}

if [ ! -e log ]; then
  rm -rf log.new
  { cat server.properties; echo log.dirs=${dataFolder}/log.new; } >format.properties
  if [ -n "$founders" ]; then set -- "--initial-controllers=$founders"; else set -- --no-initial-controllers; fi
  (run kafka.tools.StorageTool format --config=format.properties "--cluster-id=$cluster" "$@")
  mv log.new log
fi
${jvmOptions}
run $options kafka.Kafka server.properties`;
