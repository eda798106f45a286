# shellcheck shell=sh
# Sets $options from the variables that Kafka's own scripts read, with their defaults. Without these the JVM picks the serial
# collector in a small pod, and a quarter of the node's memory in a pod without a limit.

. libs/members/scripts/container-limits.sh
options="${KAFKA_HEAP_OPTS-} ${KAFKA_JVM_PERFORMANCE_OPTS-} ${KAFKA_JMX_OPTS-} ${KAFKA_OPTS-}"
given="$options ${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-}"
case $given in *-XX:+Use*GC*) ;; *) options="-XX:+UseG1GC $options" ;; esac
# Half of the limit is left to the page cache, from which Kafka serves its reads.
memory=$(memory_limit_mib)
heap=$((${memory:-2048} / 2))
if [ "$heap" -gt 5120 ]; then heap=5120; fi
case $given in *-Xm[nsx]* | *RAM* | *HeapSize*) ;; *) options="-Xmx${heap}M $options" ;; esac
