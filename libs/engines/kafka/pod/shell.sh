#!/bin/sh
# The client of `quorate shell`. Kafka has a set of tools, and the first argument names one.

. libs/members/scripts/shell-login.sh
export BOOTSTRAP="$DB_HOST:$DB_PORT" CONFIG="$DB_DIR/client.properties" PATH="/opt/kafka/bin:$PATH" LOG_DIR="$DB_DIR"
# Those of the broker would be too large, or take its ports.
export KAFKA_HEAP_OPTS=-Xmx256m
unset JMX_PORT KAFKA_JMX_OPTS KAFKA_OPTS
{
  [ -z "$DB_CA" ] || printf '%s\n' "security.protocol=${DB_PASSWORD:+SASL_}SSL" ssl.truststore.type=PEM "ssl.truststore.location=$DB_CA"
  # Escaped for JAAS, and again for the properties file.
  [ -z "$DB_PASSWORD" ] ||
    printf 'sasl.mechanism=SCRAM-SHA-512\nsasl.jaas.config=%s required username="%s" password="%s";\n' \
      org.apache.kafka.common.security.scram.ScramLoginModule "$DB_USER" "$(printf %s "$DB_PASSWORD" | sed -e 's/[\\"]/\\&/g' -e 's/\\/&&/g')"
} >"$CONFIG"

if [ $# = 0 ]; then
  # shellcheck disable=SC2016 # for the user to type
  echo 'For example: kafka-topics.sh --bootstrap-server $BOOTSTRAP --command-config $CONFIG --list' >&2
  sh
  exit
fi
tool=${1%.sh}
shift
case $tool in
  kafka-console-producer) flag=--producer.config ;;
  kafka-console-consumer) flag=--consumer.config ;;
  *) flag=--command-config ;;
esac
"$tool.sh" --bootstrap-server "$BOOTSTRAP" $flag "$CONFIG" "$@"
