#!/bin/sh
# Runs its arguments, and fails if they stall. The kubelet then starts the container again. An init container can have no probe,
# and a large restore takes hours, so progress is judged by I/O. An idle server logs and checkpoints too, hence the threshold.

least_mib=16 most_minutes=30

# Fails if a process of this container cannot be measured. Other containers may share its PID namespace.
io_bytes() {
  read -r own </proc/self/cgroup || return
  sum=0
  for process in /proc/[0-9]*; do
    read -r cgroup <"$process/cgroup" || continue
    [ "$cgroup" = "$own" ] || continue
    counters=0
    while read -r name value; do
      case $name in wchar: | read_bytes: | write_bytes:) sum=$((sum + value)) counters=$((counters + 1)) ;; esac
    done <"$process/io"
    [ "$counters" = 3 ] || return
  done
  echo "$sum"
}

"$@" &
work=$!
(
  before=0 minutes=0
  while sleep 60 >/dev/null 2>&1; do
    now=$(io_bytes 2>/dev/null) || continue
    minutes=$((minutes + 1))
    # The sum falls when a daemon exits.
    [ $(((now - before) / 1048576 / least_mib)) = 0 ] || before=$now minutes=0
    [ "$minutes" -ge "$most_minutes" ] || continue
    echo "the restore has stalled: less than $least_mib MiB of I/O in $most_minutes minutes" >&2
    kill -KILL "$work"
    break
  done
) &
wait "$work"
code=$?
kill $! 2>/dev/null
exit $code
