import {
  imageFor,
  loggingSettings,
  loggingVariables,
  logVolumeFor,
  type MemberProcess,
  memberHost,
  type NewMember,
  ownPaths,
  passwordVariables,
  pvcFor,
  type Rules,
  readinessBy,
  type Template,
  versions,
  withOptionalPvcs,
  withoutVoters,
} from '../../sdk/plan.ts';
import { whyNoBackup } from './backup/versions.ts';
import { configText } from './config.ts';
import type { ZookeeperMemberStatus } from './facts.ts';
import { health } from './health.ts';
import { idOf, voterLine } from './ids.ts';
import { metrics, metricsSettings } from './metrics.ts';
import { dataFolder, ports, startScript, tlsFolder } from './pod/start.ts';
import { tie } from './replication.ts';
import { maxMembers, type ZookeeperSpec, zookeeperResource } from './resource.ts';
import { zookeeperState } from './state.ts';
import { zookeeperStep } from './steps/builder.ts';
import { listenerSettings } from './tls.ts';

/** The numbers of the voters at its first start. Includes its own if it starts as a voter. */
export type Start = number[];

export const zookeeperRules: Rules<ZookeeperSpec, ZookeeperMemberStatus, Start> = {
  name: 'zookeeper',
  whyNoBackup: ({ version }) => whyNoBackup(version),
  resource: zookeeperResource,
  steps: zookeeperStep.declarations,
  state: zookeeperState,
  versions: () => versions.zookeeper,
  versionCheck: { command: "ls /apache-zookeeper-*/lib | grep '^zookeeper-[0-9]'", seriesParts: 2 },
  uid: 1000,
  sizesMemory: true,
  metrics,
  authField: 'spec.password',
  durability: {},
  health,
  rotatesMembersPassword: true,
  firstNumber: 1,
  // The exception names no file. On a full data volume, the start script fails first.
  logFiles: /IOException/,
  podFields: ['storage.log', 'logging'],
  mostMembers: maxMembers,
  copiesSource: true,
  template: withOptionalPvcs(template),
  process,
  takes: (text, before) => withoutVoters(text) === withoutVoters(before),
  listed: (report) => (report.ok ? report.value.voters : undefined),
  serves: (report) => report.ok,
  tie,
  role: (report) => (report.ok ? report.value.role : undefined),
};

function template(spec: ZookeeperSpec): Template {
  const { version, image, members, storage, config, password, backup, pod = {}, paused } = spec;
  return {
    members,
    version,
    paused,
    pod,
    backup,
    ports,
    password: password ? { ...password, members: true } : { members: 'only' },
    ...(password && { user: 'app' }),
    replaceAfter: spec.replaceAfter,
    ...imageFor(image),
    ...pvcFor(storage),
    ...logVolumeFor(storage.log),
    tlsOption: 'tls=true',
    config: { path: 'spec.config', text: configText(config) },
    ...loggingSettings(spec.logging),
    paths: ownPaths,
  };
}

/** A shell test for the server's reply. `isTls`: the server requires TLS. */
function answers(request: string, answer: string, isTls = false, port = ports.client): string {
  const tls = `printf ${request} | openssl s_client -quiet -connect $HOSTNAME:${port} 2>/dev/null | grep -q ${answer}`;
  const plain = `exec 3<>/dev/tcp/$HOSTNAME/${port}; printf ${request} >&3; grep -q ${answer} <&3`;
  return isTls ? tls : plain;
}

/** Fails without a quorum. Falls back to the AdminServer, which still responds when `maxCnxns` is exhausted. */
const isServing = (isTls: boolean | undefined): string =>
  [
    answers('srvr', '^Mode:', isTls),
    answers(String.raw`'GET /commands/srvr HTTP/1.0\r\n\r\n'`, 'server_state', isTls, ports.admin),
  ]
    .map((question) => `(${question})`)
    .join(' || ');

function process({ cluster, number, start, template }: NewMember<ZookeeperSpec, Start>): MemberProcess {
  const { tls, monitoring } = template;
  const { port, settings } = listenerSettings(tls);
  return {
    command: [
      ...[
        'sh',
        '-c',
        startScript({ port, settings: [...settings, ...(monitoring ? metricsSettings : [])] }),
        'zookeeper',
        String(idOf(number)),
        memberHost(cluster, number),
      ],
      ...start.map((each) => voterLine(cluster, each)),
    ],
    variables: [
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      ...passwordVariables(cluster.name, template),
      ...loggingVariables(template),
    ],
    dataFolder,
    ...(tls?.members && { secrets: { [tlsFolder]: tls.members.files.secret } }),
    readinessProbe: readinessBy(isServing(tls?.members?.isOnly), 'bash'),
    // Effectively no time limit for loading data. A TCP probe would pass too early.
    startupProbe: {
      exec: { command: ['bash', '-c', answers('ruok', 'imok', tls?.members?.isOnly)] },
      periodSeconds: 2,
      timeoutSeconds: 3,
      failureThreshold: 1_000_000,
    },
    livenessProbe: {
      tcpSocket: { port: ports.client },
      periodSeconds: 10,
      timeoutSeconds: 5,
      failureThreshold: 6,
    },
  };
}
