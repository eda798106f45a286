import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { parseAllDocuments } from 'yaml';
import { until } from '../../support/wait.ts';
import { helmOf } from '../bench/helm.ts';
import { openStage } from '../stage.ts';

/** What the API server enforces for the chart: user roles, deletion protection and policies. No member starts. */

const { stage } = await openStage();
const { namespace } = stage;

const cluster = (kind: string, spec: object, name = 'shop') => ({
  apiVersion:
    { EtcdCluster: 'etcd.database.coreos.com/v1beta2', Cluster: 'mysql.oracle.com/v1alpha1' }[kind] ??
    'quorate.io/v1alpha1',
  kind,
  metadata: { name },
  spec: { paused: true, ...spec },
});

/** The API server's refusal, or nothing. */
const refusalOf = (verb: string, manifest: object): Promise<string> =>
  stage.feed(verb, manifest, '--dry-run=server').then(
    () => '',
    ({ stderr }) => String(stderr),
  );

test('view reads clusters, edit also writes them, and only admin writes Presets', async () => {
  const may = (role: string, ...request: string[]) =>
    stage.kubectl('auth', 'can-i', ...request, `--as=${role}`).then(
      () => true,
      () => false,
    );
  const requests = [
    ['list', 'redises.quorate.io'],
    ['create', 'backups.quorate.io'],
    ['patch', 'etcdclusters', '--subresource=scale'],
    ['create', 'presets.quorate.io'],
    ['patch', 'redises.quorate.io', '--subresource=status'],
  ];
  for (const [role, allowed] of Object.entries({ view: 1, edit: 3, admin: 4 })) {
    await stage.kubectl('create', 'rolebinding', role, `--clusterrole=${role}`, `--user=${role}`);
    await until(`${role} is bound`, () => may(role, ...(requests[allowed - 1] ?? [])));
    assert.deepEqual(
      await Promise.all(requests.map((request) => may(role, ...request))),
      requests.map((_, index) => index < allowed),
    );
  }
});

test('deletionProtection refuses a deletion until it is turned off', async () => {
  await stage.apply(cluster('Postgres', { deletionProtection: true }));
  await assert.rejects(stage.kubectl('delete', 'postgres', 'shop'), /spec.deletionProtection is true/);
  assert.equal((await stage.get('postgres', 'shop'))?.metadata.deletionTimestamp, undefined);
  await stage.apply(cluster('Postgres', { deletionProtection: false }));
  await stage.kubectl('delete', 'postgres', 'shop');
});

test('each policy refuses with its name, and a cluster from before it can still be edited', async () => {
  await stage.apply(cluster('Redis', { image: 'example.org/redis' }, 'earlier'));
  const policies = {
    requireTls: true,
    requireAuthentication: true,
    forbidHostNetwork: true,
    forbidExternalAccess: true,
    forbidClusterIssuers: true,
    allowedImages: ['docker.io/', 'quay.io/coreos/'],
    namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } },
  };
  const rendered = await helmOf(stage.bench)(
    ...['template', 'tenants', 'deploy/helm/quorate', '--namespace', namespace],
    ...['--set-json', `policies=${JSON.stringify(policies)}`, '--show-only', 'templates/policies.yaml'],
  );
  for (const object of parseAllDocuments(rendered).map((each) => each.toJS())) {
    await stage.apply(object);
    after(() => stage.feed('delete', object));
  }
  await until('the policies are in force', () =>
    refusalOf('create', cluster('Postgres', { allowUnencrypted: true })),
  );

  const tls = {};
  const sidecars = [{ name: 'agent', image: 'example.org/agent:1' }];
  const withListener = (fields: object): object => ({
    ...{ tls, users: [] },
    listeners: [{ name: 'more', port: 9100, tls: true, authentication: 'scram-sha-512', ...fields }],
  });
  const cases: [kind: string, spec: object, refusal: RegExp][] = [
    ['Postgres', {}, /^$/],
    ['Postgres', { allowUnencrypted: true }, /policies.requireTls: .*Remove spec.allowUnencrypted/],
    ['Cluster', {}, /policies.requireTls: .*Set spec.tls/],
    ['Postgres', { tls }, /^$/],
    ['App', { image: 'docker.io/library/nginx:1' }, /^$/],
    ...['Redis', 'Nats', 'ZooKeeper', 'Kafka'].map((kind): [string, object, RegExp] => [
      kind,
      { allowUnauthenticated: true },
      /requireAuthentication: .*spec.allowUnauthenticated/,
    ]),
    ['EtcdCluster', { size: 3, tls }, /requireAuthentication: .*spec.password/],
    ['MongoDB', { tls, allowUnauthenticated: true }, /requireAuthentication: .*spec.allowUnauthenticated/],
    ['Kafka', { tls, users: [] }, /^$/],
    ['Kafka', withListener({}), /^$/],
    ['Kafka', withListener({ tls: false }), /requireTls: .*spec.listeners/],
    ['Kafka', withListener({ authentication: 'none' }), /requireAuthentication: .*spec.listeners/],
    ['Kafka', withListener({ type: 'NodePort', host: 'db.test' }), /forbidExternalAccess: .*spec.listeners/],
    ['Redis', { tls, password: {} }, /^$/],
    ['Cluster', { sslSecret: { name: 'a' }, hostNetwork: true }, /policies.forbidHostNetwork/],
    ['Postgres', { tls, externalAccess: { type: 'NodePort' } }, /policies.forbidExternalAccess/],
    [
      'Postgres',
      { tls: { issuerRef: { name: 'a', kind: 'ClusterIssuer' } } },
      /policies.forbidClusterIssuers/,
    ],
    ['Postgres', { tls: { issuerRef: { name: 'a' } } }, /^$/],
    [
      'Postgres',
      { tls, image: 'example.org/postgres' },
      /example.org\/postgres is not allowed. Images must begin with docker.io/,
    ],
    ['Postgres', { tls, image: 'example.org/postgis:17-3.5' }, /example.org\/postgis:17-3.5 is not allowed/],
    [
      'Postgres',
      { tls, monitoring: { image: 'example.org/exporter:1' } },
      /example.org\/exporter:1 is not allowed/,
    ],
    ['Postgres', { tls, pod: { sidecars } }, /example.org\/agent:1 is not allowed/],
    ['Postgres', { preset: 'secure' }, /^$/],
  ];
  for (const [kind, spec, refusal] of cases)
    assert.match(await refusalOf('create', cluster(kind, spec)), refusal, `${kind} ${JSON.stringify(spec)}`);

  const edited = (spec: object) =>
    refusalOf('apply', cluster('Redis', { image: 'example.org/redis', ...spec }, 'earlier'));
  assert.equal(await edited({ replicas: 2 }), '');
  assert.match(await edited({ pod: { sidecars } }), /example.org\/agent:1 is not allowed/);

  await stage.kubectl('create', 'role', 'owner', '--verb=get,patch', '--resource=redises.quorate.io');
  await stage.kubectl('create', 'rolebinding', 'owner', '--role=owner', '--user=owner');
  const annotate = (...more: string[]) =>
    stage.kubectl('annotate', 'redises.quorate.io', 'earlier', '--overwrite', '--dry-run=server', ...more);
  await until('the role is bound', () => annotate('team=shop', '--as=owner').catch(() => false));
  await assert.rejects(annotate('quorate.io/rollout={}', '--as=owner'), /only Quorate writes/);
  await annotate('quorate.io/rollout={}');

  // Quorate's write of a Preset's values is validated like any other.
  const taken = { name: 'shop', annotations: { 'quorate.io/preset': '{}' } };
  assert.match(
    await refusalOf('create', {
      ...cluster('Postgres', { preset: 'a', allowUnencrypted: true }),
      metadata: taken,
    }),
    /requireTls/,
  );
});

test('by default, a User may name only a Secret that its author may read', async () => {
  const rights = {
    users: ['--verb=get,create,patch', '--resource=users.quorate.io'],
    own: ['--verb=get', '--resource=secrets', '--resource-name=own'],
  };
  for (const [role, rules] of Object.entries(rights)) {
    await stage.kubectl('create', 'role', role, ...rules);
    await stage.kubectl('create', 'rolebinding', role, `--role=${role}`, '--user=team');
  }
  const user = (name: string, spec: object) => ({
    ...{ apiVersion: 'quorate.io/v1alpha1', kind: 'User', metadata: { name } },
    spec: { cluster: { kind: 'Postgres', name: 'shop' }, ...spec },
  });
  const asTeam = (manifest: object): Promise<string> =>
    stage.feed('apply', manifest, '--dry-run=server', '--as=team').then(
      () => '',
      ({ stderr }) => String(stderr),
    );
  const isRefused = async (manifest: object) => /policies.forbidBorrowedSecrets/.test(await asTeam(manifest));
  await until('the policy is in force', () => isRefused(user('new', { secret: 'other' })));
  await until('the roles are bound', async () => (await asTeam(user('new', { secret: 'own' }))) === '');
  assert.equal(await asTeam(user('new', {})), '');

  await stage.apply(user('given', { secret: 'other' }));
  assert.ok(await isRefused(user('given', { secret: 'other', secretKey: 'token' })));
  await stage.kubectl('annotate', 'users.quorate.io', 'given', 'team=shop', '--as=team');
});
