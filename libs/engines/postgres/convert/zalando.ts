import type { Effects, Fields, Json } from '../../../sdk/internal/plan.ts';
import { type Input, noEffect, type Operator } from '../../../sdk/internal/plan.ts';
import { accessOf, attributeOf, type Database, generatedSecret, type Role } from './access.ts';
import { noteMove, sourceOf, versionFor } from './cluster.ts';
import { hbaFieldsOf, hbaOf, rejectsPlaintext } from './hba.ts';
import { settingsOf } from './settings.ts';

/** Translates the `postgresql` resource of Zalando's operator. Pure. */

const effects: Effects = [
  [/^spec\.teamId$/, "The team's members cannot log in by OAuth. Declare them in spec.users"],
  [/^spec\.dockerImage$/, "The official image runs, without Spilo's extensions. For those, set spec.image"],
  [
    /^spec\.(enableLogicalBackup|logicalBackup.*)$/,
    "The cluster has no backups: the bucket is in the operator's configuration. Set spec.backup",
  ],
  [
    /^spec\.(enable(Master|Replica)(Pooler)?LoadBalancer|useLoadBalancer|allowedSourceRanges|(master|replica)?[sS]erviceAnnotations)$/,
    'There is no load balancer. For clients outside Kubernetes, set spec.externalAccess and spec.networkPolicy',
  ],
  [/^spec\.enableReplicaConnectionPooler$/, "Readers must use the replicas' Service, without a pooler"],
  [
    /^spec\.(clone|standby)$/,
    'The new cluster does not start from that data. Convert the running cluster with --live, or set spec.source',
  ],
  [
    /^spec\.tls$/,
    'Clients get a certificate of another CA. For your own, set spec.tls.secret or spec.tls.issuerRef',
  ],
  [
    /^spec\.(env|additionalVolumes|sidecars|initContainers|init_containers)$/,
    "These were written for Spilo's pod, and may have configured its backups. See spec.pod and spec.backup",
  ],
  [
    /^spec\.patroni\.(ttl|loop_wait|retry_timeout|maximum_lag_on_failover|failsafe_mode)$/,
    "A failover takes Quorate's own times",
  ],
  [/^spec\.patroni\.synchronous_(mode|node_count)$/, 'A commit waits for half of the replicas'],
  [
    /^spec\.patroni\.slots$/,
    'These replication slots do not exist. Their consumers must create them, and take a new snapshot',
  ],
  [/^spec\.patroni\.initdb/, `${noEffect}. The encoding is UTF8, and checksums are on`],
  [/^spec\.streams$/, 'No change events are published'],
  [/^spec\.users(With|Ignoring).*Rotation$/, 'Passwords do not rotate by themselves'],
  [
    /^spec\.preparedDatabases\./,
    "The operator's roles for readers and writers, and its schemas, are not created. A migration copies those that exist",
  ],
  [/^spec\.connectionPooler\.(schema|user|dockerImage)$/, noEffect],
  [/^spec\.(enableShmVolume|spilo.*|volume\.(subPath|isSubPathExpr|selector))$/, noEffect],
  [/^spec\.volume\.(iops|throughput)$/, 'The volume has the speed of its StorageClass'],
];

const secretOf = ({ name }: Input, user: string): string =>
  `${user.replaceAll('_', '-')}.${name}.credentials.postgresql.acid.zalan.do`;

function roleOf(input: Input, [name, flags]: [string, Fields]): Role {
  if (flags.items().length === 0) flags.use();
  const attributes = flags
    .items()
    .map((flag) => attributeOf(flag.text() ?? '') ?? flag.leaveOut('The role lacks this attribute'));
  return Object.assign({ name, secret: generatedSecret(input, secretOf(input, name)) }, ...attributes);
}

function usersAndDatabases(input: Input, spec: Fields): Json {
  const prepared = spec.entries('preparedDatabases').map(([name, fields]): Database => {
    const extensions = fields.entries('extensions').map(([extension, schema]) => {
      if (schema.text() !== 'public')
        schema.leaveOut('A new database has this extension in the schema public');
      return extension;
    });
    if (fields.entries().length === 0) fields.use();
    return { name, owner: `${name}_owner`, extensions };
  });
  const roles: Role[] = [
    { name: 'postgres', superuser: true, secret: generatedSecret(input, secretOf(input, 'postgres')) },
    ...prepared.map(({ owner = '' }) => ({ name: owner, noLogin: true, externalPassword: true })),
    ...spec.entries('users').map((entry) => roleOf(input, entry)),
  ];
  const databases = spec.entries('databases').map(([name, owner]) => ({ name, owner: owner.text() }));
  return accessOf(input, roles, [...databases, ...prepared]);
}

/** `Sat:00:00-04:00` or `01:00-06:00`, in UTC. */
function windowOf(field: Fields): Json[] {
  const [, day = '*', ...times] =
    /^(?:([A-Za-z]{3}):)?(\d\d?):(\d\d)-(\d\d?):(\d\d)$/.exec(field.text() ?? '') ?? [];
  const [hour = 0, minute = 0, endHour = 0, endMinute = 0] = times.map(Number);
  const minutes = (endHour - hour) * 60 + endMinute - minute;
  if (minutes > 0)
    return [{ schedule: `${minute} ${hour} * * ${day.toUpperCase()}`, duration: `${minutes}m` }];
  return field.leaveOut('Planned restarts do not use this window') ?? [];
}

function poolerFor(spec: Fields): Json | undefined {
  const pooler = spec.at('connectionPooler');
  if (!(spec.flag('enableConnectionPooler') ?? pooler.isSet))
    return pooler.leaveOut(`${noEffect}. The pooler is turned off`);
  if (pooler.entries().length === 0) pooler.use();
  const replicas = pooler.number('numberOfInstances') ?? 2;
  // The operator shares this limit among the pods.
  const perPod = Math.floor((pooler.number('maxDBConnections') ?? 60) / replicas);
  return {
    replicas,
    mode: pooler.text('mode'),
    config: { max_db_connections: perPod },
    resources: pooler.object('resources'),
  };
}

function translate(input: Input): Json {
  const { cluster, name, note } = input;
  const spec = cluster.at('spec');
  const config = settingsOf(input, spec.at('postgresql.parameters'));
  const [pooler, members] = [poolerFor(spec), spec.number('numberOfInstances')];
  noteMove(input, { primary: name, replica: `${name}-repl`, pooler: pooler && `${name}-pooler` });
  note(
    "The cluster has no backups: the old one's bucket is in its operator's configuration. Set spec.backup.",
  );
  const source = sourceOf(input, name, { secret: secretOf(input, 'postgres') }, config['wal_level']);
  if (source)
    note(
      'Spilo has its own extensions in every database. "quorate status" names those that the image lacks: add them to spec.source.exclude.extensions, or set spec.image.',
    );
  const windows = spec.items('maintenanceWindows').flatMap(windowOf);
  const nodeAffinity = spec.object('nodeAffinity');
  const hba = hbaFieldsOf(spec.at('patroni.pg_hba'));
  return {
    version: versionFor(input, spec.text('postgresql.version')),
    members: members || undefined,
    stopped: members === 0 || undefined,
    storage: { size: spec.text('volume.size'), class: spec.text('volume.storageClass') },
    durability: spec.flag('patroni.synchronous_mode_strict') ? 'strict' : undefined,
    config,
    ...usersAndDatabases(input, spec),
    locale: { name: spec.text('patroni.initdb.locale') ?? 'en_US.UTF-8' },
    pgHba: hbaOf(input, hba, true),
    // Spilo's own rules refuse clients without TLS.
    tls: {
      allowPlaintext:
        (hba.some(([, rule]) => /^\s*host\s+all\s+all\s+(0\.0\.0\.0\/0|all)\s+(?!reject)\w/.test(rule)) &&
          !rejectsPlaintext(hba)) ||
        undefined,
    },
    pooler,
    maintenance: { windows },
    pod: {
      resources: spec.object('resources'),
      affinity: nodeAffinity && { nodeAffinity },
      tolerations: spec.list('tolerations'),
      annotations: spec.object('podAnnotations'),
      priorityClassName: spec.text('podPriorityClassName'),
      schedulerName: spec.text('schedulerName'),
    },
    // Spilo creates these for its own monitoring.
    source: source && {
      ...source,
      exclude: { extensions: ['pg_stat_kcache', 'set_user', 'pg_auth_mon', 'pg_mon'] },
    },
  };
}

export const zalando: Operator = {
  title: "Zalando's operator",
  engine: 'postgres',
  cluster: { group: 'acid.zalan.do', versions: ['v1'], kind: 'postgresql', plural: 'postgresqls' },
  parts: [],
  effects,
  translate,
};
