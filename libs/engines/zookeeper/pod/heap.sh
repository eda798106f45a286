# shellcheck shell=sh
# Sets $heap to the JVM option for half of the container's memory limit, unless spec.pod.env sizes the heap. The other half is for
# the JVM itself and the page cache of the transaction log.

. libs/members/scripts/container-limits.sh
limit=$(memory_limit_mib)
case "${JAVA_TOOL_OPTIONS-} ${JDK_JAVA_OPTIONS-}" in
  *-Xm[nsx]* | *RAM* | *HeapSize*) heap= ;;
  *) heap=${limit:+-Xmx$((limit / 2))m} ;;
esac
