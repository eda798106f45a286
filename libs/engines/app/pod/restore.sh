#!/bin/sh
# Arguments: the data directory, the backup file, and the command of spec.load, which reads the file on stdin.
# The directory "backup" is renamed, since the application may use that name. The data is synced before the file is deleted.

set -e
cd "$1"
file=.quorate-restored/$2
shift 2
[ -d .quorate-restored ] || mv backup .quorate-restored
[ -e "$file" ] || exit 0
[ $# -gt 0 ] || { echo 'spec.load is missing: set it to the command that reads a backup, and delete this pod'; exit 1; }
"$@" <"$file"
sync -f . || sync
