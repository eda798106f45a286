#!/bin/sh
# A fast shutdown of the server whose data directory is the working directory.
# A session that ends drops its temporary tables. On a fenced primary that commit waits for a standby, and only an immediate
# shutdown ends the wait.

pid=$(head -n 1 postmaster.pid)
is_stuck() {
  for process in /proc/[0-9]*; do
    grep -q "^PPid:[[:space:]]*$pid\$" "$process/status" && grep -qa ' waiting for [0-9A-F]*/' "$process/cmdline" && return
  done
  return 1
}
# The postmaster signals the process group of each session, including this one's.
trap '' TERM INT
(
  while sleep 5 && [ "$(head -n 1 postmaster.pid)" = "$pid" ]; do
    ! is_stuck || kill -QUIT "$pid"
  done
) </dev/null >/dev/null 2>&1 &
kill -INT "$pid"
