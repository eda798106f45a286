import { refuseEmpty } from '../../../members/scripts/voters.ts';
import { untilNamed } from '../../../members/scripts/wait-for-dns.ts';
import { quiesceSetting } from '../config.ts';

/** How the process of a member is started, and how it gets a backup: shell scripts, which any image of MongoDB can run. */

/**
 * Where a member keeps all that it has. Below /data an image of MongoDB declares volumes of its own, which would hide what is kept
 * there, and end with the container.
 */
export const dataFolder = '/var/lib/mongodb';

/** Of a backup: what a database is made in, below that. */
export const restoredFolder = 'restored';

/** Where it finds its certificates, and where it puts them into one file, as MongoDB wants them. */
export const tlsFolder = '/etc/mongodb-tls';
export const tlsPair = `${dataFolder}/tls.pem`;

/** What every `mongod` needs of its environment, whatever the node is like. */
export const fitNode = String.raw`# containerd 2 leaves a soft limit of 1024 open files, which a few hundred connections or collections exhaust.
ulimit -S -n "$(ulimit -H -n)" || true
# The image of 8.0 turns on tcmalloc's per-CPU caches. With them mongod refuses to start, or crashes, on Linux 6.19 and later.
if [ "$(printf '6.19\n%s\n' "$(uname -r)" | sort -V | head -n 1)" = 6.19 ] && tunables=$(printenv GLIBC_TUNABLES); then
  GLIBC_TUNABLES=$(echo "$tunables" | sed 's/glibc.pthread.rseq=0/glibc.pthread.rseq=1/')
fi`;

/**
 * The arguments: the member's host, and what mongod gets. Only root can give the user of the image a volume that belongs to somebody
 * else.
 */
export const begin = `set -eu
umask 077
${fitNode}
host=$1
name=\${host%%.*}
shift
cd ${dataFolder}
${refuseEmpty('db')}
mkdir -p db
# Kubernetes may have let a group read it.
rm -f key
printf %s "$KEY" >key
printf %s "$SETTINGS" >mongod.conf
# 4.4 ends at once, and refuses this setting. Only the image can tell: in an upgrade, all members are given the same settings.
case $(mongod --version) in 'db version v4.'*) sed -i 's/"${quiesceSetting}":[^,]*,//' mongod.conf ;; esac
for part in crt key; do
  [ ! -e ${tlsFolder}/tls.$part ] || { cat ${tlsFolder}/tls.$part; echo; }
done >tls.pem
as=
if [ "$(id -u)" = 0 ] && command -v gosu >/dev/null; then
  chown mongodb . key mongod.conf tls.pem
  [ "$(stat -c %U db)" = mongodb ] || chown -R mongodb db
  as='gosu mongodb'
fi
# One that cannot find its own host when it starts takes itself for no member, until another one comes to it.
${untilNamed('"$host"')}
exec $as mongod --config mongod.conf --dbpath db --keyFile key "$@"`;

/** Lays out a backup as a dump directory, and runs mongorestore against a mongod on a Unix socket. The arguments go to mongod. */
export const restore = `set -eu
umask 077
${fitNode}
cd ${dataFolder}
[ -e backup/oplog.bson ] || exit 0
rm -rf ${restoredFolder}
mkdir -p ${restoredFolder}/dump
ln backup/oplog.bson ${restoredFolder}/dump
for file in backup/*.*.*; do
  name=\${file#backup/}
  mkdir -p "${restoredFolder}/dump/\${name%%.*}"
  own=\${name#*.}
  # It knows a shortened name by this mark, and by a length of 238.
  case $own in %24*) own=$(printf %238s "\${own%%.*}" | tr ' ' x).\${own#*.} ;; esac
  ln "$file" "${restoredFolder}/dump/\${name%%.*}/$own"
done
socket=$PWD/${restoredFolder}/only.sock
mongod --dbpath ${restoredFolder} --bind_ip "$socket" --fork --logpath ${restoredFolder}/log "$@" >/dev/null ||
  { tail -n 3 ${restoredFolder}/log; exit 1; }
mongorestore --uri "mongodb://$(printf %s "$socket" | sed 's|/|%2F|g')" --quiet --oplogReplay --bypassDocumentValidation --dir ${restoredFolder}/dump
mongod --dbpath ${restoredFolder} --shutdown >/dev/null
rm -rf ${restoredFolder}/dump ${restoredFolder}/log`;
