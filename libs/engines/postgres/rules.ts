import {
  imageFor,
  loggingSettings,
  loggingVariables,
  logVolumeFor,
  type MemberProcess,
  type NewMember,
  ownPaths,
  passwordSecretName,
  pvcFor,
  type Rules,
  roleServiceName,
  rotationVariables,
  startsListeningOn,
  type Template,
  withArchive,
  withOptionalPvcs,
  withOptions,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { ownRole } from './account.ts';
import { whyNoBackup } from './backup/versions.ts';
import { binding } from './binding.ts';
import { configText } from './config.ts';
import type { PostgresStatus } from './facts.ts';
import { hbaLines } from './hba.ts';
import { health } from './health.ts';
import { metrics } from './metrics.ts';
import { clientPort, dataFolder, passwordFile, programs, sourceFolder, tlsFolder } from './pod/files.ts';
import { keepPrograms } from './pod/major-upgrade.ts';
import { livenessProbe, preStop, readinessProbe } from './pod/probes.ts';
import { asPostgres, fromSnapshot, startScript, unpack } from './pod/start.ts';
import { tie } from './replication.ts';
import { maxMembers, type PostgresSpec, postgresResource } from './resource.ts';
import { standbyConninfo } from './source/conninfo.ts';
import { sourceSettings } from './source/settings.ts';
import { upgradeTask } from './source/upgrade-task.ts';
import { postgresState } from './state.ts';
import { postgresStep } from './steps/builder.ts';

/** Values of the role label, and suffixes of the Service names. */
export const roles = { primary: 'primary', replica: 'replica' };

/**
 * How an empty volume is initialized: `first` creates an empty database, `later` clones the primary, and `successor`
 * is the target of a major upgrade. For pg_upgrade, that needs `oldImage`. `standby` clones `spec.source`.
 */
export type Start = 'first' | 'later' | 'successor' | 'standby' | { oldImage: string };

/** Responds, and is not the target of an unfinished major upgrade. */
const isMember = (report: PostgresStatus): report is Extract<PostgresStatus, { ok: true }> =>
  report.ok && report.value.uncopied === undefined;

import { tenantRules } from './users.ts';

export const postgresRules: Rules<PostgresSpec, PostgresStatus, Start> = {
  name: 'postgres',
  resource: postgresResource,
  tenants: tenantRules,
  binding,
  inert: { server: 'subscriptions, foreign tables, dblink, and the jobs of pg_cron, TimescaleDB and pg_net' },
  state: postgresState,
  versions: () => versions.postgres,
  versionCheck: { command: `${programs} postgres --version`, seriesParts: 1 },
  uid: 999,
  sizesMemory: true,
  metrics,
  switchesOver: true,
  hasChosenPrimary: true,
  durability: { needsReplica: true },
  health,
  steps: postgresStep.declarations,
  rotatesMembersPassword: true,
  firstNumber: 1,
  returningStart: 'later',
  logFiles: /pg_wal|log file|WAL segment/,
  podFields: ['storage.log', 'logging'],
  mostMembers: maxMembers,
  progress: (report) =>
    report.ok && report.value.sentPercent
      ? `has sent ${report.value.sentPercent}% of a base backup`
      : undefined,
  template: withOptionalPvcs(template),
  serves: (report) => isMember(report) && (report.value.isPrimary || report.value.isLinked),
  tie,
  role: (report) => (isMember(report) ? (report.value.isPrimary ? roles.primary : roles.replica) : undefined),
  lacksRoom: (report) => report.ok && report.value.lacksRoom === true,
  whyNoBackup: ({ version }, type) => whyNoBackup(version, type),
  restoreLogin: `allow the role postgres to log in on the primary; the readiness probe then restores the role ${ownRole}. As any superuser, run: ALTER ROLE postgres LOGIN`,
  // The server itself reports which settings need a restart.
  takes: () => true,
  source: { settings: sourceSettings, ownTask: upgradeTask },
  process,
};

function template(spec: PostgresSpec): Template {
  const { version, image, members, storage, config, password, backup, pod = {}, paused } = spec;
  const { users, databases, initSqlFrom } = spec;
  return {
    members,
    version,
    paused,
    pod,
    backup: withArchive(backup),
    users: users?.map(withOptions),
    databases,
    ...(initSqlFrom && { initSqlFrom }),
    password: { ...password, members: true },
    replaceAfter: spec.replaceAfter,
    ...imageFor(image),
    ports: { client: clientPort },
    ...(spec.pooler && { otherServices: ['pooler'] }),
    scheme: 'postgresql',
    user: 'app',
    database: 'app',
    tlsOption: 'sslmode=verify-ca',
    ...pvcFor(storage),
    ...logVolumeFor(storage.log),
    config: {
      path: 'spec.config',
      text: configText(config) + hbaLines(spec.pgHba),
    },
    settings: {
      // The start script of an earlier release would drop the rules, so the first ones recreate the pods.
      ...(spec.pgHba?.length && { 'spec.pgHba': true }),
      ...loggingSettings(spec.logging).settings,
    },
    roles: Object.values(roles),
    paths: ownPaths,
  };
}

const hasHugePages = ({ pod }: Template): boolean =>
  Object.keys(Object(pod.resources).limits ?? {}).some((name) => name.startsWith('hugepages-'));

function process({ cluster, spec, start, template: own }: NewMember<PostgresSpec, Start>): MemberProcess {
  const { tls } = own;
  const secret = (name: string, key: string) => ({
    name,
    valueFrom: { secretKeyRef: { name: passwordSecretName(cluster.name), key } },
  });
  const primary = `${roleServiceName(cluster.name, roles.primary)}.${cluster.namespace}.svc`;
  const {
    host,
    port = clientPort,
    tls: isSecured,
    secret: authority,
  } = (start === 'standby' && spec.source) || {};
  const secrets = {
    ...(tls?.members && { [tlsFolder]: tls.members.files.secret }),
    ...(host && isSecured && authority && { [sourceFolder]: authority }),
  };
  return {
    command: ['sh', '-c', asPostgres, startScript, typeof start === 'object' ? 'successor' : start],
    ...(typeof start === 'object' && {
      prepare: { image: start.oldImage, command: ['sh', '-c', keepPrograms] },
    }),
    variables: [
      // Lets psql connect to the local server.
      { name: 'PGHOST', value: dataFolder },
      { name: 'PGUSER', value: 'postgres' },
      { name: 'PGPASSFILE', value: passwordFile },
      { name: 'PRIMARY', value: primary },
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      secret('PASSWORD', 'password'),
      secret('MEMBERS_PASSWORD', 'members'),
      ...rotationVariables(cluster.name),
      ...(host ? [{ name: 'SOURCE', value: standbyConninfo(host, port, isSecured === true) }] : []),
      ...loggingVariables(own),
      ...(hasHugePages(own) ? [{ name: 'HAS_HUGE_PAGES', value: 'yes' }] : []),
    ],
    dataFolder,
    ...(Object.keys(secrets).length > 0 && { secrets }),
    restore: ['sh', '-c', unpack],
    fromSnapshot: [fromSnapshot],
    readinessProbe,
    startupProbe: startsListeningOn(clientPort),
    livenessProbe,
    beforeEnd: preStop,
    // Allows for the shutdown checkpoint.
    endsWithinSeconds: 120,
  };
}
