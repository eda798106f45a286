# shellcheck shell=sh
# Waits until $host resolves. Some databases look for themselves in the member list only once, at startup.

trap 'exit 143' TERM
while command -v getent >/dev/null && ! getent hosts "$host" >/dev/null; do
  [ -n "${told-}" ] || echo "waiting until DNS knows" "$host" >&2
  told=yes
  sleep 0.5
done
