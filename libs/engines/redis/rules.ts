import { passwordSecretName } from '../../members/auth/password.ts';
import { claimFor, memberHost, ownPaths, type Rules, type Template } from '../../members/index.ts';
import { roleServiceName } from '../../members/names.ts';
import { readinessBy } from '../../members/objects/probe.ts';
import type { MemberProcess, NewMember } from '../../members/rules.ts';
import { script } from '../../members/scripts/load.ts';
import { type CertificateFiles, tlsAnnotation } from '../../members/tls/certificates.ts';
import { versions } from '../versions.ts';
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

const begin = script('libs/engines/redis/pod/start.sh');

const checkScript = script('libs/engines/redis/pod/check-backup.sh');

export const checkBackup = (isInGroup: boolean): string => `is_cluster=${!isInGroup}\n${checkScript}`;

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
