#!/bin/sh
# Puts the agent of the JMX exporter, and its configuration $1, where the member finds them. It never fails: the member then starts
# without metrics.

for jar in /opt/prometheus-jmx-exporter/jmx_prometheus_javaagent*.jar; do
  printf %s "$1" >/metrics/config.yaml && cp "$jar" /metrics/agent.new && mv /metrics/agent.new /metrics/agent.jar && exit 0
done
echo 'cannot copy /opt/prometheus-jmx-exporter/jmx_prometheus_javaagent*.jar' >&2
