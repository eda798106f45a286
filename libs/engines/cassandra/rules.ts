import {
  type Groups,
  imageFor,
  isStrict,
  listensOn,
  loggingSettings,
  loggingVariables,
  logVolumeFor,
  type MemberProcess,
  memberHost,
  type NewMember,
  ownPaths,
  passwordSecretName,
  pvcFor,
  type Rules,
  readinessBy,
  rotationVariables,
  startsListeningOn,
  type Template,
  withOptionalPvcs,
  withOptions,
  withoutPassword,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { agent } from './backup/agent.ts';
import { binding } from './binding.ts';
import { configText, withSyncedCommitLog } from './config.ts';
import { type CassandraMemberStatus, isCutOff } from './facts.ts';
import { health } from './health.ts';
import { metrics } from './metrics.ts';
import { dataFolder, ports, startScript, tlsFolder } from './pod/start.ts';
import { app, type CassandraSpec, cassandraResource, maxMembers, roleOptions } from './resource.ts';
import { cassandraState, type State } from './state.ts';
import { cassandraStep } from './steps/builder.ts';

/** The numbers of its seed members. If they include its own, it bootstraps the cluster. */
export type Start =
  | number[]
  /** `replaces`: the address of the dead node to replace. Empty if there is none, or once it has joined. */
  | { peers: number[]; replaces: string };

export const cassandraRules: Rules<CassandraSpec, CassandraMemberStatus, Start> = {
  name: 'cassandra',
  resource: cassandraResource,
  steps: cassandraStep.declarations,
  tenants: {
    userFields: ['grants', 'database', 'externalPassword'],
    restrictedFields: roleOptions.keyof().options,
  },
  binding,
  inert: { settings: /^(audit|full_query)_logging_options\.archive_command$/ },
  state: cassandraState,
  membersInState: ({ places = {} }: State) => Object.keys(places),
  versions: () => versions.cassandra,
  versionCheck: {
    command: "ls /opt/cassandra/lib | grep -E '^(apache-cassandra|cassandra-all)-[0-9]'",
    seriesParts: 2,
  },
  uid: 999,
  sizesMemory: true,
  metrics,
  durability: {
    syncs: ({ config = '' }) => /^commitlog_sync: "(batch|group)"$/m.test(config),
    requires: 'at QUORUM, to keyspaces with several replicas,',
  },
  health,
  usesKernelKeepalive: true,
  rotatesMembersPassword: true,
  firstNumber: 1,
  logFiles: /commit ?log|cdc_raw/i,
  podFields: ['storage.log', 'racks', 'logging'],
  mostMembers: maxMembers,
  isLoaded: true,
  template: withOptionalPvcs(template),
  process,
  serves: (report) => report.ok,
  isCutOff,
  // A password change is applied through CQL.
  takes: (text, before) => withoutPassword(text) === withoutPassword(before),
};

/** Enough to discover the whole ring. */
const maxSeeds = 3;

function template(spec: CassandraSpec): Template {
  const { version, image, members, storage, config, backup, password, users, pod = {}, paused } = spec;
  return {
    members,
    version,
    paused,
    pod,
    ports,
    users: users?.map(withOptions),
    backup,
    groups: groupsOf(spec),
    password: { ...password, members: true },
    user: app,
    replaceAfter: spec.replaceAfter,
    ...imageFor(image),
    ...pvcFor(storage),
    ...logVolumeFor(storage.log),
    tlsOption: 'tls=true',
    hasMemberAddresses: true,
    config: { path: 'spec.config', text: configText(isStrict(spec) ? withSyncedCommitLog(config) : config) },
    ...loggingSettings(spec.logging),
    paths: ownPaths,
  };
}

/** Assigns members to racks round-robin, so that racks stay balanced while members join. */
function groupsOf({ racks, members, pod = {} }: CassandraSpec): Groups | undefined {
  if (!racks) return undefined;
  const own = racks.map(({ name, nodeSelector }) => [
    name,
    { pod: { ...pod, nodeSelector: { ...pod.nodeSelector, ...nodeSelector } } },
  ]);
  const wanted = Array.from({ length: members }, (_, index) => racks[index % racks.length]?.name ?? '');
  return { areCopies: true, wanted, own: Object.fromEntries(own) };
}

/** See pod/cqlshrc.sh. A history would put the passwords of CREATE ROLE on the volume. */
const cqlshVariables = [
  { name: 'HOME', value: `${dataFolder}/conf` },
  { name: 'CQL_HISTORY', value: '/dev/null' },
];

function process({ cluster, number, start, template }: NewMember<CassandraSpec, Start>): MemberProcess {
  const { tls, group: rack = 'rack1' } = template;
  const { peers, replaces } = Array.isArray(start) ? { peers: start, replaces: '' } : start;
  const others = peers.filter((other) => other !== number).slice(0, maxSeeds);
  const client = { port: ports.client };
  return {
    command: [
      ...['bash', '-c', startScript, 'cassandra'],
      others.map((other) => memberHost(cluster, other)).join(' '),
      // Kubernetes expands the variable on every start. Rings with the same name would accept each other's members.
      ...['$(FIRST_START)', replaces, `${cluster.namespace}/${cluster.name}`, rack, agent],
    ],
    firstStart: peers.includes(number) ? 'begins' : '',
    variables: [
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      {
        name: 'MEMBERS_PASSWORD',
        valueFrom: { secretKeyRef: { name: passwordSecretName(cluster.name), key: 'members' } },
      },
      ...rotationVariables(cluster.name),
      ...loggingVariables(template),
      ...(tls?.members ? cqlshVariables : []),
    ],
    dataFolder,
    ...(tls?.members && { secrets: { [tlsFolder]: tls.members.files.secret } }),
    takesCommands: true,
    // The client port opens once the member has joined.
    readinessProbe: readinessBy(listensOn(client.port)),
    startupProbe: startsListeningOn(client.port),
    livenessProbe: { tcpSocket: client, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 },
    // Time to flush memtables.
    endsWithinSeconds: 120,
  };
}
