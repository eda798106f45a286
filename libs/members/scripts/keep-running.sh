#!/bin/sh
# Runs its arguments, and again whenever they exit. A container that exits would make the whole pod unready.

trap 'kill $! 2>/dev/null; exit 0' TERM INT
while :; do
  "$@" &
  wait $!
  echo "$1 exited with code $?, and starts again in 5 s" >&2
  sleep 5 &
  wait $!
done
