import {
  imageFor,
  logVolumeFor,
  type MemberProcess,
  memberHost,
  type NewMember,
  passwordSecretName,
  type Rules,
  readinessBy,
  rotationVariables,
  script,
  startsListeningOn,
  type Template,
  withArchive,
  withOptionalPvcs,
  withOptions,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { binding } from './binding.ts';
import { canApplyOnline } from './config.ts';
import { hasMajority, isServing, type MysqlStatus } from './facts.ts';
import { health } from './health.ts';
import { metrics } from './metrics.ts';
import {
  clientFile,
  clientPort,
  dataFolder,
  fromSnapshot,
  restore,
  startScript,
  tlsFolder,
} from './pod/start.ts';
import { tie } from './replication.ts';
import { type MysqlSpec, maxMembers, mysqlResource } from './resource.ts';
import { writesAt } from './situations/source.ts';
import { settingsOf } from './source/settings.ts';
import { mysqlStep } from './steps/builder.ts';
import { tlsOptions } from './tls.ts';
import { roles } from './topology.ts';
import { tenantRules, withLocale } from './users.ts';

export { roles };

export const mysqlRules: Rules<MysqlSpec, MysqlStatus> = {
  name: 'mysql',
  binding,
  resource: mysqlResource,
  tenants: tenantRules,
  versions: () => versions.mysql,
  versionCheck: { command: "mysqld --version | grep -o 'Ver .*'", seriesParts: 2 },
  inert: { server: 'the event scheduler and FEDERATED tables' },
  uid: 999,
  sizesMemory: true,
  metrics,
  switchesOver: true,
  sessions: { writesAt },
  durability: {
    syncs: ({ config = '' }) => !/^(sync_binlog|innodb_flush_log_at_trx_commit)=(?!1$)/m.test(config),
    shortfall:
      "a majority has them in memory, so only a power loss of all nodes together with the primary's volume loses any",
  },
  health,
  steps: mysqlStep.declarations,
  usesKernelKeepalive: true,
  rotatesMembersPassword: true,
  firstNumber: 1,
  logFiles: /binlog/,
  podFields: [
    'storage.log',
    'repository',
    'resources',
    'nodeSelector',
    'affinity',
    'tolerations',
    'securityContext',
    'imagePullSecret',
    'sslSecret',
    'hostNetwork',
    'innodbOnly',
    'convertToInnodb',
  ],
  mostMembers: maxMembers,
  progress: (report) =>
    report.ok && report.value.clonedPercent
      ? `has cloned ${report.value.clonedPercent}% of its donor`
      : undefined,
  formerLabels: ({ name }) => ({ 'v1alpha1.mysql.oracle.com/cluster': name }),
  template: withOptionalPvcs(template),
  listed: (report) =>
    report.ok && hasMajority(report.value) ? report.value.group.map(({ name }) => name) : undefined,
  serves: (report) => report.ok && isServing(report.value),
  tie,
  lacksRoom: (report) => report.ok && report.value.lacksRoom === true,
  refusesWrites: (report) => report.ok && report.value.refusesWrites === true,
  howToUnlock: (report) =>
    report.ok && report.value.isLocked ? 'end the session that ran FLUSH TABLES WITH READ LOCK' : undefined,
  role: (report) =>
    report.ok && isServing(report.value)
      ? report.value.isPrimary
        ? roles.primary
        : roles.replica
      : undefined,
  hasTwoPasswords: true,
  takes: canApplyOnline,
  source: { program: 'mysqldump', settings: settingsOf },
  restoreLogin:
    'each member restores the account at startup. Restart them one at a time: kubectl delete pod POD',
  process,
};

function template(spec: MysqlSpec): Template {
  const { members, version, repository, paused, storage, pod = {}, resources } = spec;
  const { users, databases, backup } = spec;
  const { name: secret, secretKey } = spec.rootPasswordSecret ?? {};
  const { nodeSelector, affinity, tolerations, securityContext, imagePullSecret } = spec;
  const given = {
    nodeSelector,
    affinity,
    tolerations,
    securityContext,
    imagePullSecrets: imagePullSecret,
    resources: resources?.server,
  };
  const asked = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== undefined));
  return {
    members,
    version,
    paused,
    users: users?.map(withOptions),
    databases: databases?.map(withLocale),
    // The binlog is archived from a single primary.
    backup: spec.multiMaster ? backup : withArchive(backup),
    pod: { ...asked, ...pod },
    replaceAfter: spec.replaceAfter,
    ...imageFor(repository),
    ports: { client: clientPort },
    user: 'root',
    tlsOption: 'ssl-mode=VERIFY_IDENTITY',
    password: { secret, ...(secretKey !== undefined && { secretKey }), members: true },
    claim: spec.volumeClaimTemplate.spec,
    maxSize: storage?.max,
    ...logVolumeFor(storage?.log),
    keepAfterDelete: storage?.keepAfterDelete?.toString(),
    // runbook.ts adds the ConfigMap's settings.
    config: { path: 'my.cnf', text: '' },
    settings: {
      'spec.config': spec.config?.name,
      'spec.sslSecret': spec.sslSecret?.name,
      'spec.baseServerId': spec.baseServerId,
      'spec.hostNetwork': spec.hostNetwork,
      'spec.innodbOnly': spec.innodbOnly,
      'spec.convertToInnodb': spec.convertToInnodb,
      'spec.source.tls': spec.source?.tls ? (spec.source.secret ?? true) : undefined,
    },
    roles: Object.values(roles),
    paths: {
      version: 'spec.version',
      image: 'spec.repository',
      variables: 'spec.pod.env',
      claim: 'spec.volumeClaimTemplate',
    },
  };
}

/**
 * A commit can wait forever for its binlog group commit ticket, which blocks all later writes. Seen with 9.6.0 after
 * other members joined. A restart fixes it. A long statement also waits there briefly. An applier thread's time is the
 * age of its transaction, so its wait is read from the coordinator thread instead.
 */
const isStuck = `SELECT 'a commit hangs' FROM information_schema.processlist
  WHERE state = 'Waiting for Binlog Group Commit ticket' AND (command = 'Query' AND time > 30 OR EXISTS (SELECT 1
  FROM information_schema.processlist WHERE state = 'Waiting for dependent transaction to commit' AND time > 30)) LIMIT 1`;

/** Prints nothing on a timeout: a busy server is not a dead one. */
const asked = (question: string): string =>
  `timeout 4 mysql --defaults-file=${clientFile} --skip-column-names --execute "${question}"`;

const readiness = script('libs/engines/mysql/pod/readiness.sh');

/** The channel needs the source's CA in a file. The Secret is optional, because it may be deleted after a migration. */
const sourceAuthority = ({ source }: MysqlSpec): object[] =>
  source?.tls && source.secret
    ? [
        {
          name: 'SOURCE_CA',
          valueFrom: { secretKeyRef: { name: source.secret, key: 'ca.crt', optional: true } },
        },
      ]
    : [];

function process({ cluster, spec, number, template: { tls } }: NewMember<MysqlSpec, unknown>): MemberProcess {
  const secret = (name: string, key: string, optional = false) => ({
    name,
    valueFrom: { secretKeyRef: { name: passwordSecretName(cluster.name), key, optional } },
  });
  const settings = spec.config
    ? { valueFrom: { configMapKeyRef: { name: spec.config.name, key: 'my.cnf' } } }
    : { value: '' };
  const certificate = tls?.members?.files.secret ?? spec.sslSecret?.name;
  const serverId = String(spec.baseServerId + number);
  return {
    command: ['sh', '-c', startScript, 'mysql', serverId, memberHost(cluster, number), cluster.uid],
    variables: [
      secret('PASSWORD', 'password'),
      secret('NEXT_PASSWORD', 'next', true),
      secret('PREVIOUS_PASSWORD', 'previous', true),
      secret('MEMBERS_PASSWORD', 'members'),
      ...rotationVariables(cluster.name),
      { name: 'MY_CNF', ...settings },
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      ...(tls ? [{ name: 'TLS_OPTIONS', value: tlsOptions(tls).join('\n') }] : []),
      ...(spec.innodbOnly || spec.convertToInnodb ? [{ name: 'INNODB_ONLY', value: 'yes' }] : []),
      ...(spec.convertToInnodb ? [{ name: 'CONVERTS_TO_INNODB', value: 'yes' }] : []),
      ...sourceAuthority(spec),
    ],
    dataFolder,
    restore: ['sh', '-c', restore],
    fromSnapshot: [fromSnapshot],
    ...(spec.hostNetwork && { hasHostNetwork: true }),
    ...(certificate !== undefined && { secrets: { [tlsFolder]: certificate } }),
    // A member outside the group has stale data or none.
    readinessProbe: readinessBy(readiness),
    startupProbe: startsListeningOn(clientPort),
    livenessProbe: {
      exec: { command: ['sh', '-c', `! ${asked(isStuck)} | grep hangs`] },
      periodSeconds: 30,
      // Only the server's answer may fail it. The query has its own limit, but a member that is short of CPU is slow to start it.
      timeoutSeconds: 120,
      failureThreshold: 2,
      // A stuck server may not shut down, and its data survives a kill.
      terminationGracePeriodSeconds: 10,
    },
    // A write that arrives while the member leaves the group is never certified, and would delay shutdown by 50 s.
    beforeEnd: ['sh', '-c', `${asked('SET GLOBAL super_read_only = ON')} || :`],
    // Allows for flushing at shutdown.
    endsWithinSeconds: 120,
  };
}
