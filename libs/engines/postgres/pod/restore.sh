#!/bin/sh
# Makes a data directory of a base backup, which must be of this major version. For PITR, the first start replays the archived
# WAL with the settings in recovery.signal. Each step can be repeated.

set -e
cd /data
[ ! -e db ] || exit 0
# A backup of the type dump. The variables are the scripts as-postgres.sh and restore-dump.sh.
[ ! -e backup/globals.sql ] || exec sh -c "$AS_POSTGRES" "$LOAD_DUMP" dump
# Backups of earlier releases are not unpacked as they arrive.
for archive in backup/*.tar; do
  [ -e "$archive" ] || continue
  mkdir -p "${archive%.tar}"
  tar --extract --file="$archive" --directory="${archive%.tar}"
  sync -f .
  rm "$archive"
done
[ ! -e backup/base ] || mv -T backup/base restored
[ -e restored ] || exit 0
has=$(cat restored/PG_VERSION)
PATH="$(printf %s: /usr/lib/postgresql/*/bin)$PATH"
case "$(postgres --version)" in
  *" $has."*) ;;
  *) echo "the backup is of PostgreSQL $has, and this is $(postgres --version): set spec.version to one of $has"; exit 1 ;;
esac
for unpacked in backup/[0-9]*; do
  [ -e "$unpacked" ] || continue
  oid=${unpacked#backup/}
  location=$(sed -n "s/^$oid //p" restored/tablespace_map)
  case $location in
    '') location=restored/pg_tblspc/$oid ;;
    /data/*) ;;
    # Only the data volume is persistent.
    *) location=/data/tablespaces/$oid; sed -i "s|^$oid .*|$oid $location|" restored/tablespace_map ;;
  esac
  mkdir -p "$location"
  # Only this version's directory is replaced, because the location may hold another tablespace.
  for version in "$unpacked"/PG_*; do
    [ -e "$version" ] || continue
    rm -rf "${location:?}/${version##*/}"
    mv "$version" "$location"
  done
done
[ -e backup/log ] || exit 0
# Of a snapshot, see backup/snapshot.ts.
[ ! -e backup/backup_label ] || cp backup/backup_label restored/
timeline=current
cd backup/log
for file in *; do
  # Days of WAL may not fit on the volume twice. Not every volume supports hard links.
  ln -f "$file" ../../restored/pg_wal/ 2>/dev/null || cp "$file" ../../restored/pg_wal/
  case "$file" in
    *.history) timeline=0x${file%.history} ;;
    # PostgreSQL reads only full-size WAL segments.
    *) truncate -s 16777216 ../../restored/pg_wal/"$file" ;;
  esac
done
cd ../../restored/pg_wal
# pg_waldump reads one timeline at a time, and always ends in an error at the end of the WAL.
records() {
  for prefix in $(printf '%s\n' ???????????????????????? | cut -c 1-8 | uniq); do
    segments=$(printf '%s\n' "$prefix"????????????????)
    TZ=UTC pg_waldump "$@" "$(echo "$segments" | head -n 1)" "$(echo "$segments" | tail -n 1)" 2>/dev/null || true
  done
}
# A target time stops before the next commit, and DROP DATABASE deletes its files before it commits. It begins with an INPLACE
# record in pg_database. This prints that record's LSN, if no commit lies between it and the target time.
start_of_drop() {
  until=$(tr -dc 0-9 </data/backup/until)
  start='' found='' is_late=''
  while IFS= read -r record; do
    case $record in
      *'desc: INPLACE'*) [ -n "$is_late$found" ] || start=$(echo "$record" | sed 's/.* lsn: \([^,]*\),.*/\1/') ;;
      *'desc: DROP'*) found=$start ;;
      *'desc: COMMIT'*)
        [ "$(echo "$record" | grep -oE '[0-9-]{10} [0-9:.]{12}' | head -n 1 | tr -dc 0-9)" -le "$until" ] || is_late=yes
        [ -n "$is_late" ] || start='' found=''
        ;;
    esac
  done
  echo "$found"
}
target="recovery_target_time = '$(sed 's/Z$/+00/' /data/backup/until)'"
if records --rmgr=Database | grep -q 'desc: DROP'; then
  lsn=$(records | grep -E 'desc: (COMMIT|DROP dir|INPLACE.* rel 1664/0/)' | grep -C 1 -v 'desc: COMMIT' | start_of_drop)
  [ -z "$lsn" ] || target=$(printf '%s\n' "recovery_target_lsn = '$lsn'" 'recovery_target_inclusive = off')
fi
# The replay of CREATE TABLESPACE is fatal if its directory is missing.
records --rmgr=Tablespace | sed -n 's|.* desc: CREATE [0-9]* "\(/data/.*\)"$|\1|p' | while IFS= read -r location; do
  mkdir -p "$location"
done
cd /data
cat >restored/recovery.signal <<CONF
restore_command = 'false'
recovery_target_timeline = '$timeline'
$target
recovery_target_action = 'promote'
hot_standby = off
CONF
# After a power loss, an empty file would mean a recovery without a target.
sync -f . restored/pg_wal/
