# shellcheck shell=sh disable=SC2154
# For start.sh, with one shard. A primary that is cut off rejects writes, but would go on answering reads with old data after a
# failover. So it ends its clients' sessions once it has lacked the replica that it requires for 6 s. Quorate lifts that requirement
# sooner if only the replicas are lost, and never sets it on a single server. The loop has its own user, because passwords change.

watch_password=$(od -An -N 16 -tx1 /dev/urandom | tr -d ' \n')
as_watch() { REDISCLI_AUTH=$watch_password ask 2 "$POD_IP" --user quorate.watch "$@"; }

if [ -n "$PRIMARY" ]; then
  rounds=0
  while sleep 2 && kill -0 ${$}; do
    case $(as_watch info replication) in
      *role:master*min_slaves_good_slaves:0*) rounds=$((rounds + 1)) ;;
      *) rounds=0 ;;
    esac
    [ $rounds -lt 4 ] || { as_watch client kill type normal; as_watch client kill type pubsub; }
  done >/dev/null 2>&1 &
fi
