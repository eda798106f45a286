import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { parseAllDocuments } from 'yaml';
import { engines } from '../../../libs/engines/index.ts';
import { QuorateError } from '../../../libs/errors/catalogue.ts';
import { parseManifests, readDocuments } from '../../../libs/inspect/forecast/manifest.ts';
import type { ReadableKube } from '../../../libs/kube/kube.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { pathText } from '../../../libs/members/convert/fields.ts';
import { type ConvertOptions, convert } from './convert.ts';
import { readLive } from './live.ts';
import { yamlOf } from './text.ts';

const names = ['cloudnative-pg', 'zalando', 'crunchy', 'strimzi'];

const inputOf = async (name: string) =>
  (await readDocuments(join(import.meta.dirname, `testing/${name}.yaml`))) as KubeObject[];

function converted(documents: unknown[], options: Partial<ConvertOptions> = {}) {
  const { conversions, skipped } = convert(documents, {
    namespace: 'default',
    isLive: true,
    only: [],
    ...options,
  });
  const [first = assert.fail()] = conversions;
  const leftOut = Object.fromEntries(first.leftOut.map(({ field, effect }) => [field, effect]));
  return {
    ...first,
    spec: Object(first.manifest['spec']),
    leftOut,
    all: first.leftOut,
    skipped,
    text: yamlOf(conversions),
  };
}

test('CloudNativePG, with its schedule, pooler and database', async () => {
  const { spec, leftOut, notes, skipped, text } = converted(await inputOf('cloudnative-pg'));
  assert.partialDeepStrictEqual(spec, {
    ...{ version: '17.12', members: 3, durability: 'strict' },
    storage: { size: '20Gi', class: 'fast', log: { size: '5Gi' } },
    config: { max_connections: '200', wal_level: 'logical', shared_preload_libraries: 'pg_stat_statements' },
    pgHba: [
      'host Orders Shop_App 10.0.0.0/8 scram-sha-256',
      'hostssl all auditor all reject',
      'host all intern all reject',
    ],
    pooler: {
      replicas: 3,
      mode: 'transaction',
      poolSize: 15,
      maxClients: 2000,
      config: { query_timeout: '60' },
    },
    source: { host: 'shop-rw.sales.svc', secret: 'shop-superuser' },
  });
  assert.deepEqual(spec.users, [
    { name: 'Shop_App', secret: 'shop-app' },
    { name: 'postgres', superuser: true, secret: 'shop-superuser' },
    { name: 'readers', externalPassword: true, noLogin: true, memberOf: ['pg_read_all_data'] },
    {
      name: 'migrator',
      secret: 'migrator-login',
      createRoles: true,
      noInherit: true,
      connectionLimit: 4,
      validUntil: '2031-05-01T00:00:00Z',
    },
  ]);
  assert.partialDeepStrictEqual(spec.databases, [
    {
      name: 'Orders',
      owner: 'Shop_App',
      initSqlFrom: [{ secret: 'seed', key: 'logins.sql' }],
      initSqlAsSuperuser: true,
    },
    { name: 'reports', owner: 'migrator', extensions: ['pg_trgm'] },
  ]);
  assert.partialDeepStrictEqual(spec.backup, {
    ...{ schedule: '30 2 * * *', keep: '28d', continuous: true },
    to: {
      s3: {
        bucket: 'backups',
        prefix: 'databases/shop',
        secretKeys: { accessKeyId: 'ID', secretAccessKey: 'KEY' },
      },
    },
  });
  assert.match(leftOut['spec.someLaterField'] ?? '', /does not know/);
  assert.match(leftOut['spec.users[first.last]'] ?? '', /must start with a letter/);
  assert.match(leftOut['spec.config.archive_mode'] ?? '', /Quorate sets this itself/);
  assert.match(notes.join(), /PostgreSQL 14 becomes 17\.12/);
  assert.deepEqual(skipped, ['Secret/bucket-login']);
  assert.doesNotMatch(text, /planted/);
});

test('from files, no source and no Secret of the old operator is named', async () => {
  for (const name of names) {
    const { spec } = converted(await inputOf(name), { isLive: false });
    assert.equal(spec.source, undefined);
    assert.doesNotMatch(
      JSON.stringify(spec),
      /shop-app|shop-superuser|credentials|pguser|"secret":"billing"/,
    );
  }
});

test("Zalando's operator, whose pg_hba rules admit nobody else", async () => {
  const { spec, notes } = converted(await inputOf('zalando'), { version: '18.6' });
  assert.partialDeepStrictEqual(spec, {
    ...{ version: '18.6', members: 2, durability: 'strict' },
    users: [
      {
        name: 'blog_owner',
        createDatabases: true,
        secret: 'blog-owner.blog.credentials.postgresql.acid.zalan.do',
      },
    ],
    databases: [
      { name: 'blog', owner: 'blog_owner' },
      { name: 'media', owner: 'media_owner', extensions: ['pgcrypto'] },
    ],
    maintenance: { windows: [{ schedule: '30 1 * * SAT', duration: '150m' }] },
    source: { host: 'blog.web.svc' },
  });
  assert.deepEqual(
    [spec.pgHba, spec.tls],
    [['hostssl blog all 10.0.0.0/8 md5', 'host all all all reject'], {}],
  );
  assert.match(notes.join(), /set wal_level to logical/);
});

test("Crunchy's operator, with two instance sets and two repositories", async () => {
  const { spec, notes } = converted(await inputOf('crunchy'));
  assert.partialDeepStrictEqual(spec, {
    ...{ version: '17.12', members: 3, storage: { size: '30Gi' } },
    users: [
      { name: 'crm', createDatabases: true, connectionLimit: 40, secret: 'crm-pguser-crm' },
      { name: 'importer', grants: [{ database: 'crm', access: 'readWrite' }] },
    ],
    databases: [
      { name: 'crm', owner: 'crm' },
      { name: 'staging', owner: 'importer' },
    ],
    pooler: { replicas: 2, mode: 'transaction', maxClients: 500 },
    backup: {
      schedule: '0 1 * * 0',
      keep: '21d',
      to: { s3: { endpoint: 'https://objects.example.com:9000', forcePathStyle: true } },
    },
    source: { host: 'crm-primary.office.svc', secret: 'crm-pguser-postgres', username: 'postgres' },
  });
  assert.match(notes.join(), /add \{ name: postgres \}/);
});

test('Strimzi keeps its open listener open, and gives no user more than it had', async () => {
  const { spec, leftOut } = converted(await inputOf('strimzi'));
  assert.partialDeepStrictEqual(spec, {
    ...{ version: '4.4.0', members: 4, controllers: { members: 3 }, networkPolicy: {} },
    listeners: [
      { name: 'plain', port: 9092, tls: false, authentication: 'none', clients: [{ namespaceSelector: {} }] },
      { name: 'secure', authentication: 'tls' },
      {
        name: 'outside',
        type: 'NodePort',
        host: 'nodes.example.com',
        nodePort: 31100,
        brokers: [{ nodePort: 31101 }, { nodePort: 31102 }],
      },
    ],
    topics: [{ name: 'Orders.v1', partitions: 12, replicationFactor: 3 }],
  });
  assert.deepEqual(spec.anonymous, {});
  assert.deepEqual(spec.users, [
    {
      ...{ name: 'billing', secret: 'billing', groups: [], quotas: { producer_byte_rate: 1048576 } },
      acls: ['Read', 'Describe'].map((operation) => ({ operation, resource: 'Topic', name: 'Orders.*' })),
    },
    { name: 'operator', clientCertificate: true, superuser: true, groups: [] },
  ]);
  assert.match(leftOut['spec.kafka.listeners[3]'] ?? '', /cannot connect/);
});

test('a destination that is partly invalid does not become another one', async () => {
  const input = await inputOf('cloudnative-pg');
  Object(input[0]).spec.backup.barmanObjectStore.endpointURL = 'no URL';
  const { spec, leftOut } = converted(input);
  assert.equal(spec.backup, undefined);
  assert.match(leftOut['spec.backup'] ?? '', /to\.s3\.endpoint/);
});

type Path = (string | number)[];

function leavesOf(value: unknown, path: Path): Path[] {
  if (typeof value !== 'object' || value === null) return [path];
  const entries = Array.isArray(value) ? [...value.entries()] : Object.entries(value);
  return entries.flatMap(([name, each]) => leavesOf(each, [...path, name]));
}

function withChange(
  input: KubeObject[],
  [index, ...path]: Path,
  change: (value: unknown) => unknown,
): KubeObject[] {
  const copy = structuredClone(input);
  const parent = path.slice(0, -1).reduce((value, part) => value[part], Object(copy[Number(index)]));
  parent[path.at(-1) ?? ''] = change(parent[path.at(-1) ?? '']);
  return copy;
}

const another = (value: unknown): unknown =>
  typeof value === 'boolean' ? !value : typeof value === 'number' ? value + 2 : `x${value}x`;

for (const name of names) {
  const input = await inputOf(name);
  const leaves = input.flatMap((object, index) => leavesOf(object['spec'] ?? {}, [index, 'spec']));

  test(`${name}: each field either changes the result, or is listed as left out`, () => {
    const before = converted(input);
    const silent = leaves.filter((leaf) => {
      const [{ kind, metadata }, field] = [input[Number(leaf[0])] ?? assert.fail(), pathText(leaf.slice(1))];
      const isListed = before.all.some(
        (each) =>
          each.resource === `${kind}/${metadata.name}` &&
          `${field}.`.replaceAll('[', '.[').startsWith(`${each.field}.`.replaceAll('[', '.[')),
      );
      const isRefused = /archive_mode|roles\[3\]/.test(field);
      return !isListed && !isRefused && converted(withChange(input, leaf, another)).text === before.text;
    });
    assert.deepEqual(silent.map(pathText), []);
  });

  test(`${name}: whatever a field holds, the output is one manifest that Quorate takes as it is`, () => {
    for (const [index, leaf] of leaves.entries()) {
      const junk = [null, [{}], { 'a\nkind: Pod': 1 }, -1, 'on', 'x\n---\nkind: Pod\u2028kind: Pod'][
        index % 6
      ];
      const { text, spec } = converted(
        withChange(
          input,
          leaf.slice(0, index % 5 === 0 ? Math.max(3, leaf.length - 1) : undefined),
          () => junk,
        ),
      );
      assert.equal(parseAllDocuments(text).length, 1);
      const [{ object, key } = assert.fail()] = parseManifests(text, 'output', 'default', engines).manifests;
      assert.deepEqual(object['spec'], spec, pathText(leaf));
      const engine = engines.find((each) => each.name === key.engine);
      // The schema would drop a field that it does not know. It also normalizes a URL.
      if (leaf.at(-1) !== 'endpointURL')
        assert.partialDeepStrictEqual(engine?.resource.spec.parse(spec), spec, pathText(leaf));
    }
  });
}

test('what cannot be converted is refused with its cause', async () => {
  const input = [...(await inputOf('zalando')), ...(await inputOf('crunchy'))];
  assert.throws(() => converted([{ kind: 'Pod' }, 'text', null]), /there is no cluster to convert/);
  assert.throws(() => converted(input, { only: ['shop'] }), /there is no cluster shop/);
  assert.throws(() => converted(input, { name: 'one' }), /--name is for one cluster/);
  assert.throws(() => converted(input, { only: ['crm'], name: 'One' }), /must begin with a letter/);
  assert.throws(() => converted(input, { version: '18' }), /--to-version 18: /);
});

test('a live namespace is asked for the versions that it serves, and a refusal is no empty list', async () => {
  const input = await inputOf('strimzi');
  const kubeFailing = (code: 'KUBE_REFUSED' | 'KUBE_FORBIDDEN', status: number) =>
    ({
      async list({ version, kind }) {
        if (version !== 'v1beta2') throw new QuorateError(code, kind, { status });
        return { items: input.filter((each) => each.kind === kind) };
      },
    }) as ReadableKube;
  assert.equal(
    converted(await readLive(kubeFailing('KUBE_REFUSED', 404), 'streams')).text,
    converted(input).text,
  );
  await assert.rejects(readLive(kubeFailing('KUBE_FORBIDDEN', 403), 'streams'));
});

const cloudNativePgWith = (...pg_hba: string[]): object[] => [
  {
    apiVersion: 'postgresql.cnpg.io/v1',
    kind: 'Cluster',
    metadata: { name: 'shop' },
    spec: { postgresql: { pg_hba } },
  },
];

test('a rule that Quorate cannot express, and that asks for more than a password, ends the conversion', () => {
  for (const rule of [
    'host all +interns all reject',
    'host all all 10.0.0.0 255.0.0.0 reject',
    'host all all db.example reject',
    'hostssl all +staff all cert',
    'hostssl all all db.example scram-sha-256 clientcert=verify-full',
    'include_dir rules.d',
  ])
    assert.throws(() => converted(cloudNativePgWith(rule)), {
      code: 'MANIFEST_INVALID',
      message: /its clients would get in/,
    });
});

test('such a rule is left out if no later rule admits its clients, and so is one that asks only for a password', async () => {
  const [cluster = assert.fail()] = await inputOf('crunchy');
  const crunchyWith = (...hba: string[]) =>
    converted([
      {
        ...cluster,
        spec: { ...Object(cluster['spec']), authentication: { rules: hba.map((hba) => ({ hba })) } },
      },
    ]).spec.pgHba;
  const [byCertificate, byPassword] = ['hostssl all +staff all cert', 'hostssl all all all md5'];
  assert.deepEqual(crunchyWith(byPassword, byCertificate), [byPassword, 'host all all all reject']);
  assert.throws(() => crunchyWith(byCertificate, byPassword), /its clients would get in/);
  assert.equal(converted(cloudNativePgWith('host all all 10.0.0.0 255.0.0.0 md5')).spec.pgHba, undefined);
});

test('a rule against plaintext is kept', () => {
  assert.deepEqual(converted(cloudNativePgWith('hostnossl all all all gss')).spec.tls, {});
  assert.deepEqual(converted(cloudNativePgWith()).spec.tls, { allowPlaintext: true });
  assert.deepEqual(converted(cloudNativePgWith('hostnossl all intern all reject')).spec.tls, {});
});

test("Crunchy's authentication rules admit nobody else", async () => {
  const [cluster = assert.fail()] = await inputOf('crunchy');
  const rules = [
    { hba: 'host all intern all reject' },
    { connection: 'hostssl', method: 'password', users: ['a', 'b'] },
  ];
  const { spec } = converted([
    { ...cluster, spec: { ...Object(cluster['spec']), authentication: { rules } } },
  ]);
  assert.deepEqual(spec.pgHba, [
    'host all intern all reject',
    'hostssl all a,b all md5',
    'host all all all reject',
  ]);
});

test("Strimzi's load balancer for some addresses does not become one for all, and its NetworkPolicy stays", () => {
  const outside = { port: 9094, type: 'loadbalancer', tls: true, authentication: { type: 'scram-sha-512' } };
  const listeners = [
    { ...outside, name: 'limited', configuration: { loadBalancerSourceRanges: ['10.0.0.0/8'] } },
    { ...outside, name: 'public', port: 9095 },
  ];
  const { spec, leftOut } = converted([
    {
      apiVersion: 'kafka.strimzi.io/v1',
      kind: 'Kafka',
      metadata: { name: 'events' },
      spec: { kafka: { listeners } },
    },
  ]);
  assert.deepEqual(
    spec.listeners.map(({ name }: { name: string }) => name),
    ['public'],
  );
  assert.match(leftOut['spec.kafka.listeners[0]'] ?? '', /loadBalancerSourceRanges/);
  assert.deepEqual(spec.networkPolicy, {});
});
