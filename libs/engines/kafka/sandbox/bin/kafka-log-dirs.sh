#!/bin/sh
# As in the image of Kafka.
exec java -cp '/opt/kafka/libs/*' org.apache.kafka.tools.LogDirsCommand "$@"
