#!/bin/sh
# Checks the RDB files before Redis starts on them. A file of a newer version, or several databases in a Redis Cluster, would
# cause a crash loop. rules.ts sets is_cluster before this text.

for file in /data/backup/*.rdb; do
  [ -e "$file" ] || continue
  # Older versions ignore appendonlydir, and would start empty.
  case $(redis-server --version) in *' v='[1-6].*)
    echo 'a restore needs Redis 7.0 or later: set spec.version of the new cluster'
    exit 1 ;;
  esac
  said="$(redis-check-rdb "$file")" || {
    echo "this version of Redis cannot read the backup: $(echo "$said" | grep '^.offset' | tail -n 1)"
    exit 1
  }
  # shellcheck disable=SC2154 # set by rules.ts
  [ "$is_cluster" = true ] || continue
  case "$said" in *'Selecting DB ID '[1-9]*)
    echo 'the backup has keys in several databases, and a Redis Cluster has only one: restore it with shards: 1'
    exit 1 ;;
  esac
done
