# shellcheck shell=sh disable=SC2154
# For start.sh, with persistence: false. A container that restarts has lost its keys, but a Redis Cluster still takes it for the
# primary of its slots, and its replicas would copy its emptiness. So it has one of them promoted before it starts. With one shard,
# every server starts detached, and Quorate decides.

cache_settings() {
  [ -n "$IS_CACHE" ] || return 0
  printf '%s\n' 'rdb-del-sync-files yes' 'repl-diskless-load on-empty-db'
  # A restore puts the backup there, and Redis loads it only as an AOF.
  [ ! -e /data/appendonlydir ] || echo 'appendonly yes'
}

ask_replica() { ask 3 "$@" 2>&1 | tr -d '\r'; }

# Prints "primary", "unknown", the offset of a replica that has this node's keys, or nothing if it has none to lose.
state_of() {
  info=$(ask_replica "$1" info replication)
  case $info in
    *role:master*) echo primary ;;
    *'Connection refused'* | *master_link_down_since_seconds:-1*) ;;
    *role:slave*) ! echo "$info" | grep -qxF "master_host:$POD_IP" || echo "$info" | sed -n 's/^slave_repl_offset://p' ;;
    *) echo unknown ;;
  esac
}

hand_over_slots() {
  grep -q ' myself,master ' /data/nodes.conf || return 0
  # Any node without slots may be a replica of this one: gossip tells that only seconds after the replica has synced.
  peers=$(grep -vE ' myself,|,fail |^vars |connected [0-9]' /data/nodes.conf | sed -n 's/^[0-9a-f]* \([^ ,][^ ,]*\):[0-9]*@.*/\1/p')
  began=$(date +%s)
  chosen=
  while :; do
    states=$(for ip in $peers; do echo "$(state_of "$ip") $ip"; done)
    best=$(echo "$states" | grep '^[0-9]' | sort -n | tail -n 1 | cut -d ' ' -f 2)
    waited=$(($(date +%s) - began))
    # A node that has not answered for a minute may be gone for good.
    if [ -z "$best" ] && { [ $waited -ge 60 ] || ! echo "$states" | grep -q '^unknown'; }; then return 0; fi
    echo 'this primary has restarted empty: waiting until a replica has taken over'
    # An election needs a majority of primaries, which may all have restarted. This one is certainly down, so it can do without.
    mode=force
    [ $waited -lt 10 ] || mode=takeover
    # The other replicas follow the promoted one by themselves.
    if [ -n "$best" ] && ! echo "$states" | grep -qxF "primary $chosen"; then
      chosen=$best
      ask_replica "$chosen" cluster failover $mode
    fi
    sleep 1
  done
}

if [ -n "$IS_CACHE" ]; then
  # A full sync or SAVE may have left one, with keys that were changed or deleted since.
  rm -f /data/*.rdb
  if [ -z "$PRIMARY" ] && [ -e /data/nodes.conf ]; then
    trap 'exit 143' TERM
    hand_over_slots
  fi
fi
