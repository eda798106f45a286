import {
  type CertificateFiles,
  imageFor,
  isStrict,
  type MemberProcess,
  memberHost,
  type NewMember,
  ownPaths,
  passwordSecretName,
  pvcFor,
  type Rules,
  readinessBy,
  roleServiceName,
  script,
  type Template,
  tlsAnnotation,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { binding } from './binding.ts';
import { configText, settingsOf, startOnly } from './config.ts';
import type { RedisMemberStatus } from './facts.ts';
import { health } from './health.ts';
import { metrics } from './metrics.ts';
import { busPort, clientPort, sentinelPort, tlsPort } from './ports.ts';
import { missedAfterSeconds, noPrimary } from './primary/facts.ts';
import { primaryRole, replicaRole } from './primary/steps/plan.ts';
import { maxMembers, type RedisSpec, redisResource } from './resource.ts';
import { sentinelPodSettings, sentinelProcess } from './sentinel/pod.ts';
import { hasReplicaService, sentinelName } from './sentinel/spec.ts';
import { sourceSentinel, settingsOf as sourceSettingsOf } from './source/settings.ts';
import { cacheMembersIn, redisState } from './state.ts';
import { redisStep } from './steps/builder.ts';
import { isCache, wantedNodes } from './topology.ts';
import { tenantRules, withAclRules, withoutFunctionChanges } from './users.ts';

export const redisRules: Rules<RedisSpec, RedisMemberStatus, undefined> = {
  name: 'redis',
  resource: redisResource,
  tenants: tenantRules,
  binding,
  state: redisState,
  membersInState: cacheMembersIn,
  versions: ({ image }) => (/valkey/.test(image) ? versions.valkey : versions.redis),
  versionCheck: { command: 'redis-server --version', seriesParts: 2 },
  uid: 999,
  sizesMemory: true,
  metrics,
  podFields: ['sentinel'],
  authField: 'spec.password',
  switchesOver: true,
  sessions: {},
  hasChosenPrimary: true,
  durability: {
    syncs: ({ config = '' }) => /^appendfsync always$/m.test(config),
    isAsynchronous: true,
    shortfall: 'replication is asynchronous, so a failover can lose writes that WAIT has not acknowledged',
  },
  health,
  steps: redisStep.declarations,
  firstNumber: 1,
  mostMembers: maxMembers,
  progress: (report) =>
    report.ok && report.value.syncedMib
      ? `has received ${report.value.syncedMib} MiB of a full sync`
      : undefined,
  template,
  listed: (report) => (report.ok ? report.value.lost.map(({ name }) => name) : []),
  role: (report) => (report.ok ? (report.value.of === null ? 'primary' : 'replica') : undefined),
  lacksRoom: (report) => report.ok && report.value.lacksRoom === true && !report.value.diskError,
  restoreLogin:
    'restore the password of the user default; or restart the member with the password from its Secret: kubectl delete pod POD',
  hasTwoPasswords: true,
  takes: (text, before) => {
    const [after, present] = [settingsOf(text), settingsOf(before)];
    const names = [...new Set([...after.keys(), ...present.keys()])];
    // A removed setting needs a restart, because only a new process knows its default.
    return names.every(
      (name) => after.get(name) === present.get(name) || (after.has(name) && !startOnly.has(name)),
    );
  },
  source: { settings: sourceSettingsOf, companion: sourceSentinel },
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
    users: spec.users?.map((user) =>
      withAclRules(spec.protectFunctions ? withoutFunctionChanges(user) : user),
    ),
    backup,
    replaceAfter: spec.replaceAfter,
    ...imageFor(image),
    ports: { client: clientPort, bus: busPort },
    tlsPort,
    ...(spec.tls?.allowPlaintext && { plaintextPort: clientPort }),
    leavesTls: spec.tls === undefined,
    user: 'default',
    ...(!isCache(spec) && pvcFor(storage)),
    config: {
      path: 'spec.config',
      text: configText({ ...config, ...(isStrict(spec) && { appendfsync: 'always' }) }),
    },
    ...(spec.shards === 1
      ? { roles: [primaryRole, ...(hasReplicaService(spec) ? [replicaRole] : [])] }
      : { hasMemberAddresses: true }),
    ...(spec.sentinel && {
      companion: { name: sentinelName, port: sentinelPort },
      settings: sentinelPodSettings(spec),
    }),
    paths: ownPaths,
  };
}

export const tlsFolder = '/etc/redis-tls';

/** The TLS mode can change at runtime, so it is read on every start. */
const tlsPath = `metadata.annotations['${tlsAnnotation}']`;

const withTls = `-p ${tlsPort} --tls --cacert ${tlsFolder}/ca.crt`;

/** Uses a restricted user, because the password may have changed since the container started. */
const askHealth = (how: string): string =>
  `timeout 4 redis-cli -h "$POD_IP" ${how} --user health --pass any --no-auth-warning`;

/** How long an evicted primary with replicas waits for its switchover. */
export const preStopSeconds = 5;

/** A former primary runs for two more seconds, so that it refuses no connection while its Service still leads to it. */
const untilSwitchover = (ask: string): string =>
  `for turn in $(seq ${preStopSeconds * 5}); do ${ask} role | head -n 3 | tr '\\n' ' ' | grep -qE '^master [0-9]+ [^ ]' || break; sleep 0.2; done; [ "$turn" = 1 ] || sleep 2`;

const startScript = script('libs/engines/redis/pod/start.sh');

const wrapper = {
  paths: ['redis-cli', 'valkey-cli'].map((program) => `/usr/local/sbin/${program}`),
  script: script('libs/engines/redis/pod/client.sh'),
};

const checkScript = script('libs/engines/redis/pod/check-backup.sh');

export const checkBackup = (isInGroup: boolean): string => `is_cluster=${!isInGroup}\n${checkScript}`;

/** Optional, because a password can be enabled later. */
const passwordVariable = (cluster: string, name: string, key: string) => ({
  name,
  valueFrom: { secretKeyRef: { name: passwordSecretName(cluster), key, optional: true } },
});

/** Clients need no certificate. */
const tlsArguments = ({ certificate, key, authority }: CertificateFiles): string[] => [
  ...['--tls-port', String(tlsPort), '--tls-auth-clients', 'no'],
  ...['--tls-cert-file', `${tlsFolder}/${certificate}`, '--tls-key-file', `${tlsFolder}/${key}`],
  ...['--tls-ca-cert-file', `${tlsFolder}/${authority}`],
];

const inCluster = (host: string): string[] => [
  ...['--cluster-port', String(busPort), '--cluster-enabled', 'yes'],
  ...['--cluster-config-file', 'nodes.conf'],
  // Quorate places replicas, so Redis must not move them too.
  ...['--cluster-allow-replica-migration', 'no'],
  ...['--cluster-announce-ip', '$(POD_IP)', '--cluster-announce-hostname', host],
];

/** In single-primary mode, every server starts detached and rejects writes until it is promoted. */
const inGroup = [
  ...['--replicaof', ...noPrimary.map(String), '--replica-announce-ip', '$(POD_IP)'],
  ...['--min-replicas-to-write', '0', '--min-replicas-max-lag', String(missedAfterSeconds)],
  ...['--repl-ping-replica-period', '1'],
];

function process(member: NewMember<RedisSpec, undefined>): MemberProcess {
  const { name, number, cluster, spec } = member;
  const { tls, externalAddress } = member.template;
  const isInGroup = spec.shards === 1;
  const primary = `${roleServiceName(cluster.name, primaryRole)}.${cluster.namespace}.svc`;
  // A node that sees unserved slots rejects every command, and a new node cannot redirect clients. A disconnected
  // replica has stale data. A busy node stays ready.
  const [question, answer] = isInGroup
    ? ['role', '^(master|connected)$']
    : ['cluster info', 'cluster_state:ok'];
  const isReady = `${question} 2>&1 | grep -qE '${answer}|^BUSY |max number of clients'`;
  const { files, isOnly } = tls?.members ?? {};
  // Only clients use it. Its first label is the member's name either way, which facts.ts relies on.
  const hostname = externalAddress?.split(':')[0] ?? (files ? memberHost(cluster, number) : name);
  return {
    command: [
      ...[
        'sh',
        '-c',
        startScript,
        'redis-server',
        '--port',
        String(isOnly ? 0 : clientPort),
        '--bind',
        '0.0.0.0',
      ],
      ...(files ? tlsArguments(files) : []),
      // Access to the pod is controlled by the network.
      ...['--protected-mode', 'no', '--dir', '/data'],
      // A primary that restarts empty before a failover would wipe its replicas too.
      ...(isCache(spec) ? [] : ['--appendonly', 'yes']),
      // By default a primary waits 5 s for more replicas before a sync, and no failover is possible meanwhile.
      ...['--repl-diskless-sync-delay', '0'],
      ...(isInGroup ? inGroup : inCluster(hostname)),
    ],
    restore: ['sh', '-c', checkBackup(isInGroup)],
    variables: [
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      { name: 'POD_UID', valueFrom: { fieldRef: { fieldPath: 'metadata.uid' } } },
      ...(isCache(spec) ? [{ name: 'IS_CACHE', value: 'yes' }] : []),
      ...(isInGroup ? [{ name: 'PRIMARY', value: primary }] : []),
      ...(files ? [{ name: 'MEMBER_TLS', valueFrom: { fieldRef: { fieldPath: tlsPath } } }] : []),
      // redis-cli reads this variable.
      passwordVariable(cluster.name, 'REDISCLI_AUTH', 'password'),
      passwordVariable(cluster.name, 'NEXT_PASSWORD', 'next'),
      passwordVariable(cluster.name, 'PREVIOUS_PASSWORD', 'previous'),
    ],
    dataFolder: '/data',
    ...(files && { secrets: { [tlsFolder]: files.secret } }),
    ...(isOnly && { wrapper }),
    ...(spec.sentinel && { companion: sentinelProcess(member, spec.sentinel) }),
    beforeEnd: ['sh', '-c', untilSwitchover(askHealth(files ? withTls : ''))],
    readinessProbe: readinessBy(`${askHealth(files ? withTls : '')} ${isReady}`),
    // Redis logs an error for every TCP probe of its TLS port.
    ...(!files && { startupProbe, livenessProbe }),
  };
}

/** Effectively no time limit: killing a slow start would only repeat it. */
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
