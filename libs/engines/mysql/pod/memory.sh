# shellcheck shell=sh
# Prints the options that follow the container's memory limit. The argument is the user's my.cnf, which is read after them.

. libs/members/scripts/container-limits.sh
memory_options() {
  limit=$(memory_limit_mib)
  # Each member holds a transaction several times in memory. A replica takes at most 1 GiB, and the default is 143 MiB.
  largest=$((${limit:-8000} / 8))
  [ "$largest" -le 143 ] || echo "loose_group_replication_transaction_size_limit=$((largest > 1000 ? 1000 : largest))M"
  [ -n "$limit" ] || return 0
  # The default of 1 GiB fills up with writes, and would exceed a small limit. 128 MiB is the minimum.
  [ "$limit" -ge 16384 ] || echo "loose_group_replication_message_cache_size=$((limit < 2048 ? 128 : limit / 16))M"
  if printf '%s\n' "$1" | grep -Eq '^[[:space:]]*(loose[-_])?innodb[-_](buffer[-_]pool[-_]size|dedicated[-_]server)'; then return 0; fi
  pool=$((limit < 4096 ? limit / 2 : limit * 3 / 4))
  # A member needs about 768 MiB beside its buffer pool.
  pool=$((pool > limit - 768 ? limit - 768 : pool))
  # MySQL rounds the size up to 128 MiB for each instance, and counts instances by the node's CPUs.
  instances=$((pool < 8192 ? 1 : 8))
  unit=$((128 * instances))
  echo "innodb_buffer_pool_instances=$instances"
  echo "innodb_buffer_pool_size=$((pool < unit ? unit : pool - pool % unit))M"
}
