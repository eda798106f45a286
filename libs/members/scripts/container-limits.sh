# shellcheck shell=sh
# Each function prints a limit of the container, or nothing if it has none. They read cgroup v2 and v1, where "no limit" is
# max, -1, or a number of 19 digits.

memory_limit_mib() {
  bytes=$(cat /sys/fs/cgroup/memory.max /sys/fs/cgroup/memory/memory.limit_in_bytes 2>/dev/null | head -n 1)
  case $bytes in '' | max | ????????????????*) ;; *) echo $((bytes / 1048576)) ;; esac
}
cpu_limit() {
  # shellcheck disable=SC2046 # split into words on purpose
  set -- $(cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu/cpu.cfs_quota_us /sys/fs/cgroup/cpu/cpu.cfs_period_us 2>/dev/null) max
  case $1 in max | -1) ;; *) echo $((($1 + $2 - 1) / $2)) ;; esac
}
