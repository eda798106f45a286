#!/bin/sh
# As in the image of Kafka.
exec "${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp '/opt/kafka/libs/*' org.apache.kafka.tools.consumer.ConsoleConsumer "$@"
