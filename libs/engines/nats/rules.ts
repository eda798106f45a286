import {
  type Answer,
  imageFor,
  isStrict,
  memberHost,
  ownPaths,
  passwordVariables,
  pvcFor,
  type Rules,
  rotationVariables,
  script,
  type Template,
  versions,
  withOptionalPvcs,
} from '../../sdk/plan.ts';
import { binding } from './binding.ts';
import { configText } from './config.ts';
import { health, isCutOff } from './health.ts';
import { metrics } from './metrics.ts';
import { tie } from './replication.ts';
import { type NatsSpec, natsResource } from './resource.ts';
import { singleLine, singleSetting } from './single-server.ts';
import { natsStep } from './steps/builder.ts';

export const ports = { client: 4222, cluster: 6222, monitor: 8222 };

const tlsFolder = '/etc/nats-tls';

/** A voter in the meta group, which decides which streams exist and where. */
export interface Peer {
  id: string;
  name: string;
  /** The leader's last contact with it, or 0 if there was none. Absent while it responds to heartbeats. */
  silentSinceMs?: number;
}

export interface StuckStream {
  name: string;
  replicas: number;
}

/** A member's status. */
export interface NatsMemberStatus {
  /** It knows the leader, and all its streams have caught up. */
  isCurrent: boolean;
  /** The `/healthz` error. */
  complaint?: string;
  /** See stuck-stream.ts. */
  stuck?: StuckStream;
  /** It has a stream with one replica, which is NATS' default. */
  hasSoleStream?: true;
  /** Its streams have reached `max_file_store`, so it refuses messages. */
  isAtLimit?: true;
  /** It knows of a leader. */
  isLed: boolean;
  startedAtMs: number;
  /** It has started so recently that its peers' word on it may still be about its former process. */
  isNew?: true;
  /** The size of the meta group, including lost members. */
  voters: number;
  /** Reported only by the meta leader. */
  peers?: Peer[];
}

/** The numbers of the members in its initial routes. */
type Start = number[];

const startScript = script('libs/engines/nats/pod/start.sh');

const hasJetStream = { httpGet: { path: '/healthz?js-enabled-only=true', port: ports.monitor } };

export const natsRules: Rules<NatsSpec, Answer<NatsMemberStatus>, Start> = {
  name: 'nats',
  binding,
  resource: natsResource,
  steps: natsStep.declarations,
  versions: () => versions.nats,
  versionCheck: { command: 'nats-server --version', seriesParts: 2 },
  // Mirrors and sources reach other clusters only through these.
  inert: { settings: /^leaf(nodes)?\.remotes$/i },
  uid: 1000,
  sizesMemory: true,
  metrics,
  membersPasswordNeedsCa: ({ password }) => password?.members === true,
  authField: 'spec.password',
  durability: {
    syncs: ({ madeWith }) => madeWith?.parts['spec.durability'] !== undefined,
    requires: 'to file streams with several replicas',
    since: '2.10.0',
  },
  health,
  isCutOff,
  rotatesMembersPassword: true,
  firstNumber: 1,
  mostMembers: 5,
  copiesSource: true,
  isLoaded: true,
  template: withOptionalPvcs(template),
  process: ({ cluster, name, start, template }) => ({
    command: [
      'sh',
      '-c',
      template.settings?.[singleSetting] ? `${singleLine}\n${startScript}` : startScript,
      'nats-server',
      name,
      cluster.name,
      ...start.map((number) => memberHost(cluster, number)),
    ],
    variables: [
      ...passwordVariables(cluster.name, template),
      ...rotationVariables(cluster.name),
      ...(template.settings?.['spec.durability'] ? [{ name: 'SYNC_INTERVAL', value: 'always' }] : []),
      ...(template.settings?.['spec.tls.allowPlaintext'] ? [{ name: 'ALLOWS_PLAINTEXT', value: 'yes' }] : []),
      ...(template.tls ? [{ name: 'TLS_FOLDER', value: tlsFolder }] : []),
    ],
    ...(template.tls?.members && { secrets: { [tlsFolder]: template.tls.members.files.secret } }),
    dataFolder: '/data',
    readinessProbe: { ...hasJetStream, periodSeconds: 1 },
    // Effectively no time limit for loading streams.
    startupProbe: { ...hasJetStream, periodSeconds: 1, failureThreshold: 1_000_000 },
    // After a full disk, the server hangs or keeps JetStream disabled, even once space is free.
    livenessProbe: { ...hasJetStream, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 12 },
  }),
  listed: (report) => (report.ok ? (report.value.peers ?? []).map(({ name }) => name) : []),
  serves: (report) => report.ok && report.value.isCurrent,
  whyNotServing: (report) => (report.ok ? report.value.complaint : undefined),
  refusesWrites: (report) => report.ok && report.value.isAtLimit === true,
  tie,
  role: (report) => (report.ok ? (report.value.peers ? 'leader' : 'follower') : undefined),
};

function template({
  version,
  image,
  members,
  storage,
  password,
  backup,
  pod = {},
  paused,
  replaceAfter,
  ...spec
}: NatsSpec): Template {
  return {
    settings: {
      'spec.durability': isStrict(spec),
      'spec.tls.allowPlaintext': spec.tls?.allowPlaintext,
      // The start script of an earlier release would ignore the settings, so a pod that merely restarts must not count as updated.
      'spec.config': configText(spec.config) !== '',
    },
    replaceAfter,
    version,
    members,
    backup,
    pod,
    paused,
    ports,
    // The system account always has a password.
    password: password ? { ...password, members: true } : { members: 'only' },
    ...(password && { user: 'app' }),
    // It also gets the password's version, so that a new password restarts the members.
    config: { path: spec.config ? 'spec.config' : 'spec.password', text: configText(spec.config) },
    // Clients switch to TLS when the server asks for it.
    tlsOption: '',
    // The image without Alpine has no shell.
    ...imageFor(image, (tag) => `${tag}-alpine`),
    ...pvcFor(storage),
    paths: ownPaths,
  };
}
