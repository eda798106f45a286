# shellcheck shell=bash
# For start.sh. Moves aside the commit log segments that should have no client's write, and would keep Cassandra from starting.

find . -maxdepth 1 -name 'aside-CommitLog-*' -mtime +6 -printf 'deleting %f, which was moved aside a week ago\n' -delete >&2 || true

# A rename needs no free block, as a new folder would. At the limit the earliest stay: a crash loop must not push them out.
move_aside() {
  local kept="$PWD/aside-${1##*/}" used_kib limit_kib
  # Cassandra allocates a segment ahead of its use.
  if (set -o pipefail && bytes=$(tr -d '\0' <"$1" | wc -c) && [ "$bytes" = 0 ]); then
    echo "deleting $1: it is empty" >&2
    rm -- "$1"
    return
  fi
  used_kib=$(du -ck aside-CommitLog-* 2>/dev/null | tail -n 1 | cut -f 1)
  limit_kib=$(($(stat -f -c '%b * %S' .) / 1024 / 20))
  if [ "$used_kib" -lt $((limit_kib < 262144 ? limit_kib : 262144)) ] && touch -- "$1" && mv -- "$1" "$kept"; then
    echo "moved $1 to $kept: $2" >&2
  else
    echo "deleting $1: $2, and there is no room beside the $used_kib KiB that were moved aside" >&2
    rm -- "$1"
  fi
}

# The first sync writes the header, so a segment without one has no synced write.
for file in commitlog/CommitLog-*.log; do
  if header=$(od -A n -v -N 16 "$file" 2>/dev/null) && [ -z "${header//[0 ]/}" ]; then move_aside "$file" 'it has no header'; fi
done

# A full disk or a power loss can tear the last write. Cassandra accepts that only in its last segment, but each start adds one.
# It deletes the replayed segments before it serves. So if the marked one is still there, all later ones are from failed starts.
marked='' newest=0
for id in $(printf '%s\n' commitlog/* | sed -n 's/^commitlog.CommitLog-[0-9]*-\([0-9]*\)\.log$/\1/p' | sort -n); do
  if [ -n "$marked" ]; then move_aside commitlog/CommitLog-*-"$id".log 'it is from a failed start'; else newest=$id; fi
  [ ! -e "replaying-$id" ] || marked=yes
done
# An empty file, because the disk may be full.
[ -n "$marked" ] || { rm -f replaying-* && touch "replaying-$newest" && sync .; } || true
