# shellcheck shell=sh
# Kafka 3 reads the first file, and Kafka 4 the second. Log4j's shutdown hook would drop the log of Kafka's own.

cat >log4j.properties <<CFG
log4j.rootLogger=${QUORATE_LOG_LEVEL:-INFO}, out
log4j.appender.out=org.apache.log4j.ConsoleAppender
log4j.appender.out.layout=org.apache.log4j.PatternLayout
log4j.appender.out.layout.ConversionPattern=[%d] %p %m (%c)%n
CFG
cat >log4j2.properties <<CFG
shutdownHook=disable
rootLogger.level=${QUORATE_LOG_LEVEL:-INFO}
rootLogger.appenderRef.out.ref=out
appender.out.type=Console
appender.out.name=out
appender.out.layout.type=PatternLayout
appender.out.layout.pattern=[%d] %p %m (%c)%n
CFG
# Kafka does not ship Log4j's JSON template layout. Each exception keeps three frames, because Kubernetes keeps only 2 KB of a failed
# container's log.
[ "${QUORATE_LOG_FORMAT-}" != json ] || cat >>log4j2.properties <<'CFG'
appender.out.layout.alwaysWriteExceptions=false
appender.out.layout.pattern={"time":"%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}","level":"%p","logger":"%c","message":"%enc{%replace{%m%n%ex}{((?:\\n\\tat .*){3})(?:\\n\\tat .*)++|\\s+\\z}{$1}}{JSON}"}%n
CFG
