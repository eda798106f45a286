#!/bin/sh
# Builds a data directory from a backup, with a mongod on a Unix socket. The arguments go to mongod.

set -eu
umask 077
. libs/engines/mongodb/pod/fit-node.sh
cd /var/lib/mongodb
[ -e backup/oplog.bson ] && [ ! -e db ] || exit 0
rm -rf restored
mkdir -p restored/dump
socket=$PWD/restored/only.sock
# A physical backup has no second copy, so an interrupted restore goes on with the same files.
data=backup/db
[ -d $data ] || data=restored
start() {
  mongod --dbpath $data --bind_ip "$socket" --fork --logpath restored/log "$@" >/dev/null ||
    { tail -n 3 restored/log; exit 1; }
}
if [ $data = backup/db ] && [ ! -e backup/recovered ]; then
  # A standalone server would skip the writes after the last checkpoint.
  start --setParameter recoverFromOplogAsStandalone=true --setParameter takeUnstableCheckpointOnShutdown=true "$@"
  mongod --dbpath $data --shutdown >/dev/null
  touch backup/recovered
  sync backup
fi
ln backup/oplog.bson restored/dump
for file in backup/*.*.*; do
  [ -e "$file" ] || continue
  name=${file#backup/}
  mkdir -p "restored/dump/${name%%.*}"
  own=${name#*.}
  # mongorestore recognizes a truncated collection name by this marker and a length of 238.
  case $own in %24*) own=$(printf %238s "${own%%.*}" | tr ' ' x).${own#*.} ;; esac
  ln "$file" "restored/dump/${name%%.*}/$own"
done
# MongoDB 8.3 no longer stores {_id: "authSchema", currentVersion: 5}, and mongorestore refuses users without it.
versions=restored/dump/admin/system.version.bson
if [ -e $versions ] && ! grep -qa authSchema $versions; then
  rm $versions
  printf '\055\0\0\0\2_id\0\13\0\0\0authSchema\0\20currentVersion\0\5\0\0\0\0' | cat backup/admin.system.version.bson - >$versions
fi
load() {
  mongorestore --uri "mongodb://$(printf %s "$socket" | sed 's|/|%2F|g')" --oplogReplay --bypassDocumentValidation "$@" 2>restored/log.load ||
    { tail -n 3 restored/log.load; exit 1; }
}
# Sends a file of the wire protocol, because not every image has a MongoDB shell. A repeated command finds its object gone.
# Prints the replay's progress, if the reply has it.
send() {
  perl -MIO::Socket::UNIX -e 'my $server = IO::Socket::UNIX->new(shift) or die "$!\n"; local $/; print $server <STDIN>;
    read($server, my $size, 4) == 4 or die "mongod has ended\n"; read($server, my $reply, unpack("V", $size) - 4);
    die "$1\n" if $reply !~ /(Namespace|Index)NotFound/ && $reply =~ /errmsg\0.{4}([^\0]*)/s;
    print $1 if $reply =~ /(\d+\.bson\@\d+)/' "$socket" <"$1"
}
# The oplog has the deletions of expired documents, and may still update others.
start --setParameter ttlMonitorEnabled=false "$@"
[ $data = backup/db ] || load --dir restored/dump
# For PITR, see backup/replay.ts.
mkdir restored/dump/empty
replay() {
  progress=
  [ ! -e backup/log/progress ] || progress=$(send backup/log/progress)
  rest=$1
  if [ "backup/log/${progress%@*}" = "$1" ]; then
    rest=restored/log.bson
    tail -c "+$((${progress#*@} + 1))" "$1" >$rest
  fi
  load --oplogFile "$rest" --dir restored/dump/empty
}
for file in backup/log/*.*; do
  [ -e "$file" ] || continue
  case $file in *.bson) replay "$file" ;; *) send "$file" ;; esac
  # A restart must not replay this file again.
  if [ $data = backup/db ]; then
    send backup/log/fsync
    rm "$file"
    sync backup/log
  fi
done
# This drops the replica set's config. Without that, a restart would drop the temporary collections of a half-replayed $out.
[ $data != backup/db ] || load --dir restored/dump
mongod --dbpath $data --shutdown >/dev/null
rm -rf restored/dump restored/log*
