import { memberName } from '../../../members/index.ts';
import type { ClusterName } from '../../../members/names.ts';
import type { MemberProcess, NewMember } from '../../../members/rules.ts';
import { compareVersions } from '../../../members/spec/versions.ts';
import type { CertificateFiles, MemberTls } from '../../../members/tls/certificates.ts';
import { settingVariables } from '../config.ts';
import {
  clientPort,
  clientUrl,
  dataIn,
  metricsPort,
  peerPort,
  peerTlsPort,
  peerUrl,
  restoredIn,
  snapshotName,
} from '../names.ts';
import type { EtcdSpec } from '../resource.ts';
import { bumpsRevision } from '../version-rules.ts';

/** How the process of a member is started. */

/** Where a member's volume is mounted. */
const folder = '/var/etcd';

/** How etcd in a pod begins when its data folder is empty; with data in it, etcd ignores this. */
export type Start =
  /** As one of the seeds of a new cluster. */
  | { as: 'seed'; seeds: number[] }
  /** As a member that has just been added to these. */
  | { as: 'joining'; memberUrls: Record<string, string> }
  /** With the data it had. On an empty folder etcd refuses to start, since it finds itself in no cluster. */
  | { as: 'returning' };

/**
 * Answers whether a member reaches quorum, so that the client service sends nobody to one that cannot answer. A full
 * database can still be read, and has to be reached to be mended. (Before 3.4.19, etcd does not make that difference, see
 * `withWayToFull`.)
 */
export const readinessPath = '/health?exclude=NOSPACE';

export function process(member: NewMember<EtcdSpec, Start>): MemberProcess {
  const { cluster, spec, template, number, name, start } = member;
  const { members, clients } = template.tls ?? {};
  const isTls = members?.isOnly === true;
  const urls = initialUrls(cluster, spec, start, isTls);
  return {
    // With its data, etcd ignores this. With an empty folder and no list it does not start.
    firstStart: Object.entries(urls)
      .map(([each, url]) => `${each}=${url}`)
      .sort()
      .join(','),
    command: [
      'etcd',
      `--name=${name}`,
      `--data-dir=${dataIn(folder)}`,
      // On all addresses, of whatever family, so that etcdctl in the pod finds it where it looks by default.
      `--listen-peer-urls=${peerListeners(members).join(',')}`,
      `--listen-client-urls=${clients ? 'https' : 'http'}://0.0.0.0:${clientPort}`,
      `--initial-advertise-peer-urls=${urls[name] ?? peerUrl(cluster, spec, number, isTls)}`,
      `--advertise-client-urls=${clientUrl(cluster, spec, number, clients !== undefined)}`,
      '--initial-cluster=$(FIRST_START)',
      `--initial-cluster-state=${start.as === 'seed' ? 'new' : 'existing'}`,
      // A token of its own keeps clusters apart even if a name or an address is used again.
      `--initial-cluster-token=${cluster.uid}`,
      ...(members ? [...certificateFlags('peer-', folders.members, members.files, true)] : []),
      ...(clients ? certificateFlags('', folders.clients, clients.files, clients.isChecked) : []),
      ...(clients && hasMetricsPort(template.version)
        ? [`--listen-metrics-urls=http://0.0.0.0:${metricsPort}`]
        : []),
    ],
    variables: [
      // For `$(POD_IP)` in the variables of the spec.
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
      // etcdctl before 3.4 defaults to the v2 API. From 3.6 on it warns of this variable.
      ...(compareVersions(template.version, '3.4.0') < 0 ? [{ name: 'ETCDCTL_API', value: '3' }] : []),
      ...settingVariables(spec),
      ...(clients ? etcdctlVariables(clients.own) : []),
    ],
    restore: restoreCommand(member, isTls),
    dataFolder: folder,
    secrets: {
      ...(members && { [folders.members]: members.files.secret }),
      ...(clients && { [folders.clients]: clients.files.secret, [folders.own]: clients.own.secret }),
    },
    ...probes(clients !== undefined, template.version),
  };
}

/** Where its certificates are, as with the coreos etcd-operator. */
const folders = {
  members: '/etc/etcdtls/member/peer-tls',
  clients: '/etc/etcdtls/member/server-tls',
  own: '/etc/etcdtls/operator/etcd-tls',
};

/** etcd reads certificate and key at each handshake, and the authority at its start alone. */
const certificateFlags = (
  kind: '' | 'peer-',
  folder: string,
  { certificate, key, authority }: CertificateFiles,
  isChecked: boolean,
): string[] => [
  ...[`--${kind}cert-file=${folder}/${certificate}`, `--${kind}key-file=${folder}/${key}`],
  // Where it knows an authority for clients, it lets in nobody without a certificate of that.
  ...(isChecked ? [`--${kind}client-cert-auth`, `--${kind}trusted-ca-file=${folder}/${authority}`] : []),
];

function peerListeners(tls: MemberTls['members']): string[] {
  const plain = `http://0.0.0.0:${peerPort}`;
  const secure = `https://0.0.0.0:${peerTlsPort}`;
  return !tls ? [plain] : tls.isOnly ? [secure] : [plain, secure];
}

/** With what etcdctl in the pod comes to members. */
const etcdctlVariables = ({ certificate, key, authority }: CertificateFiles): object[] => [
  { name: 'ETCDCTL_CACERT', value: `${folders.own}/${authority}` },
  { name: 'ETCDCTL_CERT', value: `${folders.own}/${certificate}` },
  { name: 'ETCDCTL_KEY', value: `${folders.own}/${key}` },
];

/** etcd has one from 3.3 on. */
const hasMetricsPort = (version: string): boolean => compareVersions(version, '3.3.0') >= 0;

/** A kubelet has no certificate, so where clients speak TLS it asks at another port; of an old etcd just whether it listens. */
function probes(isTls: boolean, version: string): Partial<MemberProcess> {
  const ask = (path: string): object => {
    if (!isTls) return { httpGet: { path, port: clientPort } };
    if (!hasMetricsPort(version)) return { tcpSocket: { port: clientPort } };
    return { httpGet: { path: path === readinessPath ? path : '/metrics', port: metricsPort } };
  };
  return {
    readinessProbe: { ...ask(readinessPath), periodSeconds: 1, timeoutSeconds: 3, failureThreshold: 3 },
    // A member that waits for others at its start answers nothing at all; only one that has served before
    // is judged by liveness, and that without asking for quorum: a restart cannot bring a lost quorum back.
    startupProbe: { ...ask('/version'), periodSeconds: 1, timeoutSeconds: 3, failureThreshold: 1_000_000 },
    livenessProbe: {
      ...ask('/version'),
      periodSeconds: 5,
      timeoutSeconds: 5,
      failureThreshold: 3,
      // One that has been deaf for so long does not hear the request to end either. (Kubernetes before 1.25
      // may not know this field, and waits for the pod's own.)
      terminationGracePeriodSeconds: 5,
    },
  };
}

/** The members as a new one is told of them, by their names; none for one that is not new. */
function initialUrls(
  cluster: ClusterName,
  spec: EtcdSpec,
  start: Start,
  isTls: boolean,
): Record<string, string> {
  if (start.as === 'joining') return start.memberUrls;
  const numbers = start.as === 'seed' ? start.seeds : [];
  return Object.fromEntries(
    numbers.map((each) => [memberName(cluster.name, each), peerUrl(cluster, spec, each, isTls)]),
  );
}

/** More than any etcd writes. In a hundred restores of restores, they do not reach what a JavaScript client can count to. */
const revisionsEachMs = 50;

/**
 * Makes a member of a snapshot: the only one of a new cluster, whatever cluster the snapshot is from. Revisions go far ahead,
 * and those before are called compacted, so that whoever watched the other cluster hears that its past is gone. They go further
 * the later somebody has asked for it: else a second restore of one snapshot would take those back that clients have seen.
 */
function restoreCommand(
  { cluster, spec, template, number, name, restoreAskedAtMs = 0 }: NewMember<EtcdSpec, Start>,
  isTls: boolean,
): string[] {
  const url = peerUrl(cluster, spec, number, isTls);
  const isNew = bumpsRevision(template.version);
  return [
    ...[isNew ? 'etcdutl' : 'etcdctl', 'snapshot', 'restore', `${folder}/backup/${snapshotName}`],
    ...[`--data-dir=${restoredIn(folder)}`, `--name=${name}`, `--initial-cluster=${name}=${url}`],
    ...[`--initial-cluster-token=${cluster.uid}`, `--initial-advertise-peer-urls=${url}`],
    ...(isNew
      ? [`--bump-revision=${Math.max(1e9, restoreAskedAtMs * revisionsEachMs)}`, '--mark-compacted']
      : []),
  ];
}
