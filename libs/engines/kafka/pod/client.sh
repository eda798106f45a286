#!/bin/sh
# Wraps java for Kafka's tools in a member with TLS. They read no settings by default, but they start $JAVA_HOME/bin/java.
# A tool that names this cluster's plaintext port, and has no settings, connects with the member's certificate instead.
# client.ts sets service, namespace and tls_address before this text.
# shellcheck disable=SC2154

flag=--command-config
# Before 4.2, producers and consumers have flags of their own.
is_old() { for jar in /opt/kafka/libs/kafka-clients-3.* /opt/kafka/libs/kafka-clients-4.[01].*; do [ ! -e "$jar" ] || return 0; done; return 1; }
for word; do
  case $word in
    *.ConsoleProducer | *.ProducerPerformance) ! is_old || flag=--producer.config ;;
    *.ConsoleConsumer | *.ConsumerPerformance) ! is_old || flag=--consumer.config ;;
    --command-config* | --producer.config* | --consumer.config* | *security.protocol=*) flag= && break ;;
  esac
done

is_own() {
  case $1 in
    localhost:9092 | 127.0.0.1:9092 | "$service:9092" | "$service.$namespace:9092" | "$service.$namespace.svc"*:9092) [ -n "$flag" ] ;;
    *) false ;;
  esac
}
before=
for word; do
  shift
  # The flag follows the address, because a tool's subcommand must come last.
  if [ "$before" = --bootstrap-server ] && is_own "$word"; then
    set -- "$@" "$tls_address" "$flag" /data/client.properties
  elif [ "${word%%=*}" = --bootstrap-server ] && is_own "${word#*=}"; then
    set -- "$@" --bootstrap-server "$tls_address" "$flag" /data/client.properties
  else
    set -- "$@" "$word"
  fi
  before=$word
done
. libs/members/scripts/run-wrapped.sh
