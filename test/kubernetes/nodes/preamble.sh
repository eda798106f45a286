# Sourced by the scripts beside it. It exits, so it is no part of env.sh, which people source in their own shells.
# shellcheck shell=bash
fail() {
  echo "${0##*/}: $1" >&2
  exit 1
}

# Prints the comment at the top of the script.
usage() {
  sed -n '1d; /^#/!q; s/^# //p' "$0" >&2
  exit 2
}

[ "$(uname -s)" = Linux ] || fail 'the test cluster needs Linux'
[ "$(id -u)" = 0 ] || fail 'the test cluster needs root, for its namespaces, mounts and routes'
