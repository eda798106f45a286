#!/bin/sh
# Adds the agent of the JMX exporter to the JVM options in the variable that $metrics_variable names. monitoring/pod.ts defines that
# and metrics_port before this text. A start script may run itself again, and a second agent would stop the JVM.

# shellcheck disable=SC2154 # set by monitoring/pod.ts
metrics_agent=-javaagent:/metrics/agent.jar=$metrics_port:/metrics/config.yaml metrics_options=$(printenv "$metrics_variable")
case $metrics_options in
  *"$metrics_agent"*) ;;
  *) [ ! -s /metrics/agent.jar ] || export "$metrics_variable=$metrics_options $metrics_agent" ;;
esac
