# shellcheck shell=sh disable=SC2154
# Precedes keep-running.sh, for an exporter that connects to any address that a request names. The exporter listens on loopback, and
# the metrics port leads to serve-metrics.sh. monitoring/pod.ts sets port, inner_port and serve before this text.

if command -v busybox >/dev/null; then
  set -- "$@" "--web.listen-address=127.0.0.1:$inner_port"
  while :; do
    busybox nc -ll -p "$port" -e busybox timeout 60 sh -c "$serve" serve "http://127.0.0.1:$inner_port/metrics"
    sleep 5
  done </dev/null &
else
  echo 'this image has no BusyBox, so the exporter serves the metrics port itself, and connects to any target that a request names' >&2
fi
