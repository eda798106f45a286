import { passwordLine, passwordSecretName } from '../../members/auth/password.ts';
import { claimFor, memberHost, ownPaths, type Rules, type Template } from '../../members/index.ts';
import { roleServiceName } from '../../members/names.ts';
import { readinessBy } from '../../members/objects/probe.ts';
import type { MemberProcess, NewMember } from '../../members/rules.ts';
import { type CertificateFiles, tlsAnnotation } from '../../members/tls/certificates.ts';
import { versions } from '../versions.ts';
import { ownUser } from './account.ts';
import { configText, settingsOf, startOnly } from './config.ts';
import type { RedisSaid } from './facts.ts';
import { busPort, clientPort, tlsPort } from './ports.ts';
import { missedAfterSeconds, nobody } from './primary/facts.ts';
import { primaryRole } from './primary/steps/plan.ts';
import { mostMembers, type RedisSpec, redisResource } from './resource.ts';
import { wantedNodes } from './topology.ts';

/** What has to be known of Redis to make its nodes. */
export const redisRules: Rules<RedisSpec, RedisSaid, undefined> = {
  name: 'redis',
  resource: redisResource,
  versions: ({ image }) => (/valkey/.test(image) ? versions.valkey : versions.redis),
  firstNumber: 1,
  mostMembers,
  template,
  listed: (said) => (said.ok ? said.value.lost.map(({ name }) => name) : []),
  role: (said) => (said.ok ? (said.value.of === null ? 'primary' : 'replica') : undefined),
  lacksRoom: (said) => said.ok && said.value.lacksRoom === true,
  restoreLogin:
    'put back the password of the user default; or let the member start with that of its Secret: kubectl delete pod POD',
  takes: (text, before) => {
    const [after, present] = [settingsOf(text), settingsOf(before)];
    const names = [...new Set([...after.keys(), ...present.keys()])];
    // What is no longer asked for goes back to what Redis begins with, which only a new process knows.
    return names.every(
      (name) => after.get(name) === present.get(name) || (after.has(name) && !startOnly.has(name)),
    );
  },
  process,
};

function template(spec: RedisSpec): Template {
  const { version, image, storage, config, password, backup, pod = {}, paused } = spec;
  return {
    members: wantedNodes(spec),
    version,
    paused,
    pod,
    password,
    backup,
    replaceAfter: spec.replaceAfter,
    imageOf: (tag) => `${image}:${tag}`,
    ports: { client: clientPort, bus: busPort },
    tlsPort,
    leavesTls: spec.tls === undefined,
    user: 'default',
    ...claimFor(storage),
    config: { path: 'spec.config', text: configText(config) },
    ...(spec.shards === 1 && { roles: [primaryRole] }),
    paths: ownPaths,
  };
}

/** Where a member finds its certificates. */
export const tlsFolder = '/etc/redis-tls';

/** How it speaks TLS may change while it runs, and is read whenever it starts. */
const tlsPath = `metadata.annotations['${tlsAnnotation}']`;

/** How redis-cli comes to a member with TLS. */
const withTls = `-p ${tlsPort} --tls --cacert ${tlsFolder}/ca.crt`;

/** As a user who may know nothing else: the password may have changed since the container was started. */
const askHealth = (how: string): string =>
  `timeout 4 redis-cli -h "$POD_IP" ${how} --user health --pass any --no-auth-warning`;

/** For so long an evicted primary that has replicas waits for its switchover, in seconds. */
export const preStopSeconds = 5;

const untilSwitchover = (ask: string): string =>
  `for turn in $(seq ${preStopSeconds * 5}); do ${ask} role | head -n 3 | tr '\\n' ' ' | grep -qE '^master [0-9]+ [^ ]' || break; sleep 0.2; done`;

/** How soon a primary that does not answer counts as failed, in milliseconds; its successor is elected soon after. */
const nodeTimeoutMs = 5000;

/** Where the official image of Redis 8 has JSON, Search, TimeSeries and Bloom. */
const modulesFolder = '/usr/local/lib/redis/modules';

/**
 * Writes the file that Redis begins with: the settings, who may come, and how a replica comes to its primary. Any byte may be
 * in a password, so they stand there as numbers. The arguments come after the file, and so before what it says.
 */
const begin = String.raw`umask 077
case "$SETTINGS" in *'${passwordLine}'*)
  if ! printenv REDISCLI_AUTH >/dev/null; then
    echo 'its password is gone, and it does not let everybody in: see what the resource says' >&2
    exit 1
  fi ;;
# A Secret of that name may be somebody else's.
*) unset REDISCLI_AUTH NEXT_PASSWORD PREVIOUS_PASSWORD ;;
esac
# Whoever tells clients to come with TLS comes to the others with it, too.
secure=no
# No certificate is good for the address of a pod, so clients are sent to names as soon as all nodes have told theirs.
endpoint=ip
how=
case "$MEMBER_TLS" in *'"clients"'*)
  secure=yes
  endpoint=hostname
  how='${withTls}' ;;
esac
# Told by Quorate to copy, in this very pod, and started again since: it takes over from nobody before it is told anew. So its
# primary need not wait for copies, whether anybody is there to tell it or not.
if [ -n "$PRIMARY" ] && grep -qsx "# $POD_UID" /data/redis.conf &&
  grep '^replicaof ' /data/redis.conf | grep -qvx 'replicaof ${nobody.join(' ')}'; then
  timeout 4 redis-cli -h "$PRIMARY" $how --no-auth-warning config set min-replicas-to-write 0
fi
hex() { printf %s "$1" | od -An -v -tx1 | tr -d '\n' | sed 's/ /\\x/g'; }
{
  printf '# %s\n' "$POD_UID"
  # Its log has everything. By default it would write all keys to another file, too, now and then and before it ends.
  printf 'save ""\n'
  printf '%s' "$SETTINGS"
  # As the image's entrypoint does. A module that is loaded twice stops the server.
  for module in ${modulesFolder}/*.so; do
    case "$SETTINGS" in *"/$(basename "$module")"*) continue ;; esac
    [ ! -s "$module" ] || [ ! -x "$module" ] || printf 'loadmodule %s\n' "$module"
  done
  [ -z "$MEMBER_TLS" ] || printf 'tls-cluster %s\ntls-replication %s\ncluster-preferred-endpoint-type %s\n' \
    "$secure" "$secure" "$endpoint"
  printf 'user health on nopass +cluster|info +role\n'
  if [ -n "$REDISCLI_AUTH" ]; then
    printf 'masterauth "%s"\n' "$(hex "$REDISCLI_AUTH")"
    for user in default ${ownUser}; do
      printf 'user %s on ~* &* +@all' $user
      for each in "$REDISCLI_AUTH" "$NEXT_PASSWORD" "$PREVIOUS_PASSWORD"; do
        [ -z "$each" ] || printf ' ">%s"' "$(hex "$each")"
      done
      printf '\n'
    done
  fi
} >/data/redis.conf && exec redis-server /data/redis.conf "$@"`;

/**
 * Redis reads the backup before it begins with it. Of what a newer version wrote, or of several databases in a Redis Cluster, it
 * would only crash, again and again.
 */
export const checkBackup = (isInGroup: boolean): string => `for file in /data/backup/*.rdb; do
  [ -e "$file" ] || continue
  # It would not look for the data in appendonlydir, and start empty.
  case $(redis-server --version) in *' v='[1-6].*)
    echo 'a restore needs Redis 7.0 or later: set spec.version of the new cluster'
    exit 1 ;;
  esac
  said="$(redis-check-rdb "$file")" || {
    echo "this version of Redis cannot read the backup: $(echo "$said" | grep '^.offset' | tail -n 1)"
    exit 1
  }
  ${isInGroup ? ':' : oneDatabase}
done`;

const oneDatabase = `case "$said" in *'Selecting DB ID '[1-9]*)
    echo 'the backup has keys in several databases, and a Redis Cluster has only one: restore it with shards: 1'
    exit 1 ;;
  esac`;

/** Whether it is there at the start or not: a cluster may get its password later. */
const passwordVariable = (cluster: string, name: string, key: string) => ({
  name,
  valueFrom: { secretKeyRef: { name: passwordSecretName(cluster), key, optional: true } },
});

/** What it needs to speak TLS. Its own certificate is for the others; clients need none. */
const speakingTls = ({ certificate, key, authority }: CertificateFiles): string[] => [
  ...['--tls-port', String(tlsPort), '--tls-auth-clients', 'no'],
  ...['--tls-cert-file', `${tlsFolder}/${certificate}`, '--tls-key-file', `${tlsFolder}/${key}`],
  ...['--tls-ca-cert-file', `${tlsFolder}/${authority}`],
];

/** What a node of a Redis Cluster is started with. */
const inCluster = (host: string): string[] => [
  ...['--cluster-port', String(busPort), '--cluster-enabled', 'yes'],
  ...['--cluster-config-file', 'nodes.conf', '--cluster-node-timeout', String(nodeTimeoutMs)],
  // What is moved where is decided here, and not by Redis as well.
  ...['--cluster-allow-replica-migration', 'no'],
  ...['--cluster-announce-ip', '$(POD_IP)', '--cluster-announce-hostname', host],
];

/** What one primary and its replicas are started with: whoever begins takes no writes until it is told to lead. */
const inGroup = [
  ...['--replicaof', ...nobody.map(String), '--replica-announce-ip', '$(POD_IP)'],
  ...['--min-replicas-to-write', '0', '--min-replicas-max-lag', String(missedAfterSeconds)],
  ...['--repl-ping-replica-period', '1'],
];

function process({
  name,
  number,
  cluster,
  spec,
  template: { tls },
}: NewMember<RedisSpec, undefined>): MemberProcess {
  const isInGroup = spec.shards === 1;
  const primary = `${roleServiceName(cluster.name, primaryRole)}.${cluster.namespace}.svc`;
  // A node that finds slots unserved refuses every command; one that is new has nobody to refer a client to. A replica that
  // copies nobody has old data. A busy one stays as it is.
  const [question, answer] = isInGroup
    ? ['role', '^(master|connected)$']
    : ['cluster info', 'cluster_state:ok'];
  const isReady = `${question} 2>&1 | grep -qE '${answer}|^BUSY |max number of clients'`;
  const { files, isOnly } = tls?.members ?? {};
  return {
    command: [
      ...['sh', '-c', begin, 'redis-server', '--port', String(isOnly ? 0 : clientPort), '--bind', '0.0.0.0'],
      ...(files ? speakingTls(files) : []),
      // Who may reach a pod is for the network to say.
      ...['--protected-mode', 'no', '--dir', '/data'],
      // A primary that comes back without its keys, before anybody has missed it, would have its replica drop them, too.
      ...['--appendonly', 'yes'],
      // A primary would wait 5 s for more replicas to copy it, and for so long nobody could take over from it.
      ...['--repl-diskless-sync-delay', '0'],
      ...(isInGroup ? inGroup : inCluster(files ? memberHost(cluster, number) : name)),
    ],
    restore: ['sh', '-c', checkBackup(isInGroup)],
    variables: [
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      { name: 'POD_UID', valueFrom: { fieldRef: { fieldPath: 'metadata.uid' } } },
      ...(isInGroup ? [{ name: 'PRIMARY', value: primary }] : []),
      ...(files ? [{ name: 'MEMBER_TLS', valueFrom: { fieldRef: { fieldPath: tlsPath } } }] : []),
      // By this name redis-cli finds it.
      passwordVariable(cluster.name, 'REDISCLI_AUTH', 'password'),
      passwordVariable(cluster.name, 'NEXT_PASSWORD', 'next'),
      passwordVariable(cluster.name, 'PREVIOUS_PASSWORD', 'previous'),
    ],
    dataFolder: '/data',
    ...(files && { secrets: { [tlsFolder]: files.secret } }),
    beforeEnd: ['sh', '-c', untilSwitchover(askHealth(files ? withTls : ''))],
    readinessProbe: readinessBy(`${askHealth(files ? withTls : '')} ${isReady}`),
    // It logs an error for everybody who comes to its port for TLS and says nothing.
    ...(!files && { startupProbe, livenessProbe }),
  };
}

/** However long it takes to begin: to end it before would only begin that anew. */
const startupProbe = {
  tcpSocket: { port: clientPort },
  periodSeconds: 1,
  timeoutSeconds: 3,
  failureThreshold: 1_000_000,
};

const livenessProbe = {
  tcpSocket: { port: clientPort },
  periodSeconds: 10,
  timeoutSeconds: 5,
  failureThreshold: 3,
};
