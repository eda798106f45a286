import type { Effects, Fields, Json } from '../../../sdk/internal/plan.ts';
import { type Input, noEffect, type Operator } from '../../../sdk/internal/plan.ts';
import { accessOf, type Database, generatedSecret, type Role } from './access.ts';
import { claimOf, noteMove, poolerOf, schedulesOf, sourceOf, versionFor } from './cluster.ts';
import { hbaFieldsOf, hbaOf, rejectsPlaintext } from './hba.ts';
import { librariesOf, settingsOf } from './settings.ts';

/** Translates CloudNativePG's Cluster, with its ScheduledBackups, Poolers, Databases and the ObjectStore of its Barman plugin. Pure. */

const withoutData = 'The new cluster does not start from that data. Convert the running cluster with --live';

const effects: Effects = [
  [/^spec\.bootstrap\.initdb\.import$/, withoutData],
  [
    /^spec\.(replica|externalClusters)$/,
    'The new cluster does not follow that server. Set spec.source for that',
  ],
  [
    /^spec\.bootstrap\.initdb\.postInit(Template)?SQL(Refs)?$/,
    'This SQL does not run. Put what your applications need into the initSql of a database',
  ],
  [/^spec\.bootstrap\.initdb\.encoding$/, 'The encoding is UTF8'],
  [
    /^spec\.bootstrap\.initdb\.(dataChecksums|walSegmentSize|options)$/,
    `${noEffect}. Checksums are on, and WAL segments have 16 MB`,
  ],
  [
    /^spec\.(imageName|imageCatalogRef|postgresql\.extensions)$/,
    'The official image runs. For other extensions and locales than it has, set spec.image',
  ],
  [
    /\.(localeCollate|localeCType|icuRules|builtinLocale)$/,
    'A database has one locale, so text may sort or change case differently',
  ],
  [
    /^spec\.extensions\[\]\.(version|schema)$/,
    'A new database has the default version of this extension, in its default schema',
  ],
  [/^spec\.(podS|s)ecurityContext$/, `${noEffect}. The pods meet Pod Security "restricted". See spec.pod`],
  [
    /^spec\.certificates(\.|$)/,
    'Clients get a certificate of another CA. For your own, set spec.tls.secret or spec.tls.issuerRef',
  ],
  [/^spec\.postgresql\.(ldap|pg_ident)$/, 'Its clients must log in with a password of the database'],
  [
    /^spec\.(m(in|ax)SyncReplicas|postgresql\.(synchronous|syncReplicaElectionConstraint))/,
    'A commit waits for half of the replicas',
  ],
  [
    /^spec\.managed\.services$/,
    'These Services do not exist. For clients outside Kubernetes, set spec.externalAccess',
  ],
  [/^spec\.managed\.roles\[\]\.comment$/, noEffect],
  [
    /^spec\.tablespaces$/,
    'All tables are on the data volume, and a statement that names these tablespaces fails',
  ],
  [/^spec\.monitoring/, `${noEffect}. The metrics have other names, and there are no custom queries`],
  [
    /^spec\.serviceAccountTemplate$/,
    'Backups lack that cloud identity. Create the ServiceAccount, and set spec.pod.serviceAccountName',
  ],
  [/^spec\.(envFrom|projectedVolumeTemplate)$/, 'The server lacks these variables or files. See spec.pod'],
  [
    /^spec\.(primaryUpdate(Strategy|Method)|nodeMaintenanceWindow)$/,
    'A restart begins at once, and ends with a switchover. To decide when, set spec.maintenance',
  ],
  [
    /^spec\.((start|stop|switchover|failover)Delay|smartShutdownTimeout|livenessProbeTimeout|probes)$/,
    "Failovers and restarts take Quorate's own times",
  ],
  [
    /^spec\.replicationSlots$/,
    'A logical slot survives a failover only with "failover => true", from PostgreSQL 17 on',
  ],
  [
    /\.(barmanObjectStore|configuration)\.(wal|data|tags|historyTags|serverName)$/,
    `${noEffect}. Backups are compressed. For encryption, set spec.backup.encryption`,
  ],
  [/\.endpointCA$/, "Backups fail unless they trust the bucket's CA. See spec.backup.pods"],
  [
    /^spec\.(immediate|backupOwnerReference|target|online|onlineConfiguration|pluginConfiguration|backup\.(target|volumeSnapshot\..*))$/,
    noEffect,
  ],
  [
    /^spec\.(description|logLevel|enablePDB|postgres[UG]ID|imagePullPolicy|seccompProfile|databaseReclaimPolicy|postgresql\.enableAlterSystem)$/,
    noEffect,
  ],
  [/^spec\.(storage|walStorage)\.(resizeInUseVolumes|pvcTemplate\.(accessModes|volumeMode))$/, noEffect],
  [
    /^spec\.affinity\.(topologyKey|enablePodAntiAffinity)$/,
    `${noEffect}. Members spread over nodes and zones`,
  ],
  [
    /^spec\.(template|deploymentStrategy|serviceTemplate|pgbouncer\.(paused|image))/,
    "The pooler has Quorate's pods, behind a Service inside Kubernetes",
  ],
];

const volumeOf = (storage: Fields): Json => {
  const claim = claimOf(
    storage.at('pvcTemplate.spec').isSet ? storage.at('pvcTemplate.spec') : storage.at('pvcTemplate'),
  );
  return {
    size: storage.text('size') ?? claim['size'],
    class: storage.text('storageClass') ?? claim['class'],
  };
};

function podOf(spec: Fields): Json {
  const affinity = spec.at('affinity');
  return {
    resources: spec.object('resources'),
    antiAffinity: affinity.text('podAntiAffinityType') === 'required' || undefined,
    nodeSelector: affinity.object('nodeSelector'),
    tolerations: affinity.list('tolerations'),
    affinity: definedIn({
      nodeAffinity: affinity.object('nodeAffinity'),
      podAffinity: affinity.object('additionalPodAffinity'),
      podAntiAffinity: affinity.object('additionalPodAntiAffinity'),
    }),
    topologySpreadConstraints: spec
      .at('topologySpreadConstraints')
      .leaveOut(`${noEffect}. Its selector names the old pods. Members spread over nodes and zones`),
    priorityClassName: spec.text('priorityClassName'),
    schedulerName: spec.text('schedulerName'),
    serviceAccountName: spec.text('serviceAccountName'),
    imagePullSecrets: spec.list('imagePullSecrets'),
    env: spec.list('env'),
  };
}

const definedIn = (fields: Json): Json =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined));

function localeOf(fields: Fields): Json | undefined {
  if (fields.text('localeProvider') === 'icu')
    return { provider: 'icu', name: fields.text('icuLocale') ?? fields.text('locale') };
  const name = fields.text('localeCollate') ?? fields.text('locale');
  if (fields.at('localeCType').value === name) fields.use('localeCType');
  if (/^utf-?8$/i.test(String(fields.at('encoding').value))) fields.use('encoding');
  return name === undefined ? undefined : { name };
}

/** CloudNativePG runs these as superuser: first the statements, then the Secrets, then the ConfigMaps. */
function initSqlOf(initdb: Fields): Json {
  const from = (list: string, kind: string) =>
    initdb
      .items(`postInitApplicationSQLRefs.${list}`)
      .map((each) => ({ [kind]: each.text('name'), key: each.text('key') }));
  const initSql = initdb.texts('postInitApplicationSQL');
  const initSqlFrom = [...from('secretRefs', 'secret'), ...from('configMapRefs', 'configMap')];
  return { initSql, initSqlFrom, initSqlAsSuperuser: initSql.length + initSqlFrom.length > 0 || undefined };
}

function roleOf(input: Input, role: Fields): Role[] {
  if (role.text('ensure') === 'absent') {
    role.leaveOut('The role is not dropped. Drop it in the old cluster before you copy that');
    return [];
  }
  const [limit = -1, secret] = [role.number('connectionLimit'), role.text('passwordSecret.name')];
  const [name = '', logsIn] = [role.text('name'), role.flag('login')];
  const hasNoPassword = role.flag('disablePassword');
  // CloudNativePG leaves such a password as it is, and a migration copies it.
  const isExternal = secret === undefined && (hasNoPassword || !logsIn || input.isLive);
  return [
    {
      ...{ name, secret, externalPassword: isExternal || undefined, noLogin: !logsIn || undefined },
      superuser: role.flag('superuser') || undefined,
      createDatabases: role.flag('createdb') || undefined,
      createRoles: role.flag('createrole') || undefined,
      replication: role.flag('replication') || undefined,
      bypassRls: role.flag('bypassrls') || undefined,
      noInherit: role.flag('inherit') === false || undefined,
      connectionLimit: limit === -1 ? undefined : limit,
      validUntil: role.text('validUntil'),
      memberOf: role.texts('inRoles'),
    },
  ];
}

const quoted = (name: string): string => `"${name.replaceAll('"', '""')}"`;

function databaseOf(resource: Fields): Database[] {
  const spec = resource.at('spec');
  const isPresent = (each: Fields): boolean => {
    const isAbsent = each.text('ensure') === 'absent';
    if (isAbsent) each.leaveOut('Quorate drops nothing for this');
    return !isAbsent;
  };
  if (!isPresent(spec)) return [];
  const initSql = spec
    .items('schemas')
    .filter(isPresent)
    .map((schema) => {
      const owner = schema.text('owner') ?? spec.text('owner') ?? '';
      return `CREATE SCHEMA IF NOT EXISTS ${quoted(schema.text('name') ?? '')} AUTHORIZATION ${quoted(owner)}`;
    });
  const extensions = spec
    .items('extensions')
    .filter(isPresent)
    .flatMap((each) => each.text('name') ?? []);
  const setup = initSql.length > 0 && { initSql, initSqlAsSuperuser: true };
  return [
    {
      name: spec.text('name') ?? '',
      owner: spec.text('owner'),
      extensions,
      locale: localeOf(spec),
      ...setup,
    },
  ];
}

function usersAndDatabases(input: Input, spec: Fields): Json {
  const starts = ['initdb', 'recovery', 'pg_basebackup'].map((kind) => spec.at(`bootstrap.${kind}`));
  const [initdb = spec] = starts;
  for (const start of starts.slice(1)) start.leaveOut(withoutData);
  const start = starts.find(({ isSet }) => isSet) ?? initdb;
  const name = start.text('database') ?? 'app';
  const owner = start.text('owner') ?? name;
  const secret = start.text('secret.name') ?? generatedSecret(input, `${input.name}-app`);
  const superuser = spec.flag('enableSuperuserAccess') && {
    ...{ name: 'postgres', superuser: true },
    secret: spec.text('superuserSecret.name') ?? generatedSecret(input, `${input.name}-superuser`),
  };
  const managed = spec.items('managed.roles').flatMap((role) => roleOf(input, role));
  // The owner has its password from the bootstrap.
  for (const role of managed)
    if (role.name === owner && secret !== undefined) role['externalPassword'] = undefined;
  const first: Database = { name, owner, ...initSqlOf(initdb) };
  const databases = input
    .partsOf('Database')
    .flatMap(databaseOf)
    .map((each) =>
      each.name === name && each['initSql']
        ? { ...each, initSql: [first['initSql'], each['initSql']].flat() }
        : each,
    );
  const access = accessOf(
    input,
    [{ name: owner, secret }, ...(superuser ? [superuser] : []), ...managed],
    [first, ...databases],
  );
  return { ...access, locale: localeOf(initdb) ?? access['locale'] ?? { name: 'C' } };
}

/** Both keys of a pair must be in one Secret. */
function credentialsOf(input: Input, fields: Fields, keys: Record<string, string>): Json {
  for (const flag of ['inheritFromIAMRole', 'gkeEnvironment', 'inheritFromAzureAD'])
    if (fields.flag(flag))
      input.note(
        "Backups use the pods' cloud identity. Set spec.pod.serviceAccountName to an account that has it.",
      );
  const given = Object.entries(keys).filter(([, theirs]) => fields.at(theirs).isSet);
  const secrets = new Set(given.map(([, theirs]) => fields.text(`${theirs}.name`)));
  if (secrets.size > 1)
    input.note(
      `Copy the bucket's credentials from ${[...secrets].join(' and ')} into the first of these Secrets.`,
    );
  return {
    secret: [...secrets][0],
    secretKeys: Object.fromEntries(given.map(([ours, theirs]) => [ours, fields.text(`${theirs}.key`)])),
  };
}

function destinationOf(input: Input, store: Fields): Json | undefined {
  const url = URL.parse(store.text('destinationPath') ?? '');
  const folders = url?.pathname.split('/').filter(Boolean).map(decodeURIComponent) ?? [];
  const [endpoint, prefix] = [store.text('endpointURL'), folders.join('/') || undefined];
  if (url?.protocol === 's3:') {
    const keys = { accessKeyId: 'accessKeyId', secretAccessKey: 'secretAccessKey' };
    store
      .at('s3Credentials.region')
      .leaveOut('Quorate finds the region of an Amazon bucket. Otherwise set spec.backup.to.s3.region');
    const place = { bucket: url.host, prefix, endpoint, forcePathStyle: endpoint !== undefined || undefined };
    return { s3: { ...place, ...credentialsOf(input, store.at('s3Credentials'), keys) } };
  }
  if (url?.protocol === 'gs:') {
    const login = credentialsOf(input, store.at('googleCredentials'), {
      credentials: 'applicationCredentials',
    });
    return { gcs: { bucket: url.host, prefix, ...login } };
  }
  if (!url || !store.at('azureCredentials').isSet)
    return store.leaveOut('The cluster has no backups. Set spec.backup');
  const login = credentialsOf(input, store.at('azureCredentials'), {
    account: 'storageAccount',
    key: 'storageKey',
  });
  return {
    azure: {
      container: folders[0],
      prefix: folders.slice(1).join('/') || undefined,
      endpoint: url.origin,
      ...login,
    },
  };
}

const shorthands: Record<string, string> = {
  '@hourly': '0 * * * *',
  '@daily': '0 0 * * *',
  '@midnight': '0 0 * * *',
  '@weekly': '0 0 * * 0',
  '@monthly': '0 0 1 * *',
};

/** CloudNativePG's first field is the second, and its last, the weekday, is optional. */
function cronOf(text: string): string {
  const [, ...fields] = text.trim().replaceAll('?', '*').split(/\s+/);
  return Object.hasOwn(shorthands, text)
    ? (shorthands[text] ?? '')
    : [...fields, ...(fields.length === 4 ? ['*'] : [])].join(' ');
}

const barmanPlugin = (cluster: Fields): Fields | undefined =>
  cluster
    .items('spec.plugins')
    .find((plugin) => plugin.at('name').value === 'barman-cloud.cloudnative-pg.io');

function backupOf(input: Input, spec: Fields): Json | undefined {
  const [objectStore] = input.partsOf('ObjectStore');
  const [store, policy] = objectStore
    ? [objectStore.at('spec.configuration'), objectStore.at('spec.retentionPolicy')]
    : [spec.at('backup.barmanObjectStore'), spec.at('backup.retentionPolicy')];
  const plugin = barmanPlugin(input.cluster);
  if (objectStore) plugin?.use();
  else plugin?.leaveOut('The cluster has no backups. Convert it together with its ObjectStore');
  const to = store.isSet ? destinationOf(input, store) : undefined;
  const scheduled = input.partsOf('ScheduledBackup');
  if (!to) {
    const lacking = [spec.at('backup'), ...scheduled.map((each) => each.at('spec'))];
    for (const each of lacking)
      each.leaveOut('The cluster has no backups, because all need a destination. Set spec.backup');
    return undefined;
  }
  const crons = scheduled.flatMap((each) => {
    if (each.flag('spec.suspend')) return each.at('spec').leaveOut(`${noEffect}. It is suspended`) ?? [];
    const type = each.text('spec.method') === 'volumeSnapshot' ? 'snapshot' : 'physical';
    return {
      name: String(each.at('metadata.name').value)
        .slice(-20)
        .replace(/^[^a-z]+/, ''),
      schedule: cronOf(each.text('spec.schedule') ?? ''),
      type,
    };
  });
  const [, count, unit = ''] = /^(\d+)([dwm])$/.exec(policy.text() ?? '') ?? [];
  if (count === undefined)
    input.note('There was no retention policy. Quorate keeps the last 7 backups: see spec.backup.keep.');
  const keep = count && `${Number(count) * ({ d: 1, w: 7, m: 31 }[unit] ?? 1)}d`;
  return {
    to,
    continuous: true,
    ...schedulesOf(input, crons, keep),
    snapshotClassName: spec.text('backup.volumeSnapshot.className'),
  };
}

/** Quorate has one pooler, in front of the primary. */
function poolerFor({ partsOf }: Input): { name: string; spec: Json } | undefined {
  const poolers = partsOf('Pooler');
  const chosen = poolers.find((each) => (each.text('spec.type') ?? 'rw') === 'rw');
  for (const other of poolers.filter((each) => each !== chosen))
    other
      .at('spec')
      .leaveOut(
        "Its clients must use the one pooler of the primary, or the replicas' Service without a pooler",
      );
  if (!chosen) return undefined;
  const settings = poolerOf(
    chosen.text('spec.pgbouncer.poolMode') ?? 'session',
    chosen.object('spec.pgbouncer.parameters') ?? {},
  );
  return {
    name: String(chosen.at('metadata.name').value),
    spec: { replicas: chosen.number('spec.instances') ?? 1, ...settings },
  };
}

function translate(input: Input): Json {
  const { cluster, name } = input;
  const spec = cluster.at('spec');
  const image = spec.at('imageName').value ?? cluster.at('status.image').value;
  const running =
    spec.at('imageCatalogRef.major').value ??
    /:(\d+(\.\d+)?)[^:/]*$/.exec(String(image).replace(/@.*/, ''))?.[1];
  const config = settingsOf(input, spec.at('postgresql.parameters'));
  // CloudNativePG loads these libraries as soon as one of their settings is present.
  const implied = ['pg_stat_statements', 'auto_explain', 'pgaudit', 'pg_failover_slots'].filter((library) =>
    Object.keys(config).some((setting) => setting.startsWith(`${library}.`)),
  );
  const libraries = librariesOf(input, [
    ...new Set([...spec.texts('postgresql.shared_preload_libraries'), ...implied]),
  ]);
  const pooler = poolerFor(input);
  noteMove(input, {
    primary: `${name}-rw`,
    replica: `${name}-ro`,
    client: `${name}-r`,
    pooler: pooler?.name,
  });
  if (input.isLive && spec.at('enableSuperuserAccess').value !== true)
    input.note(
      'Before you apply this, set enableSuperuserAccess to true in the old cluster. The copy needs a superuser.',
    );
  const login = { secret: spec.at('superuserSecret.name').value ?? `${name}-superuser` };
  const walLevel = config['wal_level'] ?? 'logical';
  const isStrict =
    spec.at('postgresql.synchronous').isSet &&
    spec.text('postgresql.synchronous.dataDurability') !== 'preferred';
  const hba = hbaFieldsOf(spec.at('postgresql.pg_hba'));
  return {
    version: versionFor(input, running?.toString()),
    members: spec.number('instances') ?? 1,
    storage: { ...volumeOf(spec.at('storage')), log: volumeOf(spec.at('walStorage')) },
    durability: isStrict ? 'strict' : undefined,
    config: { ...config, wal_level: walLevel, shared_preload_libraries: libraries },
    ...usersAndDatabases(input, spec),
    pgHba: hbaOf(input, hba, false),
    tls: {
      allowPlaintext: !rejectsPlaintext(hba) || undefined,
      names: spec.texts('certificates.serverAltDNSNames'),
    },
    pooler: pooler?.spec,
    backup: backupOf(input, spec),
    monitoring: spec.flag('monitoring.enablePodMonitor') ? {} : undefined,
    inheritedMetadata: spec.object('inheritedMetadata'),
    pod: podOf(spec),
    source: sourceOf(input, `${name}-rw`, login, walLevel),
  };
}

const [group, versions] = ['postgresql.cnpg.io', ['v1']];

function namesCluster(part: Fields, cluster: Fields): boolean {
  const isNamed = part.at('spec.cluster.name').value === cluster.at('metadata.name').value;
  if (isNamed) part.use('spec.cluster');
  return isNamed;
}

export const cloudNativePg: Operator = {
  title: 'CloudNativePG',
  engine: 'postgres',
  cluster: { group, versions, kind: 'Cluster', plural: 'clusters' },
  parts: [
    ...['ScheduledBackup', 'Pooler', 'Database'].map((kind) => ({
      ...{ group, versions, kind, plural: `${kind.toLowerCase()}s` },
      belongsTo: namesCluster,
    })),
    {
      ...{ group: 'barmancloud.cnpg.io', versions, kind: 'ObjectStore', plural: 'objectstores' },
      belongsTo: (part, cluster) =>
        barmanPlugin(cluster)?.at('parameters.barmanObjectName').value === part.at('metadata.name').value,
    },
  ],
  effects,
  translate,
};
