import {
  imageFor,
  listensOn,
  type MemberProcess,
  memberHost,
  type NewMember,
  ownPaths,
  passwordSecretName,
  pvcFor,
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
import { configText, lacksAccessControl, layoutFlags, startOnlyIn, withoutAccessControl } from './config.ts';
import type { MongodbMemberStatus } from './facts.ts';
import { health } from './health.ts';
import { metrics } from './metrics.ts';
import { dataFolder, fromSnapshot, mongodbUid, restore, startScript, tlsFolder } from './pod/start.ts';
import { clientPort, primaryRole, setName } from './ports.ts';
import { isCutOff, tie } from './replication.ts';
import { type MongodbSpec, maxMembers, mongodbResource } from './resource.ts';
import { settingsOf } from './source/settings.ts';
import { mongodbStep } from './steps/builder.ts';
import { canSwitchOnline, modeIn } from './tls.ts';
import { tenantRules } from './users.ts';

export const mongodbRules: Rules<MongodbSpec, MongodbMemberStatus> = {
  name: 'mongodb',
  resource: mongodbResource,
  tenants: tenantRules,
  binding,
  inert: {
    settings: /^setParameter\.(mongotHost|searchIndexManagementHostAndPort)$/,
    expiry: { name: 'the TTL monitor', config: { setParameter: { ttlMonitorEnabled: false } } },
  },
  versions: () => versions.mongodb,
  versionCheck: { command: "GLIBC_TUNABLES= mongod --version | grep '^db version'", seriesParts: 2 },
  uid: mongodbUid,
  sizesMemory: true,
  metrics,
  switchesOver: true,
  durability: { requires: 'with w=majority' },
  health,
  steps: mongodbStep.declarations,
  usesKernelKeepalive: true,
  rotatesMembersPassword: true,
  firstNumber: 1,
  mostMembers: maxMembers,
  progress: (report) =>
    report.ok && report.value.syncedPercent
      ? `has copied ${report.value.syncedPercent}% in its initial sync`
      : undefined,
  copiesSource: true,
  source: { settings: settingsOf },
  sessions: {},
  openedBy: { field: 'spec.allowUnauthenticated', isIn: lacksAccessControl },
  advertisesOnline: true,
  template: withOptionalPvcs(template),
  listed: (report) =>
    report.ok && report.value.set ? [...report.value.set.voters, ...report.value.set.others] : [],
  serves: (report) => report.ok && report.value.isCurrent,
  isCutOff,
  whyNotServing: (report) =>
    report.ok && report.value.backupLock ? 'locked for a physical backup' : undefined,
  tie,
  refusesWrites: (report) => report.ok && report.value.state === 'primary' && report.value.isLocked === true,
  howToUnlock: (report) => (report.ok && report.value.isLocked ? 'run db.fsyncUnlock() on POD' : undefined),
  role: (report) => (report.ok ? report.value.state : undefined),
  // Only the TLS mode and the oplog's size can change without a restart.
  takes: (text, before) =>
    canSwitchOnline(modeIn(before), modeIn(text)) && startOnlyIn(text) === startOnlyIn(before),
  process,
};

function template(spec: MongodbSpec): Template {
  const { version, image, members, storage, config, password, backup, pod = {}, paused } = spec;
  const { users, databases, primaryService, allowUnauthenticated } = spec;
  const text = configText(config, primaryService);
  return {
    members,
    version,
    paused,
    pod,
    backup: withArchive(backup),
    users: users?.map(withOptions),
    databases,
    password: { ...password, members: true },
    replaceAfter: spec.replaceAfter,
    ...imageFor(image),
    ports: { client: clientPort },
    ...(primaryService && { roles: [primaryRole] }),
    user: 'app',
    database: 'app',
    // Without `w=majority`, 4.4 acknowledges unreplicated writes. Without `replicaSet`, some clients connect to one
    // member only.
    options: `w=majority&replicaSet=${setName}`,
    tlsOption: 'tls=true',
    tellsTlsLast: true,
    hasMemberAddresses: true,
    // PyMongo with pyOpenSSL rejects a certificate that has `*.NAME`.
    listsShortNames: true,
    ...pvcFor(storage),
    config: { path: 'spec.config', text: allowUnauthenticated ? withoutAccessControl(text) : text },
    paths: ownPaths,
  };
}

const wrapper = { paths: ['/usr/local/sbin/mongosh'], script: script('libs/engines/mongodb/pod/client.sh') };

function process({
  cluster,
  number,
  spec,
  template: { tls },
}: NewMember<MongodbSpec, unknown>): MemberProcess {
  const key = { secretKeyRef: { name: passwordSecretName(cluster.name), key: 'members' } };
  return {
    command: [
      ...['sh', '-c', startScript, 'mongod', memberHost(cluster, number), '0.0.0.0', '--replSet', setName],
      ...['--port', String(clientPort), '--nounixsocket'],
    ],
    variables: [
      { name: 'KEY', valueFrom: key },
      ...rotationVariables(cluster.name),
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    ],
    dataFolder,
    ...(tls?.clients && { secrets: { [tlsFolder]: tls.clients.files.secret }, wrapper }),
    restore: ['sh', '-c', restore, 'restore', ...layoutFlags(spec.config)],
    fromSnapshot: [fromSnapshot, ...layoutFlags(spec.config)],
    readinessProbe: readinessBy(listensOn(clientPort)),
    startupProbe: startsListeningOn(clientPort),
    livenessProbe: {
      tcpSocket: { port: clientPort },
      periodSeconds: 10,
      timeoutSeconds: 5,
      failureThreshold: 3,
    },
    // Time to flush to disk.
    endsWithinSeconds: 120,
  };
}
