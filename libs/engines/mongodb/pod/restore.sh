#!/bin/sh
# Lays out a backup as a dump directory, and runs mongorestore against a mongod on a Unix socket. The arguments go to mongod.

set -eu
umask 077
. libs/engines/mongodb/pod/fit-node.sh
cd /var/lib/mongodb
[ -e backup/oplog.bson ] || exit 0
rm -rf restored
mkdir -p restored/dump
ln backup/oplog.bson restored/dump
for file in backup/*.*.*; do
  name=${file#backup/}
  mkdir -p "restored/dump/${name%%.*}"
  own=${name#*.}
  # mongorestore recognizes a truncated collection name by this marker and a length of 238.
  case $own in %24*) own=$(printf %238s "${own%%.*}" | tr ' ' x).${own#*.} ;; esac
  ln "$file" "restored/dump/${name%%.*}/$own"
done
socket=$PWD/restored/only.sock
mongod --dbpath restored --bind_ip "$socket" --fork --logpath restored/log "$@" >/dev/null ||
  { tail -n 3 restored/log; exit 1; }
mongorestore --uri "mongodb://$(printf %s "$socket" | sed 's|/|%2F|g')" --quiet --oplogReplay --bypassDocumentValidation --dir restored/dump
mongod --dbpath restored --shutdown >/dev/null
rm -rf restored/dump restored/log
