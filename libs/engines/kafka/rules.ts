import { createHash } from 'node:crypto';
import {
  type Groups,
  imageFor,
  listensOn,
  loggingSettings,
  loggingVariables,
  type MemberProcess,
  memberHost,
  type NewMember,
  ownPaths,
  type PodSpec,
  pvcFor,
  type Rules,
  readinessBy,
  startsListeningOn,
  type Template,
  withOptionalPvcs,
  withoutVoters,
} from '../../sdk/internal/plan.ts';
import { versions } from '../versions.ts';
import { binding } from './binding.ts';
import { configText, settingsOf } from './config.ts';
import type { KafkaMemberStatus } from './facts.ts';
import { health } from './health.ts';
import { anonymousSetting } from './listeners/anonymous.ts';
import { listenerEndpoints } from './listeners/endpoints.ts';
import { hasAnonymousClients } from './listeners/spec.ts';
import { metrics } from './metrics.ts';
import { clientWrapper, javaHome } from './pod/client.ts';
import { dataFolder, externalPort, ports, startScript, tlsFolder, tlsPorts } from './pod/start.ts';
import { isFenced, tie } from './replication.ts';
import { groups, type KafkaSpec, kafkaResource, maxMembers } from './resource.ts';
import { kafkaState } from './state.ts';
import { kafkaStep } from './steps/builder.ts';
import { listenerSettings, portsOf } from './tls.ts';
import { app, tenantRules } from './users.ts';
import { plaintextUsersPort, usersOption, usersPort } from './users-listener.ts';
import { authModeOf } from './users-migration.ts';

/** The IDs of the controllers to contact. If they include the member's own, they are the initial voters. */
export type Start = number[];

export const kafkaRules: Rules<KafkaSpec, KafkaMemberStatus, Start> = {
  name: 'kafka',
  resource: kafkaResource,
  steps: kafkaStep.declarations,
  tenants: tenantRules,
  binding,
  extraEndpoints: listenerEndpoints,
  inert: {
    settings: /^(metric|kafka\.metrics)\.reporters$/,
    // Neither has a switch. These delays are 24 days.
    expiry: {
      name: 'log retention and tiering',
      config: {
        'log.initial.task.delay.ms': 2 ** 31 - 1,
        'remote.log.manager.task.interval.ms': 2 ** 31 - 1,
      },
    },
  },
  state: kafkaState,
  versions: () => versions.kafka,
  versionCheck: { command: "ls /opt/kafka/libs | grep '^kafka-clients-[0-9]'", seriesParts: 2 },
  uid: 1000,
  sizesMemory: true,
  metrics,
  authField: 'spec.users',
  durability: {
    syncs: ({ config = '' }) => /^log\.flush\.interval\.messages=1$/m.test(config),
    requires: 'with acks=all, to topics with a min.insync.replicas of 2 or more,',
  },
  health,
  usesKernelKeepalive: true,
  rotatesMembersPassword: true,
  firstNumber: 1,
  podFields: ['controllers', 'logging', 'listeners', 'anonymous'],
  mostMembers: maxMembers,
  copiesSource: true,
  isLoaded: true,
  template: withOptionalPvcs(template),
  process,
  takes: (text, before) => withoutVoters(text) === withoutVoters(before),
  serves: (report) => report.ok,
  isCutOff: isFenced,
  tie,
  role: (report) => (report.ok ? report.value.role : undefined),
};

/** The group of the official image's user, so that it can write to a new volume. */
const fsGroup = 1000;

const podOf = (asked: PodSpec = {}): PodSpec => ({
  ...asked,
  securityContext: { fsGroup, ...asked.securityContext },
});

function groupsOf({ controllers, members, storage, pod }: KafkaSpec): Groups | undefined {
  if (!controllers) return undefined;
  const { claim } = pvcFor({ ...storage, ...controllers.storage });
  return {
    wanted: [...Array(controllers.members).fill(groups.controller), ...Array(members).fill(groups.broker)],
    own: { [groups.controller]: { pod: podOf({ ...pod, ...controllers.pod }), claim }, [groups.broker]: {} },
    forClients: groups.broker,
  };
}

function template(spec: KafkaSpec): Template {
  const { version, image, members, storage, externalAccess, password, users, backup, paused } = spec;
  const allowsPlaintext = spec.tls?.allowPlaintext;
  return {
    version,
    paused,
    ports,
    backup,
    pod: podOf(spec.pod),
    members: members + (spec.controllers?.members ?? 0),
    groups: groupsOf(spec),
    replaceAfter: spec.replaceAfter,
    ...imageFor(image),
    ...pvcFor(storage),
    config: { path: 'spec.config', text: configText(settingsOf(spec), members) },
    user: app,
    ...(users
      ? { users, password: { ...password, members: true }, tlsOption: usersOption, tlsPort: usersPort }
      : { tlsOption: 'security.protocol=SSL', tlsPort: tlsPorts.client }),
    external: externalAccess && { ...externalAccess, port: externalPort },
    ...(allowsPlaintext && { plaintextPort: users ? plaintextUsersPort : ports.client }),
    settings: {
      ...loggingSettings(spec.logging).settings,
      'spec.tls.allowPlaintext': allowsPlaintext,
      ...(hasAnonymousClients(spec) && { [anonymousSetting]: true }),
    },
    paths: ownPaths,
  };
}

/** A 16-byte Kafka ID. It is derived from the name, so that all members compute the same one. */
const idOf = (name: string): string =>
  createHash('sha256').update(name).digest().subarray(0, 16).toString('base64url');

function process({ cluster, number, start, template }: NewMember<KafkaSpec, Start>): MemberProcess {
  const { namespace, name } = cluster;
  const { tls, group } = template;
  const { client: clientPort, controller: controllerPort } = portsOf(tls);
  const port = group === groups.controller ? controllerPort : clientPort;
  const controller = (each: number) => `${memberHost(cluster, each)}:${controllerPort}`;
  const founder = (each: number) => `${each}@${controller(each)}:${idOf(`${namespace}/${name}/${each}`)}`;
  const known = new Set(group === groups.broker ? start : [...start, number]);
  // An observer looks for a new leader only at these addresses. The Service still works after all listed controllers
  // are replaced.
  const peers = [...[...known].map(controller), `${name}.${namespace}.svc:${controllerPort}`];
  const founders = start.includes(number) ? start.map(founder) : [];
  const usesTls = clientPort === tlsPorts.client;
  const broker = group === groups.controller ? `${name}.${namespace}.svc` : memberHost(cluster, number);
  return {
    command: [
      ...[
        'sh',
        '-c',
        startScript(listenerSettings(template, authModeOf(template)), group !== groups.broker),
        'kafka',
        String(number),
        memberHost(cluster, number),
      ],
      ...[idOf(`${namespace}/${name}`), peers.join(), founders.join()],
    ],
    variables: [...loggingVariables(template), ...(usesTls ? [{ name: 'JAVA_HOME', value: javaHome }] : [])],
    ...(usesTls && clientWrapper(name, namespace, broker)),
    dataFolder,
    learnsZone: true,
    ...(tls?.members && { secrets: { [tlsFolder]: tls.members.files.secret } }),
    readinessProbe: readinessBy(listensOn(port)),
    startupProbe: startsListeningOn(port),
    livenessProbe: {
      exec: { command: ['sh', '-c', listensOn(port)] },
      periodSeconds: 30,
      timeoutSeconds: 15,
      failureThreshold: 3,
    },
    // A controlled shutdown may take five minutes to transfer leadership, and then flushes logs. See pod/Launcher.java.
    endsWithinSeconds: 330,
  };
}
