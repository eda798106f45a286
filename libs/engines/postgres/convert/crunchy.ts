import type { Effects, Fields, Json } from '../../../sdk/internal/plan.ts';
import { type Input, noEffect, type Operator } from '../../../sdk/internal/plan.ts';
import { accessOf, attributeOf, type Database, generatedSecret, type Role } from './access.ts';
import { claimOf, noteMove, poolerOf, schedulesOf, sourceOf, versionFor } from './cluster.ts';
import { type HbaField, hbaFieldsOf, hbaOf, rejectsPlaintext } from './hba.ts';
import { settingsOf } from './settings.ts';

/** Translates the PostgresCluster of Crunchy's operator. Pure. */

const effects: Effects = [
  [
    /^spec\.(image|postGISVersion)$/,
    'The official image runs. For other extensions than it has, such as PostGIS, set spec.image',
  ],
  [/^spec\.port$/, 'Clients must connect to port 5432'],
  [/^spec\.proxy\.pgBouncer\.port$/, "The pooler's clients must connect to port 5432"],
  [
    /^spec\.(dataSource|standby)$/,
    'The new cluster does not start from that data. Convert the running cluster with --live, or set spec.source',
  ],
  [
    /^spec\.databaseInitSQL$/,
    'This psql script does not run. Put its SQL into the initSqlFrom of each database',
  ],
  [
    /\.custom(Replication)?TLSSecret$/,
    'Clients get a certificate of another CA. For your own, set spec.tls.secret or spec.tls.issuerRef',
  ],
  [
    /^spec\.(service|replicaService|proxy\.pgBouncer\.service)$/,
    'The Services are inside Kubernetes only. For other clients, set spec.externalAccess',
  ],
  [/^spec\.userInterface$/, 'There is no pgAdmin'],
  [/^spec\.monitoring\./, `${noEffect}. The metrics have other names`],
  [
    /^spec\.patroni\.(leaderLeaseDurationSeconds|syncPeriodSeconds|switchover)$/,
    "A failover takes Quorate's own times",
  ],
  [/^spec\.patroni\.dynamicConfiguration\.synchronous_/, 'A commit waits for half of the replicas'],
  [
    /^spec\.instances\[\]\.tablespaceVolumes$/,
    'All tables are on the data volume, and a statement that names these tablespaces fails',
  ],
  [
    /^spec\.instances\[\]\.(affinity\.pod(Anti)?Affinity|topologySpreadConstraints)$/,
    `${noEffect}. Its selector names the old pods. Members spread over nodes and zones`,
  ],
  [
    /^spec\.instances\[\]\.(containers|sidecars|volumes)$/,
    "These were written for Crunchy's pod. See spec.pod",
  ],
  [/^spec\.users\[\]\.password$/, noEffect],
  [
    /\.schedules\.(incremental|differential)$/,
    `${noEffect}. Each backup restores by itself, and shares unchanged data with the others. Add spec.backup.schedules for more`,
  ],
  [
    /^spec\.backups\.(pgbackrest\.(image|manual|restore|repoHost|jobs|sidecars|metadata|global\..*)|snapshots)$/,
    `${noEffect}. See spec.backup for what Quorate's backups take`,
  ],
  [/^spec\.proxy\.pgBouncer\./, "The pooler has Quorate's pods"],
  [
    /^spec\.(openshift|imagePullPolicy|disableDefaultPodScheduling|supplementalGroups|patroni\.(port|logging)|instances\[\]\.(name|minAvailable|\w+ClaimSpec\.accessModes))$/,
    noEffect,
  ],
];

const secretOf = ({ name }: Input, user: string): string => `${name}-pguser-${user}`;

/** `options` is a part of ALTER ROLE. */
function attributesOf(options: Fields): Json {
  const text = options.text() ?? '';
  const [ofLimit = '', limit] = /CONNECTION\s+LIMIT\s+(-?\d+)/i.exec(text) ?? [];
  const words = text.replace(ofLimit, '').split(/\s+/).filter(Boolean);
  const unknown = words.filter((word) => !attributeOf(word));
  if (unknown.length > 0)
    options.leaveOut(`The role lacks ${unknown.join(' ')}. Its other options are translated`);
  return Object.assign(
    { connectionLimit: Number(limit) > 0 ? Number(limit) : undefined },
    ...words.map(attributeOf),
  );
}

/** Crunchy gives every user of a database all privileges on it. Here the first owns it, and the others get a grant. */
function usersAndDatabases(input: Input, spec: Fields): Json {
  const listed = spec.at('users').isSet
    ? spec.items('users').map((user) => ({
        name: user.text('name') ?? '',
        databases: user.texts('databases'),
        ...attributesOf(user.at('options')),
      }))
    : [{ name: input.name, databases: [input.name] }];
  const databases: Database[] = [];
  const roles = listed.map(({ databases: own, ...role }): Role => {
    const secret = generatedSecret(input, secretOf(input, role.name));
    if (role.name === 'postgres') return { name: role.name, superuser: true, secret };
    const shared = databases.filter(({ name }) => own.includes(name)).map(({ name }) => name);
    databases.push(
      ...own.filter((name) => !shared.includes(name)).map((name) => ({ name, owner: role.name })),
    );
    if (shared.length > 0)
      input.note(
        `${role.name} can read and write all tables of ${shared.join(', ')}, but only the owner can create schemas.`,
      );
    return { ...role, secret, grants: shared.map((database) => ({ database, access: 'readWrite' })) };
  });
  if (input.isLive && !listed.some(({ name }) => name === 'postgres'))
    input.note(
      'Before you apply this, add { name: postgres } to spec.users of the old cluster. The copy needs a superuser.',
    );
  return accessOf(input, roles, databases);
}

function destinationOf({ newName, note }: Input, repo: Fields, global: Fields): Json {
  const setting = (name: string) => global.key(`${repo.text('name')}-${name}`).text();
  const prefix = setting('path')?.replace(/^\//, '');
  const kind = ['s3', 'gcs', 'azure'].find((each) => repo.at(each).isSet);
  if (kind === undefined) {
    repo.at('volume').leaveOut(`Create the PVC ${newName}-backups yourself, as ReadWriteMany`);
    return { claim: { name: `${newName}-backups` } };
  }
  const secret = `${newName}-backup-store`;
  note(
    `Create the Secret ${secret} with the credentials of the bucket. Quorate cannot read them from pgBackRest's configuration file.`,
  );
  if (kind === 'gcs') return { gcs: { bucket: repo.text('gcs.bucket'), prefix, secret } };
  if (kind === 'azure') return { azure: { container: repo.text('azure.container'), prefix, secret } };
  const host = repo.text('s3.endpoint') ?? '';
  const endpoint = /amazonaws\.com(:443)?$|^$/.test(host)
    ? undefined
    : `${host.includes('://') ? '' : 'https://'}${host}`;
  const forcePathStyle = setting('s3-uri-style') === 'path' || undefined;
  return {
    s3: {
      bucket: repo.text('s3.bucket'),
      prefix,
      region: repo.text('s3.region'),
      endpoint,
      forcePathStyle,
      secret,
    },
  };
}

/** Quorate has one destination, so object storage comes before a volume. */
function backupOf(input: Input, pgbackrest: Fields): Json | undefined {
  const repos = pgbackrest.items('repos');
  const repo = repos.find((each) => !each.at('volume').isSet) ?? repos[0];
  if (!repo) return undefined;
  for (const other of repos.filter((each) => each !== repo))
    other.leaveOut('Backups go to one destination only');
  pgbackrest
    .at('configuration')
    .leaveOut(
      "Quorate does not read pgBackRest's configuration, nor its encryption key. See spec.backup.encryption",
    );
  const [global, name, schedule] = [pgbackrest.at('global'), repo.text('name'), repo.text('schedules.full')];
  const count = global.key(`${name}-retention-full`).number();
  const keep = count && global.key(`${name}-retention-full-type`).text() === 'time' ? `${count}d` : count;
  const crons = schedule === undefined ? [] : [{ name: 'full', schedule }];
  return { to: destinationOf(input, repo, global), continuous: true, ...schedulesOf(input, crons, keep) };
}

function poolerFor(bouncer: Fields): Json | undefined {
  if (!bouncer.isSet) return undefined;
  if (bouncer.entries().length === 0) bouncer.use();
  if (bouncer.at('port').value === 5432) bouncer.use('port');
  const { pool_mode: mode = 'session', ...settings } = bouncer.object('config.global') ?? {};
  return {
    replicas: bouncer.number('replicas') ?? 1,
    ...poolerOf(String(mode), settings),
    resources: bouncer.object('resources'),
  };
}

/** The rules of `spec.authentication` come before Patroni's. One is either a line, or its parts. */
function hbaAndTlsOf(input: Input, spec: Fields, patroni: Fields): Json {
  const own = spec.items('authentication.rules').map((rule): HbaField => {
    const names = (field: string): string => rule.texts(field).join(',') || 'all';
    const options = Object.keys(rule.object('options') ?? {});
    const parts = [rule.text('connection'), names('databases'), names('users'), 'all', rule.text('method')];
    return [rule, rule.text('hba') ?? [...parts, ...options].join(' ')];
  });
  const fields = [...own, ...hbaFieldsOf(patroni.at('postgresql.pg_hba'))];
  const admitsPlaintext = fields.some(([, rule]) => /^\s*host(nossl)?\s(?!.*reject)/.test(rule));
  return {
    pgHba: hbaOf(input, fields, true),
    tls: { allowPlaintext: (admitsPlaintext && !rejectsPlaintext(fields)) || undefined },
  };
}

function translate(input: Input): Json {
  const { cluster, name } = input;
  const spec = cluster.at('spec');
  const sets = spec.items('instances');
  const members = sets.reduce((sum, set) => sum + (set.number('replicas') ?? 1), 0);
  const [first = spec.at('instances').key(0), ...others] = sets;
  for (const set of others)
    set.leaveOut(
      `${noEffect}. Its replicas count, but all members have the volumes and resources of the first set`,
    );
  const patroni = spec.at('patroni.dynamicConfiguration');
  const config = settingsOf(input, patroni.at('postgresql.parameters'), spec.at('config.parameters'));
  const pooler = poolerFor(spec.at('proxy.pgBouncer'));
  noteMove(input, {
    primary: `${name}-primary`,
    replica: `${name}-replicas`,
    pooler: pooler && `${name}-pgbouncer`,
  });
  if (spec.at('port').value === 5432) spec.use('port');
  const walLevel = config['wal_level'] ?? 'logical';
  const source = sourceOf(
    input,
    `${name}-primary`,
    { secret: secretOf(input, 'postgres'), username: 'postgres' },
    walLevel,
  );
  const nodeAffinity = first.object('affinity.nodeAffinity');
  const exporter = spec.at('monitoring.pgmonitor.exporter');
  if (exporter.entries().length === 0) exporter.use();
  return {
    version: versionFor(input, spec.text('postgresVersion')),
    members: members || undefined,
    stopped: spec.flag('shutdown') || undefined,
    paused: spec.flag('paused') || undefined,
    storage: { ...claimOf(first.at('dataVolumeClaimSpec')), log: claimOf(first.at('walVolumeClaimSpec')) },
    durability: patroni.flag('synchronous_mode_strict') ? 'strict' : undefined,
    config: { ...config, wal_level: walLevel },
    ...usersAndDatabases(input, spec),
    locale: { name: 'en_US.UTF-8' },
    ...hbaAndTlsOf(input, spec, patroni),
    pooler,
    backup: backupOf(input, spec.at('backups.pgbackrest')),
    monitoring: exporter.isSet ? {} : undefined,
    inheritedMetadata: spec.object('metadata'),
    pod: {
      ...{ labels: first.object('metadata.labels'), annotations: first.object('metadata.annotations') },
      resources: first.object('resources'),
      affinity: nodeAffinity && { nodeAffinity },
      tolerations: first.list('tolerations'),
      priorityClassName: first.text('priorityClassName'),
      imagePullSecrets: spec.list('imagePullSecrets'),
    },
    // The operator creates it in every database, and the official image lacks it.
    source: source && { ...source, port: spec.at('port').value, exclude: { extensions: ['pgaudit'] } },
  };
}

export const crunchy: Operator = {
  title: "Crunchy's operator",
  engine: 'postgres',
  cluster: {
    group: 'postgres-operator.crunchydata.com',
    versions: ['v1', 'v1beta1'],
    kind: 'PostgresCluster',
    plural: 'postgresclusters',
  },
  parts: [],
  effects,
  translate,
};
