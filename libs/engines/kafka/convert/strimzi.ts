import type { Effects, Fields, Json } from '../../../sdk/internal/plan.ts';
import { type Input, noEffect, type Operator } from '../../../sdk/internal/plan.ts';
import { versions } from '../../versions.ts';
import { userOf } from './strimzi-users.ts';

/** Translates Strimzi's Kafka, with its KafkaNodePools, KafkaTopics and KafkaUsers. Pure. */

const effects: Effects = [
  [/^spec\.zookeeper$/, 'The cluster uses KRaft. Tools that connect to ZooKeeper stop working'],
  [
    /^spec\.entityOperator$/,
    `${noEffect}. KafkaTopics and KafkaUsers have no effect: use spec.topics and spec.users, or Topics and Users`,
  ],
  [
    /^spec\.cruiseControl$/,
    `${noEffect}. Quorate moves partitions when it scales, but does not balance by load`,
  ],
  [/^spec\.kafkaExporter$/, `${noEffect}. The lag is in the metric quorate_kafka_consumer_lag`],
  [
    /^spec\.(clusterCa|clientsCa)$|\.brokerCertChainAndKey$/,
    'Clients get a certificate of another CA. For your own, set spec.tls.secret or spec.tls.issuerRef',
  ],
  [/^spec\.maintenanceTimeWindows$/, 'A restart begins at once. To decide when, set spec.maintenance'],
  [/^spec\.kafka\.rack$/, `${noEffect}. The rack of a broker is the zone of its node`],
  [/^spec\.kafka\.image$/, 'The official image runs, without the plugins of that one. See spec.image'],
  [/^spec\.kafka\.tieredStorage$/, "All messages stay on the brokers' volumes"],
  [/^spec\.kafka\.quotas$/, 'Only users with quotas of their own are throttled'],
  [/^spec\.kafka\.jmxOptions$/, 'There is no remote JMX. See spec.monitoring'],
  [/\.jvmOptions$/, `${noEffect}. The heap gets half of the memory limit`],
  [/^spec\.kafka\.(logging|(liveness|readiness)Probe|metadataVersion|brokerRackInitImage)$/, noEffect],
  [
    /\.storage\.(volumes\[\]\.)?(id|deleteClaim|kraftMetadata|selector|sizeLimit)$/,
    `${noEffect}. spec.keepAfterDelete says how long PVCs outlive the cluster`,
  ],
  [
    /\.template\.pod\.(affinity\.pod(Anti)?Affinity|topologySpreadConstraints)$/,
    `${noEffect}. Its selector names the old pods. Members spread over nodes and zones`,
  ],
  [
    /\.template\.\w+$/,
    `${noEffect}, unless they rely on this metadata or these variables. See spec.pod and spec.inheritedMetadata`,
  ],
  [/\.listeners\[\]\.configuration\./, "The listener's Services have Kubernetes' default for this"],
];

const types: Record<string, string> = {
  internal: 'Internal',
  nodeport: 'NodePort',
  loadbalancer: 'LoadBalancer',
};

/** Strimzi finds the addresses of nodes and load balancers by itself. Quorate needs a name for them. */
function exposureOf({ note }: Input, name: string, type: string, configuration: Fields): Json {
  const annotations = configuration.object('bootstrap.annotations');
  const { 'external-dns.alpha.kubernetes.io/hostname': dnsName, ...others } = annotations ?? {};
  const brokers = configuration.items('brokers').map((broker) => {
    broker.at('broker').leaveOut(`${noEffect}. Brokers have other IDs, and take these addresses in order`);
    return {
      nodePort: broker.number('nodePort'),
      advertisedHost: broker.text('advertisedHost'),
      advertisedPort: broker.number('advertisedPort'),
    };
  });
  const ofNodes = type === 'NodePort' ? brokers[0]?.advertisedHost : undefined;
  const host = configuration.at('bootstrap.alternativeNames').key(0).text() ?? dnsName ?? ofNodes;
  if (host === undefined)
    note(`Set the host of the listener ${name} to the DNS name at which its clients connect.`);
  const nodePort = configuration.number('bootstrap.nodePort');
  if (nodePort ?? brokers.some((broker) => broker.nodePort))
    note(`The listener ${name} waits for its node ports until the old cluster has released them.`);
  return {
    host: host === undefined ? `${name}.example.com` : String(host).replace(/\.$/, ''),
    nodePort,
    brokers,
    annotations: others,
  };
}

function listenerOf(input: Input, listener: Fields): Json[] {
  const [given, authentication = 'none'] = [
    listener.text('type') ?? '',
    listener.text('authentication.type'),
  ];
  const type = Object.hasOwn(types, given) ? types[given] : undefined;
  if (type === undefined)
    return (
      listener.leaveOut(
        `Its clients cannot connect: there is no listener of the type ${given}. Use LoadBalancer or NodePort`,
      ) ?? []
    );
  if (!['none', 'scram-sha-512', 'tls'].includes(authentication))
    return (
      listener.leaveOut(
        `Its clients cannot connect: there is no login by ${authentication}. Use scram-sha-512 or tls`,
      ) ?? []
    );
  if (type === 'LoadBalancer' && listener.items('configuration.loadBalancerSourceRanges').length > 0)
    return (
      listener.leaveOut(
        "Its clients cannot connect: without loadBalancerSourceRanges, anybody could. Add a listener whose annotations limit your provider's load balancer",
      ) ?? []
    );
  const name = listener.text('name') ?? '';
  return [
    {
      ...{ name, port: listener.number('port'), type, tls: listener.flag('tls') ?? false, authentication },
      ...(type !== 'Internal' && exposureOf(input, name, type, listener.at('configuration'))),
      clients: listener.list('networkPolicyPeers'),
    },
  ];
}

function storageOf({ note }: Input, storage: Fields): Json {
  const [volume = storage, ...others] = storage.oneOf('type', 'jbod') ? storage.items('volumes') : [];
  for (const other of others)
    other.leaveOut('A broker has one volume. Raise spec.storage.size by the size of this one');
  if (volume.oneOf('type', 'ephemeral', 'persistent-claim') === 'ephemeral')
    note(
      'The members get PVCs, where the old ones had ephemeral storage. So the cluster needs a StorageClass.',
    );
  return { size: volume.text('size'), class: volume.text('class') };
}

/** `sources`: a node pool's fields replace those of `spec.kafka`. */
function podOf(...sources: Fields[]): Json {
  const pod = sources.map((each) => each.at('template.pod')).find(({ isSet }) => isSet);
  const nodeAffinity = pod?.object('affinity.nodeAffinity');
  return {
    resources: sources.find((each) => each.at('resources').isSet)?.object('resources'),
    ...{ labels: pod?.object('metadata.labels'), annotations: pod?.object('metadata.annotations') },
    affinity: nodeAffinity && { nodeAffinity },
    tolerations: pod?.list('tolerations'),
    priorityClassName: pod?.text('priorityClassName'),
    imagePullSecrets: pod?.list('imagePullSecrets'),
  };
}

const rolesOf = (pool: Fields): (string | undefined)[] =>
  pool.items('roles').map((role) => role.oneOf('', 'broker', 'controller'));

function membersOf(input: Input, kafka: Fields): Json {
  const pools = input.partsOf('KafkaNodePool').map((pool) => pool.at('spec'));
  const { brokers = [kafka], controllers = [] } = Object.groupBy(pools, (pool) =>
    rolesOf(pool).includes('broker') ? 'brokers' : 'controllers',
  );
  const count = (some: Fields[]) =>
    some.reduce((sum, pool) => sum + (pool.number('replicas') ?? 0), 0) || undefined;
  const [members, voters] = [count(brokers), count(controllers)];
  if (members === undefined) input.note('No KafkaNodePool was given, so the cluster has three members.');
  for (const other of [...brokers.slice(1), ...controllers.slice(1)])
    other.leaveOut(
      `${noEffect}. Its replicas count, but they have the volume and resources of the first pool of their role`,
    );
  const [[broker = kafka], [controller]] = [brokers, controllers];
  return {
    members,
    storage: storageOf(input, broker.at('storage')),
    controllers: controller && {
      members: voters,
      storage: storageOf(input, controller.at('storage')),
      pod: podOf(controller, kafka),
    },
    pod: podOf(broker, kafka),
  };
}

function accessOf(input: Input, kafka: Fields, listeners: Json[]): Json {
  const open = listeners.filter(({ authentication }) => authentication === 'none');
  const type = kafka.text('authorization.type');
  const isEnforced =
    type !== undefined || open.length < listeners.length || open.some((each) => each['type'] !== 'Internal');
  const users = input.partsOf('KafkaUser');
  if (!isEnforced) {
    for (const user of users) user.at('spec').leaveOut(`${noEffect}. No listener has a login`);
    return { tls: listeners.some(({ tls }) => tls) ? {} : undefined };
  }
  if (type !== undefined && type !== 'simple')
    kafka.at('authorization').leaveOut('Users have only the ACLs of their KafkaUsers');
  const superusers = kafka
    .texts('authorization.superUsers')
    .map((name) => name.replace(/^(User:)?(CN=)?/, ''));
  const isSuperuser = (name: string): boolean => type === undefined || superusers.includes(name);
  const unknown = superusers.filter(
    (name) => name !== 'ANONYMOUS' && !users.some((user) => user.at('metadata.name').value === name),
  );
  if (unknown.length > 0)
    input.note(
      `These superusers have no KafkaUser, and cannot log in until you add them to spec.users: ${unknown.join(', ')}.`,
    );
  const everything = { reads: ['*'], writes: ['*'], groups: ['*'], manageTopics: true, monitoring: true };
  if (open.length > 0)
    input.note(
      isSuperuser('ANONYMOUS')
        ? 'Clients without a login can use all topics and groups, but cannot change brokers, users or ACLs.'
        : 'Clients without a login have no rights, until you list some in spec.anonymous.',
    );
  return {
    tls: {},
    users: users.map((user) => userOf(input, user, isSuperuser)),
    anonymous: open.length === 0 ? undefined : isSuperuser('ANONYMOUS') ? everything : {},
  };
}

function versionFor({ version: chosen, note }: Input, running: string | undefined): string {
  const isSupported = versions.kafka.series.some(({ name }) => running?.startsWith(`${name}.`));
  const version = chosen ?? (isSupported ? running : undefined) ?? versions.kafka.default;
  if (version !== running)
    note(
      `Kafka ${running ?? "of the operator's default version"} becomes ${version}. Kafka 4 refuses clients before 2.1. Choose another with --to-version.`,
    );
  return version;
}

const ofZooKeeper = /^(inter\.broker\.protocol\.version|log\.message\.format\.version|zookeeper\..*)$/;

const topicOf = (topic: Fields): Json => ({
  name: topic.text('spec.topicName') ?? topic.at('metadata.name').value,
  partitions: topic.number('spec.partitions'),
  replicationFactor: topic.number('spec.replicas'),
  config: topic.object('spec.config'),
});

function translate(input: Input): Json {
  const { cluster, name, newName, note } = input;
  const kafka = cluster.at('spec.kafka');
  const listeners = kafka.items('listeners').flatMap((listener) => listenerOf(input, listener));
  const access = accessOf(input, kafka, listeners);
  const config = kafka
    .entries('config')
    .map(([setting, field]) => [
      setting,
      ofZooKeeper.test(setting) ? field.leaveOut(`${noEffect}. KRaft has no such setting`) : field.scalar(),
    ]);
  note(
    `Give the clients the new bootstrap Service: ${name}-kafka-bootstrap becomes ${newName}-LISTENER-bootstrap, on the same port.`,
  );
  if (access['tls'])
    note(`The cluster has a new CA. Clients with TLS need ca.crt of the Secret ${newName}-app.`);
  note(
    'The cluster starts empty. To move messages and offsets, use MirrorMaker 2, or copy them once with spec.source.',
  );
  const hasMetrics = kafka.object('metricsConfig') !== undefined;
  if (hasMetrics) note("The brokers' metrics follow Quorate's rules, so check the names in your dashboards.");
  return {
    version: versionFor(input, kafka.text('version')),
    ...membersOf(input, kafka),
    config: Object.fromEntries(config),
    listeners,
    ...access,
    // Strimzi always makes one.
    networkPolicy: {},
    topics: input.partsOf('KafkaTopic').map(topicOf),
    monitoring: hasMetrics ? {} : undefined,
  };
}

const api = { group: 'kafka.strimzi.io', versions: ['v1', 'v1beta2'] };

function hasClusterLabel(part: Fields, cluster: Fields): boolean {
  const label = part.at('metadata.labels').key('strimzi.io/cluster');
  const isNamed = label.value === cluster.at('metadata.name').value;
  if (isNamed) label.use();
  return isNamed;
}

export const strimzi: Operator = {
  title: 'Strimzi',
  engine: 'kafka',
  cluster: { ...api, kind: 'Kafka', plural: 'kafkas' },
  parts: ['KafkaNodePool', 'KafkaTopic', 'KafkaUser'].map((kind) => ({
    ...api,
    kind,
    plural: `${kind.toLowerCase()}s`,
    belongsTo: hasClusterLabel,
  })),
  effects,
  translate,
};
