import { refuseEmpty } from '../../../members/scripts/voters.ts';
import { untilNamed } from '../../../members/scripts/wait-for-dns.ts';

/** How the process of a member is started: a shell script for the official image of ZooKeeper. */

export const ports = { client: 2181, peer: 2888, election: 3888, admin: 8080 };

/** Where a member keeps all that it has. */
export const dataFolder = '/data';

/** Where it finds its certificate, and where it puts that and its key into one file, as ZooKeeper wants them. */
export const tlsFolder = '/etc/zookeeper-tls';
export const tlsPair = `${dataFolder}/tls.pem`;

/** Whoever makes this file in the data folder of a member lets its next start go on without all others. */
export const aloneFile = 'alone';

/** How a server listens. */
export interface Listening {
  /** What ZooKeeper calls its port for clients. */
  port: string;
  settings: string[];
}

/**
 * Two limits let members find each other soon that start together: how long one waits before it tells its vote again, by default a minute;
 * and how long one that thinks it was elected waits for the others, by default as long as a copy of all data may take.
 *
 * `listening`: how its port for clients is called, and what else its configuration says of TLS. The arguments: the member's id, its host, and the
 * servers that it is to find, each as a line of ZooKeeper's configuration. The server notes itself who is a member from then on, in files whose newest its `zoo.cfg` names. One that is no member by that
 * begins as an observer, and gets the data of the others before it can have a vote.
 */
export const beginWith = ({ port, settings }: Listening): string => String.raw`set -eu
umask 077
cd ${dataFolder}
id=$1
name=${'$'}{2%%.*}
host=$2
own="server.$id=$host:${ports.peer}:${ports.election}"
shift 2
echo "$id" >myid

${refuseEmpty('version-2')}
members=$(sed -n 's/^dynamicConfigFile=//p' zoo.cfg 2>/dev/null || true)
if [ ! -s "$members" ]; then
  members=${dataFolder}/members.first
  printf '%s\n' "$@" >$members
fi
if [ -e ${aloneFile} ]; then
  # The end of the file's name is its version: the others would bring back an older one.
  # Whoever took part without it must not think that they have the same writes, so it goes on far after all that was elected.
  epoch=$(($(cat version-2/acceptedEpoch) + 100000))
  echo $epoch >version-2/acceptedEpoch
  members=${dataFolder}/members.$(printf %x $((epoch << 32)))
  echo "$own:participant" >"$members"
  rm -f zoo.cfg.dynamic.next
elif ! grep -q "^server\.$id=" "$members"; then
  { grep '^server' "$members"; echo "$own:observer"; } >members.new
  mv members.new members.joining
  members=${dataFolder}/members.joining
fi

[ ! -e ${tlsFolder}/tls.key ] || cat ${tlsFolder}/tls.key ${tlsFolder}/tls.crt >${tlsPair}
digest=$(printf 'super:%s' "$PASSWORD" | sha1sum | cut -c 1-40 | tr a-f A-F | basenc --base16 --decode | base64)
cat >zoo.cfg.new <<CFG
tickTime=2000
fastleader.maxNotificationInterval=1000
leader.maxTimeToWaitForEpoch=5000
initLimit=30
syncLimit=5
autopurge.purgeInterval=1
# The end of a session is one transaction with all its ephemeral nodes. No member reads one of over 2 MB otherwise (ZOOKEEPER-4306).
jute.maxbuffer.extrasize=67108864
$SETTINGS
dataDir=${dataFolder}
${port}=${ports.client}
${port}Address=0.0.0.0
admin.serverAddress=0.0.0.0
admin.serverPort=${ports.admin}
admin.rateLimiterIntervalInMS=0
admin.restore.enabled=false
4lw.commands.whitelist=conf, mntr, ruok, srvr
electionPortBindRetry=60
reconfigEnabled=true
standaloneEnabled=false
DigestAuthenticationProvider.superDigest=super:$digest
dynamicConfigFile=$members
${settings.join('\n')}
CFG
mv zoo.cfg.new zoo.cfg
rm -f ${aloneFile}
# Who returns has another address, and waits for those with higher ids to come to it there. Java would know the old one for 30 s.
printf 'networkaddress.cache.%s=0\n' ttl negative.ttl >java.security

# One that cannot find its own host when it starts may lead later without ever taking a write.
${untilNamed('"$host"')}
exec java -Djava.security.properties=${dataFolder}/java.security -cp "/conf:$(echo /apache-zookeeper-*/lib)/*" -XX:+ExitOnOutOfMemoryError \
  org.apache.zookeeper.server.quorum.QuorumPeerMain ${dataFolder}/zoo.cfg`;
