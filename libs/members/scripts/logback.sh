# shellcheck shell=sh
# Prints a logback.xml for spec.logging, or nothing if that asks for the defaults. Logback before 1.3.8 has no JSON encoder, so a
# pattern does the escaping. Stack traces are short, because Kubernetes keeps only 2 KB of a failed container's log.

logback_config() {
  [ -n "${QUORATE_LOG_LEVEL-}${QUORATE_LOG_FORMAT-}" ] || return 0
  pattern='%d{ISO8601} %-5level [%thread] %logger{0} - %msg%n'
  if [ "${QUORATE_LOG_FORMAT-}" = json ]; then
    pattern=$(
      cat <<'PATTERN'
{"time":"%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX}","level":"%level","logger":"%logger","message":"%replace(%replace(%replace(%replace(%msg%n%ex{3}){'\s+\z',''}){'[\x22\x5c]','\\$0'}){'\n','\\n'}){'\p{Cntrl}',' '}"}%nopex%n
PATTERN
    )
  fi
  cat <<XML
<configuration>
  <appender name="STDOUT" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>$pattern</pattern></encoder></appender>
  <root level="${QUORATE_LOG_LEVEL:-INFO}"><appender-ref ref="STDOUT"/></root>
</configuration>
XML
}
