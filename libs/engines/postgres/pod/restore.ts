import { fileBytes } from '../backup/wal-files.ts';
import { backupName, dataFolder, programs, restoredFolder } from './files.ts';

/**
 * Unpacks a backup that is there. PostgreSQL reads no data of another major version. Where there is a log that brings it to a moment, its
 * first start reads that, by the settings in `recovery.signal`.
 */
export const unpack = `set -e
cd ${dataFolder}
[ -e backup/${backupName} ] || exit 0
rm -rf ${restoredFolder}
mkdir -m 700 ${restoredFolder}
tar --extract --file=backup/${backupName} --directory=${restoredFolder}
has=$(cat ${restoredFolder}/PG_VERSION)
${programs}
case "$(postgres --version)" in
  *" $has."*) ;;
  *) echo "the backup is of PostgreSQL $has, and this is $(postgres --version): set spec.version to one of $has"; exit 1 ;;
esac
for archive in backup/[0-9]*.tar; do
  [ -e "$archive" ] || continue
  oid=$(basename "$archive" .tar)
  location=$(sed -n "s/^$oid //p" ${restoredFolder}/tablespace_map)
  case $location in
    '') location=${restoredFolder}/pg_tblspc/$oid ;;
    ${dataFolder}/*) ;;
    # Nothing else outlives the container.
    *) location=${dataFolder}/tablespaces/$oid; sed -i "s|^$oid .*|$oid $location|" ${restoredFolder}/tablespace_map ;;
  esac
  mkdir -p "$location"
  tar --extract --file="$archive" --directory="$location"
done
[ -e backup/log ] || exit 0
timeline=current
cd backup/log
for file in *; do
  # Days of it may not fit in twice. Not every volume has links.
  ln -f "$file" ../../${restoredFolder}/pg_wal/ 2>/dev/null || cp "$file" ../../${restoredFolder}/pg_wal/
  case "$file" in
    *.history) timeline=0x\${file%.history} ;;
    # It reads whole files only.
    *) truncate -s ${fileBytes} ../../${restoredFolder}/pg_wal/"$file" ;;
  esac
done
cd ../..
cat >${restoredFolder}/recovery.signal <<CONF
restore_command = 'false'
recovery_target_timeline = '$timeline'
recovery_target_time = '$(sed 's/Z$/+00/' backup/until)'
recovery_target_action = 'promote'
hot_standby = off
CONF`;
