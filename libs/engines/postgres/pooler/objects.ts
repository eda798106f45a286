import {
  type ClusterName,
  defaultUid,
  digest,
  type KubeObject,
  labelsOf,
  listensOn,
  madeForAnnotation,
  metadata,
  ownerReference,
  passwordSecretName,
  readinessBy,
  roleServiceName,
  script,
} from '../../../sdk/internal/plan.ts';
import { ownRole } from '../account.ts';
import { clientPort, tlsFolder } from '../pod/files.ts';
import type { World } from '../topology.ts';
import type { PoolerSpec } from './spec.ts';

/** The Service and pods of PgBouncer. Pure. */

export const poolerName = (cluster: string): string => roleServiceName(cluster, 'pooler');

/** Its pods are not members. */
export const poolerLabels = ({ namespace, name }: ClusterName): Record<string, string> =>
  labelsOf({ engine: 'pooler', namespace, name });

export const poolerFolder = '/pooler';

/** The highest member number that has a configuration file, see pod/pooler.sh. */
export const lastTarget = 999;

/** The user of the default image. */
const userId = 998;

const startScript = script('libs/engines/postgres/pod/pooler.sh');

export const poolerService = ({ rules, cluster }: World): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: metadata(rules, cluster, poolerName(cluster.name)),
  spec: {
    selector: poolerLabels(cluster),
    ports: [
      { name: 'client', port: clientPort, targetPort: clientPort, protocol: 'TCP', appProtocol: 'tcp' },
    ],
  },
});

/** It runs as a superuser in the client's database, so every name and operator is qualified. */
const authQuery =
  'SELECT usename, passwd FROM pg_catalog.pg_shadow WHERE usename OPERATOR(pg_catalog.=) $1 AND NOT usesuper ' +
  'AND (valuntil IS NULL OR valuntil OPERATOR(pg_catalog.>) pg_catalog.now())';

function settingsOf(
  { mode = 'transaction', poolSize, maxClients, config }: PoolerSpec,
  tls: World['template']['tls'],
): string {
  const isOnly = tls?.members?.isOnly === true;
  const settings = {
    listen_port: clientPort,
    unix_socket_dir: '',
    auth_type: 'scram-sha-256',
    auth_file: `${poolerFolder}/users`,
    auth_query: authQuery,
    admin_users: ownRole,
    pool_mode: mode,
    // Otherwise a session would stay with a former primary.
    ...(mode === 'session' && { server_fast_close: 1 }),
    default_pool_size: poolSize,
    max_client_conn: maxClients,
    // JDBC sends it.
    ignore_startup_parameters: 'extra_float_digits',
    // A member's address changes with its pod.
    dns_max_ttl: 1,
    dns_nxdomain_ttl: 1,
    server_connect_timeout: 5,
    // After a failed login, a pool refuses queries for this long, even if it has a new server.
    server_login_retry: 0.2,
    // Ends connections to a lost node, of servers and of clients.
    tcp_keepidle: 10,
    tcp_keepintvl: 5,
    tcp_keepcnt: 3,
    tcp_user_timeout: 60_000,
    log_connections: 0,
    log_disconnections: 0,
    server_tls_sslmode: isOnly ? 'verify-ca' : 'prefer',
    ...(tls && {
      server_tls_ca_file: `${tlsFolder}/ca.crt`,
      client_tls_sslmode: isOnly ? 'require' : 'prefer',
      client_tls_ca_file: `${tlsFolder}/ca.crt`,
      client_tls_cert_file: `${tlsFolder}/tls.crt`,
      client_tls_key_file: `${tlsFolder}/tls.key`,
    }),
  };
  return Object.entries({ ...settings, ...config })
    .map(([name, value]) => `${name} = ${typeof value === 'boolean' ? Number(value) : value}`)
    .join('\n');
}

/** Covers only what the user asked for, so that a new release of Quorate disconnects no client. */
export function poolerMadeFor(
  { template: { pod, tls }, facts: { password } }: World,
  { replicas: _, mode, ...asked }: PoolerSpec,
): string {
  const { nodeSelector, tolerations, priorityClassName, imagePullSecrets, labels, annotations } = pod;
  const ofPod = { nodeSelector, tolerations, priorityClassName, imagePullSecrets, labels, annotations };
  return digest({
    ...asked,
    ...(mode === 'session' && { mode }),
    ...ofPod,
    secret: tls?.members?.files.secret,
    isOnly: tls?.members?.isOnly,
    // PgBouncer reads the members' password at its start.
    ...(password?.ok && password.value?.membersVersion && { password: password.value.membersVersion }),
  });
}

export function poolerPod(world: World, asked: PoolerSpec, name: string): KubeObject {
  const { rules, cluster, template } = world;
  const { nodeSelector, tolerations, priorityClassName, imagePullSecrets, labels, annotations } =
    template.pod;
  const secretName = template.tls?.members?.files.secret;
  const apart = {
    topologyKey: 'kubernetes.io/hostname',
    labelSelector: { matchLabels: poolerLabels(cluster) },
  };
  const password = { name: passwordSecretName(cluster.name), key: 'members' };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: cluster.namespace,
      labels: { ...labels, ...poolerLabels(cluster) },
      annotations: {
        'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true',
        ...annotations,
        ...defaultUid({ securityContext: asked.securityContext }, userId),
        [madeForAnnotation]: poolerMadeFor(world, asked),
      },
      ownerReferences: [ownerReference(rules, cluster)],
    },
    spec: {
      automountServiceAccountToken: false,
      enableServiceLinks: false,
      securityContext: {
        runAsNonRoot: true,
        seccompProfile: { type: 'RuntimeDefault' },
        ...(asked.securityContext ?? { runAsUser: userId, runAsGroup: userId }),
      },
      ...(nodeSelector && { nodeSelector }),
      ...(tolerations && { tolerations }),
      ...(priorityClassName && { priorityClassName }),
      ...(imagePullSecrets && { imagePullSecrets }),
      affinity: {
        podAntiAffinity: {
          preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: apart }],
        },
      },
      containers: [
        {
          name: 'pgbouncer',
          image: asked.image,
          command: ['sh', '-c', startScript, 'pooler', String(lastTarget)],
          env: [
            { name: 'SETTINGS', value: settingsOf(asked, template.tls) },
            { name: 'CLUSTER', value: cluster.name },
            { name: 'NAMESPACE', value: cluster.namespace },
            { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
            { name: 'MEMBERS_PASSWORD', valueFrom: { secretKeyRef: password } },
          ],
          ports: [{ name: 'client', containerPort: clientPort }],
          resources: asked.resources ?? { requests: { cpu: '50m', memory: '64Mi' } },
          securityContext: {
            allowPrivilegeEscalation: false,
            readOnlyRootFilesystem: true,
            capabilities: { drop: ['ALL'] },
          },
          readinessProbe: readinessBy(listensOn(clientPort)),
          terminationMessagePolicy: 'FallbackToLogsOnError',
          volumeMounts: [
            { name: 'config', mountPath: poolerFolder },
            ...(secretName ? [{ name: 'tls', mountPath: tlsFolder, readOnly: true }] : []),
          ],
        },
      ],
      volumes: [
        { name: 'config', emptyDir: { medium: 'Memory' } },
        ...(secretName ? [{ name: 'tls', secret: { secretName } }] : []),
      ],
    },
  };
}
