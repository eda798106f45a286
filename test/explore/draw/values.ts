import { agentImage } from '../../e2e/bench/agent.ts';
import type { Fields } from '../checks/objects.ts';
import type { Engine } from '../engines.ts';

/** Values for the fields whose schema does not tell what a user would write. run/surroundings.ts creates what they name. */

export interface Values {
  good?: unknown[];
  /** Plausible, but the cluster may refuse them or fail to run with them. */
  bad?: unknown[];
}

/**
 * No node tries to leave the machine for it. The sandbox refuses this name too. For any other, it would run this machine's
 * program, of whatever version.
 */
const missingImage = 'localhost:1/none';

const container = (name: string, script: string): Fields => ({
  name,
  image: agentImage,
  command: ['sh', '-c', script],
});

/** The sidecar is ready unless this file exists. */
export const unreadyFile = '/dev/shm/unready';

export const sidecar: Fields = {
  ...container('sidecar', 'trap exit TERM; sleep infinity & wait'),
  readinessProbe: {
    exec: { command: ['test', '!', '-e', unreadyFile] },
    periodSeconds: 5,
    timeoutSeconds: 5,
  },
};

const initSqlSource: Fields = { secret: 'init-sql', key: 'first.sql' };
const missing: Values = { bad: ['missing'] };
const duration: Values = { good: ['2h'], bad: ['soon'] };
const password: Values = { good: ['own-password', 'other-password'], bad: ['missing'] };
const pullSecrets: Values = { good: [[{ name: 'missing' }]] };
const anyPod: Values = { good: [[{ namespaceSelector: {} }]] };
const hook: Values = { good: [['true']], bad: [['missing']] };
const neverPasses: Fields = { exec: { command: ['false'] }, periodSeconds: 2 };
const sized = (storage: string): Fields => ({ resources: { requests: { storage } } });
const extraVolume: Fields = { name: 'index', path: '/index', size: '1Gi' };
const claim: Values = {
  good: [sized('2Gi'), { storageClassName: 'network' }],
  bad: [{ storageClassName: 'missing' }],
};
const resources: Values = {
  good: [{ requests: { cpu: '120m' } }, { limits: { memory: '1536Mi' } }],
  bad: [
    { requests: { cpu: '500' } },
    { requests: { memory: '2Gi' }, limits: { memory: '1Gi' } },
    { limits: { memory: '8Mi' } },
  ],
};
const onNodesWith = (key: string): Fields => ({
  nodeAffinity: {
    requiredDuringSchedulingIgnoredDuringExecution: {
      nodeSelectorTerms: [{ matchExpressions: [{ key, operator: 'Exists' }] }],
    },
  },
});

/** MySQL has these at the top of its spec too. */
const placement: Record<string, Values> = {
  affinity: { good: [onNodesWith('kubernetes.io/os')], bad: [onNodesWith('missing')] },
  nodeSelector: { good: [{ 'kubernetes.io/os': 'linux' }], bad: [{ disk: 'missing' }] },
  tolerations: { good: [[{ key: 'databases', operator: 'Exists' }]] },
  securityContext: { good: [{ supplementalGroups: [4000] }], bad: [{ runAsUser: 0, runAsNonRoot: true }] },
};

function podValues(pod: Record<string, unknown[] | undefined>): Record<string, Values> {
  const variables = (own: unknown[] = []): Values => ({
    good: [[...own, { name: 'TEAM', value: 'shop' }]],
    bad: [[...own, { name: 'TEAM', valueFrom: { secretKeyRef: { name: 'missing', key: 'team' } } }]],
  });
  return {
    ...placement,
    resources,
    env: variables(pod['env']),
    etcdEnv: variables(pod['etcdEnv']),
    // There may be more members than nodes.
    antiAffinity: { bad: [true] },
    containerSecurityContext: { good: [{ privileged: false }], bad: [{ runAsUser: 0, runAsNonRoot: true }] },
    imagePullSecrets: pullSecrets,
    initContainers: { good: [[container('warm-up', 'true')]], bad: [[container('warm-up', 'false')]] },
    sidecars: {
      good: [[sidecar]],
      bad: [[container('sidecar', 'false')], [{ name: 'sidecar', image: `${missingImage}:1` }]],
    },
    volumes: {
      good: [[{ name: 'extra', emptyDir: {} }]],
      bad: [
        [{ name: 'extra', configMap: { name: 'missing' } }],
        [{ name: 'extra', secret: { secretName: 'missing' } }],
      ],
    },
    volumeMounts: { bad: [[{ name: 'missing', mountPath: '/extra' }]] },
    topologySpreadConstraints: { good: [[]] },
    persistentVolumeClaimSpec: claim,
    priorityClassName: missing,
    runtimeClassName: missing,
    terminationGracePeriodSeconds: { good: [150] },
    schedulerName: missing,
    serviceAccountName: { good: ['default'], ...missing },
    ClusterDomain: { bad: ['cluster.local'] },
    busyboxImage: { good: [missingImage] },
  };
}

/**
 * Full references. The tag of another version may hold another series, which the members must refuse. The cluster may have
 * either version, so both count as bad: the round ends with their revert.
 */
function imageValues({ name, schema: { properties = {} }, versions: { older, newer } }: Engine): Values {
  const official = (properties['image'] ?? properties['repository'])?.default;
  // etcd cannot refuse an image before it runs it.
  const versions = name === 'etcd' ? [] : [older['version'], newer['version']];
  const tags = versions.map((version) => (name === 'nats' ? `${version}-alpine` : version));
  return {
    bad: [
      missingImage,
      `${missingImage}@sha256:${'0'.repeat(64)}`,
      ...tags.map((tag) => `${official}:${tag}`),
    ],
  };
}

/** By the path of the field. `null` removes it. */
export function valuesFor(engine: Engine): Record<string, Values> {
  const { name, spec, config } = engine;
  const images = imageValues(engine);
  const ofPod = Object.entries(podValues(Object(spec['pod']))).map(([field, each]) => [`pod.${field}`, each]);
  const count: Values = { good: [4], bad: [-1, '3'] };
  const user = (secret: string, options = {}) => [
    { name: 'reports', secret, ...(name === 'redis' && { access: 'read' }), ...options },
  ];
  return {
    ...Object.fromEntries(ofPod),
    ...placement,
    members: count,
    size: count,
    shards: { bad: [4] },
    replicas: { good: [1, 2] },
    // A good one cannot be reverted: see the operation `upgrade`.
    version: { bad: ['latest'] },
    image: name === 'app' ? { bad: [`${missingImage}:1`] } : images,
    repository: images,
    ...(name === 'mysql'
      ? {
          'config.name': {
            good: config?.good.map((each) => each['name']),
            bad: config?.bad.map((each) => each['name']),
          },
        }
      : { config }),
    password: { good: [{}, null] },
    'password.secret': password,
    'rootPasswordSecret.name': password,
    'rootPasswordSecret.secretKey': missing,
    users: {
      good: [user('other-password'), user('other-password', userOptions[name]), broughtUsers(name)],
      bad: [
        user('missing'),
        user('other-password', { secretKey: 'missing' }),
        user('other-password', { rotation: 'first' }),
      ],
    },
    tls: { good: [{}, null] },
    // It contradicts a field of the start, or of another edit.
    allowUnencrypted: { bad: [true] },
    allowAnyClient: { bad: [true] },
    allowAnyScraper: { bad: [true] },
    'tls.secret': { bad: ['missing', 'own-tls'] },
    'tls.names': { good: [['db.example.com']], bad: [['not a name']] },
    'tls.allowPlaintext': { good: [true] },
    'tls.clientGracePeriod': { good: ['5s'] },
    'tls.issuerRef.name': missing,
    'sslSecret.name': missing,
    'storage.size': { good: ['2Gi', '900Mi'], bad: ['1 GB'] },
    'storage.class': { good: ['network'], ...missing },
    'storage.max': { good: ['3Gi'] },
    'storage.log.size': { good: ['1Gi', '2Gi'], bad: ['500m'] },
    'storage.log.class': { good: ['network'], ...missing },
    'storage.log.max': { good: ['3Gi'] },
    'storage.volumes': {
      good: [[extraVolume]],
      bad: [[{ ...extraVolume, class: 'missing' }], [{ ...extraVolume, path: '/data/index' }]],
    },
    'storage.keepAfterDelete': { ...duration, good: [...(duration.good ?? []), 'forever'] },
    'volumeClaimTemplate.spec': claim,
    'backupVolumeClaimTemplate.spec': { good: [sized('1Gi')] },
    'backup.schedule': { good: ['* * * * *'], bad: ['daily'] },
    'backup.schedules': {
      good: [[{ name: 'often', schedule: '* * * * *', keep: 1 }]],
      bad: [[{ name: 'often', schedule: 'daily' }]],
    },
    'backup.timeZone': { good: ['Europe/Berlin'], bad: ['Europe/Atlantis'] },
    // MongoDB needs five members for a physical one, and the sandbox has no snapshots.
    'backup.type':
      name === 'postgres'
        ? { good: ['physical', 'dump'], bad: ['snapshot'] }
        : { good: ['logical'], bad: ['physical', 'snapshot'] },
    'backup.snapshotClassName': { good: ['reflink'], bad: ['missing'] },
    'backup.pods.resources': resources,
    'backup.pods.concurrency': { good: [2, 32], bad: [0] },
    'backup.keep': { good: [1, '1d'] },
    'backup.to.claim.name': missing,
    'backup.to.claim.prefix': { good: ['nightly'] },
    'maintenance.windows': { good: [[], [{ schedule: '* * * * *', duration: '1h' }]] },
    'maintenance.timeZone': { good: ['Asia/Tokyo'], bad: ['Asia/Atlantis'] },
    // The step `rotate` draws a rotation. One that began by itself would restart members in a round that expects none.
    'rotation.schedule': { good: ['0 3 29 2 *'], bad: ['0 3 31 2 *'] },
    'rotation.timeZone': { good: ['Asia/Tokyo'], bad: ['Asia/Atlantis'] },
    'rotation.gracePeriod': { good: ['10s'] },
    'monitoring.image': { bad: [`${missingImage}:1`] },
    'monitoring.args': { bad: [['--missing']] },
    'monitoring.resources': resources,
    'monitoring.scrapers': anyPod,
    networkPolicy: { good: [null] },
    'networkPolicy.clients': anyPod,
    'networkPolicy.defaultScrapers': { good: ['Installation'] },
    'networkPolicy.ingress': { good: [[{ ports: [{ port: 9999 }] }]] },
    // Nothing gives a LoadBalancer an address.
    'externalAccess.type': { good: ['NodePort'], bad: ['LoadBalancer'] },
    'externalAccess.host': { good: ['other.test'], bad: ['not a host'] },
    // It needs TLS. Redis refuses it with NodePort.
    'externalAccess.advertise': { good: [false], bad: [true] },
    'source.host': missing,
    'source.username': missing,
    'source.secretKey': missing,
    'password.secretKey': missing,
    'source.exclude.databases': { bad: [['missing']] },
    'source.exclude.extensions': { bad: [['missing']] },
    'source.exclude.largeObjects': { bad: [['missing']] },
    'source.exclude.rows': { bad: [['missing']] },
    'backup.drillQueries':
      name in trueQueries
        ? { good: [[{ query: trueQueries[name] }]] }
        : { bad: [[{ query: 'SELECT true' }]] },
    preset: missing,
    failoverAfter: { good: ['5s', '20s'], bad: ['soon'] },
    replaceAfter: { good: ['1m', 'never'], bad: ['soon'] },
    databases: {
      good: [[{ name: 'sales' }], [{ name: 'Sales-EU', ...databaseOptions[name] }]],
      bad: [[{ name: 'sales', owner: 'missing' }]],
    },
    tenants: {
      good: [[{ namespace: 'shop', maxUsers: 1 }]],
      bad: [[{ namespace: 'shop', prefix: 'quorate' }]],
    },
    extensions: { good: [['pgcrypto']], bad: [['missing']] },
    initSql: { good: [['SELECT 1']], bad: [['SELEKT 1']] },
    initSqlFrom: { good: [[initSqlSource]], bad: [[{ ...initSqlSource, key: 'missing' }]] },
    pgHba: { good: [['host all reports all reject']], bad: [['host all']] },
    // These are fixed at creation.
    persistence: { good: [true], bad: [false] },
    'locale.name': { good: ['C.UTF-8'], bad: ['en_US.UTF-8'] },
    'locale.provider': { bad: ['icu'] },
    // The JVMs' debug logs would outgrow the test machine, and Kafka 3 has no JSON.
    'logging.level': { good: ['warn', 'error'] },
    'logging.format': name === 'kafka' ? { bad: ['json'] } : { good: ['json', 'text'] },
    'pooler.image': { bad: [`${missingImage}:1`] },
    'pooler.config': { good: [{ query_wait_timeout: 100 }], bad: [{ listen_port: 6432 }] },
    replicaService: { bad: [true] },
    'sentinel.masterName': { good: ['shop'], bad: ['my master'] },
    'sentinel.password.secret': password,
    'sentinel.password.secretKey': missing,
    'sentinel.resources': resources,
    primaryService: { good: [true, false] },
    // It is refused beside a password, tenants and external access.
    allowUnauthenticated: { good: [false], bad: [true] },
    'pooler.resources': resources,
    'pooler.securityContext': placement['securityContext'],
    imagePullSecret: pullSecrets,
    'resources.server': resources,
    'resources.agent': { good: [{}] },
    featureCompatibilityVersion: { bad: ['4.0'] },
    topics: {
      good: [[{ name: 'orders', partitions: 2 }], [{ name: 'orders', partitions: 2, replicationFactor: 2 }]],
      bad: [[{ name: 'wide', copies: 9 }]],
    },
    // The step add-listeners has those that need node ports or names in the certificate.
    listeners: {
      good: [[scramListener], [{ ...scramListener, type: 'LoadBalancer', host: 'listener.test' }]],
      bad: [
        [scramListener, { ...scramListener, name: 'twin' }],
        [{ ...scramListener, type: 'NodePort', host: 'db.test', nodePort: 80 }],
      ],
    },
    'anonymous.reads': { good: [['explore']], bad: [['not a topic']] },
    'anonymous.writes': { good: [['news-*']] },
    'anonymous.groups': { good: [['*']] },
    featuresAfter: duration,
    moveRate: { good: ['10Mi'], bad: ['fast'] },
    'controllers.members': { bad: [1] },
    racks: { bad: [['a', 'b', 'c'].map((rack) => ({ name: rack }))] },
    repairEvery: duration,
    command: { bad: [['missing']] },
    ready: { good: [{ periodSeconds: 2 }], bad: [{ tcpSocket: { port: 1 } }] },
    live: {
      good: [{ exec: { command: ['true'] }, periodSeconds: 5, terminationGracePeriodSeconds: 5 }],
      bad: [neverPasses],
    },
    startup: {
      good: [{ exec: { command: ['true'] }, periodSeconds: 1, failureThreshold: 60 }],
      bad: [neverPasses],
    },
    role: hook,
    leave: hook,
    save: { bad: [['missing']] },
    load: { bad: [['missing']] },
  };
}

const scramListener: Fields = { name: 'login', port: 9093, tls: false, authentication: 'scram-sha-512' };

const userOptions: Record<string, Fields> = {
  postgres: { createDatabases: true, monitoring: true, connectionLimit: 50, settings: { work_mem: '8MB' } },
  mysql: { replication: true, connectionLimit: 50, privileges: [{ privilege: 'ALL', database: 'test_*' }] },
  mongodb: { monitoring: true, roles: [{ role: 'dbOwner', database: 'reports' }] },
  cassandra: { createDatabases: true },
  redis: { rules: ['+client|list'] },
  kafka: { monitoring: true, manageTopics: true, writes: ['reports-*'] },
};

/** Logins as a team brings them along. Their passwords are generated. */
export const broughtUsers = (engine: string): Fields[] =>
  ({
    postgres: [
      { name: 'postgres', superuser: true },
      {
        name: 'Legacy_App',
        createRoles: true,
        bypassRls: true,
        noInherit: true,
        validUntil: '2099-01-01T00:00:00Z',
      },
      { name: 'Readers', noLogin: true },
    ],
    mysql: [{ name: 'Legacy_App', generatedPrimaryKeys: 'Disabled' }],
    mongodb: [
      { name: 'admin', authSource: 'admin', superuser: true },
      { name: 'Legacy_App', authSource: 'Legacy', roles: [{ role: 'read', database: 'Legacy' }] },
    ],
    redis: [{ name: 'Legacy_App', access: 'read' }],
  })[engine] ?? [{ name: 'Legacy_App' }];

const databaseOptions: Record<string, Fields> = {
  postgres: { locale: { name: 'C' }, initSql: ['SELECT 1'], initSqlFrom: [initSqlSource] },
  mysql: {
    collation: 'utf8mb4_bin',
    initSql: ['SELECT 1'],
    initSqlFrom: [initSqlSource],
    initSqlAsSuperuser: true,
  },
};

const trueQueries: Record<string, string> = {
  postgres: 'SELECT true',
  mysql: 'SELECT true',
  cassandra: 'SELECT count(*) FROM system.local',
  mongodb: '{"aggregate":1,"pipeline":[{"$documents":[{}]}],"cursor":{}}',
  redis: 'PING',
};

/** What must be set beside a field below this path. With `isBad`, the test machine lacks something for it. */
export const companions: Record<string, { spec: Fields; isBad?: true }> = {
  backup: { spec: { backup: { to: { claim: { name: 'backups' } }, schedule: '0 3 1 1 *' } } },
  tls: { spec: { allowUnencrypted: null } },
  password: { spec: { allowUnauthenticated: null } },
  'storage.log': { spec: { storage: { log: { size: '1Gi' } } } },
  'locale.provider': { spec: { locale: { name: 'de-DE' } } },
  maintenance: { spec: { maintenance: { windows: [] } } },
  // With a LoadBalancer, Redis would send the clients to names that nothing resolves.
  externalAccess: { spec: { externalAccess: { type: 'NodePort', host: 'db.test', advertise: null } } },
  anonymous: { spec: { listeners: [{ name: 'plain', port: 9092, tls: false, authentication: 'none' }] } },
  'pod.volumes': { spec: { pod: { volumeMounts: [{ name: 'extra', mountPath: '/extra' }] } } },
  // A Redis Cluster refuses it.
  sentinel: { spec: {}, isBad: true },
  source: { spec: { source: { host: 'missing' } }, isBad: true },
  monitoring: { spec: { monitoring: { image: `${missingImage}:1` } }, isBad: true },
};

const noStore =
  'The step back-up-offsite starts an S3 store. test/e2e/stores.test.ts has the other stores and fields';
const noIssuer = 'The test machine has no cert-manager, so every issuer is a missing one';
const atCreation =
  'Separate controllers are chosen at creation, and double the JVMs. test/e2e/kafka.test.ts has them';

/** Fields that are not drawn, with all below them. */
export const excusedFields: Record<string, string> = {
  'backup.to.s3': noStore,
  'backup.to.azure': noStore,
  'backup.to.gcs': noStore,
  'source.adopt': 'It is for a new cluster. The step adopt creates one',
  'source.archive': 'It needs a second cluster. test/e2e/real/postgres-archive.test.ts has one',
  'tls.issuerRef.group': noIssuer,
  'tls.issuerRef.kind': noIssuer,
  'controllers.pod': atCreation,
  'controllers.storage': atCreation,
  hostNetwork: "Clusters that run side by side would compete for the nodes' ports",
  'storage.path': "The App's command would write beside its volume, and lose data as it was told to",
  'ports.client': "The App's command would listen on another port than its Service",
};
