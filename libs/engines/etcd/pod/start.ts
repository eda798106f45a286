import {
  type CertificateFiles,
  type ClusterName,
  compareVersions,
  type MemberProcess,
  type MemberTls,
  memberName,
  type NewMember,
} from '../../../sdk/internal/plan.ts';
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

/** Where a member's volume is mounted. */
const folder = '/var/etcd';

/** How etcd starts on an empty data directory. Ignored if there is data. */
export type Start =
  /** As one of the seeds of a new cluster. */
  | { as: 'seed'; seeds: number[] }
  /** As a member that has just been added to these. */
  | { as: 'joining'; memberUrls: Record<string, string> }
  /** With its existing data. On an empty directory etcd refuses to start, because it is in no initial cluster. */
  | { as: 'returning' };

/**
 * Checks quorum, so that the client Service routes only to members that can serve. A full database is still readable,
 * and must be reachable to be fixed. etcd before 3.4.19 ignores the exclusion: see `withWayToFull`.
 */
export const readinessPath = '/health?exclude=NOSPACE';

export function process(member: NewMember<EtcdSpec, Start>): MemberProcess {
  const { cluster, spec, template, number, name, start } = member;
  const { members, clients } = template.tls ?? {};
  const isTls = members?.isOnly === true;
  const urls = initialUrls(cluster, spec, start, isTls);
  return {
    // Ignored if there is data. With no data and an empty list, etcd does not start.
    firstStart: Object.entries(urls)
      .map(([each, url]) => `${each}=${url}`)
      .sort()
      .join(','),
    command: [
      'etcd',
      `--name=${name}`,
      `--data-dir=${dataIn(folder)}`,
      // Listens on all addresses of both families, so that etcdctl's default endpoint works in the pod.
      `--listen-peer-urls=${peerListeners(members).join(',')}`,
      `--listen-client-urls=${clients ? 'https' : 'http'}://0.0.0.0:${clientPort}`,
      `--initial-advertise-peer-urls=${urls[name] ?? peerUrl(cluster, spec, number, isTls)}`,
      `--advertise-client-urls=${clientUrl(cluster, spec, number, clients !== undefined)}`,
      '--initial-cluster=$(FIRST_START)',
      `--initial-cluster-state=${start.as === 'seed' ? 'new' : 'existing'}`,
      // A unique token keeps clusters apart even if a name or an address is reused.
      `--initial-cluster-token=${cluster.uid}`,
      ...(members ? [...certificateFlags('peer-', folders.members, members.files, true)] : []),
      ...(clients ? certificateFlags('', folders.clients, clients.files, clients.isChecked) : []),
      ...((clients || template.monitoring) && hasMetricsPort(template.version)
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
    ...(members && { hostAliases: proxyAliases(cluster) }),
    secrets: {
      ...(members && { [folders.members]: members.files.secret }),
      ...(clients && { [folders.clients]: clients.files.secret, [folders.own]: clients.own.secret }),
    },
    ...probes(clients !== undefined, template.version),
  };
}

/**
 * etcd accepts a peer only if its address resolves to a name in its certificate. Istio's sidecar connects from these addresses. With
 * this name for them, a peer still needs the members' certificate.
 */
const proxyAliases = ({ name, namespace }: { name: string; namespace: string }): object[] =>
  ['127.0.0.6', '::6'].map((ip) => ({ ip, hostnames: [`proxy.${name}.${namespace}.svc`] }));

/** The same mount paths as in the CoreOS etcd-operator. */
const folders = {
  members: '/etc/etcdtls/member/peer-tls',
  clients: '/etc/etcdtls/member/server-tls',
  own: '/etc/etcdtls/operator/etcd-tls',
};

/** etcd reads the certificate and key at each handshake, but the CA only at startup. */
const certificateFlags = (
  kind: '' | 'peer-',
  folder: string,
  { certificate, key, authority }: CertificateFiles,
  isChecked: boolean,
): string[] => [
  ...[`--${kind}cert-file=${folder}/${certificate}`, `--${kind}key-file=${folder}/${key}`],
  // With a trusted CA, etcd always requires client certificates.
  ...(isChecked ? [`--${kind}client-cert-auth`, `--${kind}trusted-ca-file=${folder}/${authority}`] : []),
];

function peerListeners(tls: MemberTls['members']): string[] {
  const plain = `http://0.0.0.0:${peerPort}`;
  const secure = `https://0.0.0.0:${peerTlsPort}`;
  return !tls ? [plain] : tls.isOnly ? [secure] : [plain, secure];
}

const etcdctlVariables = ({ certificate, key, authority }: CertificateFiles): object[] => [
  { name: 'ETCDCTL_CACERT', value: `${folders.own}/${authority}` },
  { name: 'ETCDCTL_CERT', value: `${folders.own}/${certificate}` },
  { name: 'ETCDCTL_KEY', value: `${folders.own}/${key}` },
];

const hasMetricsPort = (version: string): boolean => compareVersions(version, '3.3.0') >= 0;

/** The kubelet has no client certificate. With client TLS it probes the metrics port, or only TCP on an old etcd. */
function probes(isTls: boolean, version: string): Partial<MemberProcess> {
  const ask = (path: string): object => {
    if (!isTls) return { httpGet: { path, port: clientPort } };
    if (!hasMetricsPort(version)) return { tcpSocket: { port: clientPort } };
    return { httpGet: { path: path === readinessPath ? path : '/metrics', port: metricsPort } };
  };
  return {
    readinessProbe: { ...ask(readinessPath), periodSeconds: 1, timeoutSeconds: 3, failureThreshold: 3 },
    // A starting member does not respond while it waits for peers, so liveness applies only once it has served.
    // Liveness ignores quorum, which a restart cannot restore.
    startupProbe: { ...ask('/version'), periodSeconds: 1, timeoutSeconds: 3, failureThreshold: 1_000_000 },
    livenessProbe: {
      ...ask('/version'),
      periodSeconds: 5,
      timeoutSeconds: 5,
      failureThreshold: 3,
      // A process that has hung this long ignores SIGTERM too.
      terminationGracePeriodSeconds: 5,
    },
  };
}

/** The `--initial-cluster` URLs by member name. Empty for a returning member. */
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

/** Above any etcd's write rate. Even a hundred chained restores stay within a JavaScript client's safe integers. */
const revisionsEachMs = 50;

/**
 * Restores a snapshot as the sole member of a new cluster. The revision is bumped and earlier ones are marked
 * compacted, so that watchers of the old cluster get an error. The bump grows with the request time. Otherwise a second
 * restore of the same snapshot would reuse revisions that clients have seen.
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
