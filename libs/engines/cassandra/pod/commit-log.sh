# shellcheck shell=bash
# For start.sh. Removes the commit log segments that have no client's write, and would keep Cassandra from starting.

# The first sync writes the header, so a segment without one has no synced write.
for file in commitlog/CommitLog-*.log; do
  if header=$(od -A n -v -N 16 "$file" 2>/dev/null) && [ -z "${header//[0 ]/}" ]; then rm -- "$file"; fi
done

# A full disk or a power loss can tear the last write. Cassandra accepts that only in its last segment, but each start adds one.
# It deletes the replayed segments before it serves. So if the marked one is still there, all later ones are from failed starts.
marked='' newest=0
for id in $(printf '%s\n' commitlog/* | sed -n 's/^commitlog.CommitLog-[0-9]*-\([0-9]*\)\.log$/\1/p' | sort -n); do
  if [ -n "$marked" ]; then rm -- commitlog/CommitLog-*-"$id".log; else newest=$id; fi
  [ ! -e "replaying-$id" ] || marked=yes
done
# An empty file, because the disk may be full.
[ -n "$marked" ] || { rm -f replaying-* && touch "replaying-$newest" && sync .; } || true
