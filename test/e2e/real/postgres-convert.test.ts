import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, describe } from 'node:test';
import { parse } from 'yaml';
import { createLocalServer } from '../../../libs/certificates/ca.ts';
import { goSourceOf } from '../../images/go.ts';
import { until } from '../../support/wait.ts';
import { quorate } from '../command-line.ts';
import { sequentialPhases } from '../lifecycles/lifecycle.ts';
import { addressesOf } from '../lifecycles/running-cluster.ts';
import { secretOf, sideOf, sqlAt } from '../postgres-source.ts';
import { openStage } from '../stage.ts';
import { isReady } from '../watched.ts';

/**
 * "Move a running PostgreSQL" of docs/operations/convert.md, from version 15 to 17. The CRDs are CloudNativePG's own, so the API server
 * adds their defaults. Its operator does not run: a pod stands in for its cluster, with the same Service and Secrets. It needs Go.
 */

const seen = await openStage();
const { stage } = seen;
const moved = sideOf(seen, 'shop-cluster');

const crds = join(await goSourceOf('github.com/cloudnative-pg/cloudnative-pg@v1.28.0'), 'config/crd/bases');
await stage.kubectl('apply', '--server-side', '--filename', crds);
await stage.kubectl('wait', '--for=condition=Established', '--filename', crds);

const logins = {
  superuser: { username: 'postgres', password: 'of the superuser' },
  app: { username: 'Shop', password: 'of the application' },
  reports: { username: 'reports', password: 'of the reports' },
};
const loginOf = (name: keyof typeof logins, database: string) => ({
  ...{ user: logins[name].username, password: logins[name].password, database },
});

const start = `export PGDATA=/tmp/data; echo '${logins.superuser.password}' >/tmp/password
initdb --pwfile=/tmp/password --auth=scram-sha-256 --locale=C --encoding=UTF8 && echo 'host all all all scram-sha-256' >>$PGDATA/pg_hba.conf
umask 077; echo "$certificate" >$PGDATA/server.crt; echo "$key" >$PGDATA/server.key
exec postgres -c listen_addresses='*' -c wal_level=logical -c ssl=on`;

const labels = { 'cnpg.io/cluster': 'shop' };
const ofOperator = (kind: string, name: string, spec: object) => ({
  ...{ apiVersion: 'postgresql.cnpg.io/v1', kind, metadata: { name }, spec },
});
const old = [
  ofOperator('Cluster', 'shop', {
    ...{ instances: 2, imageName: 'ghcr.io/cloudnative-pg/postgresql:15.20', enableSuperuserAccess: true },
    storage: { size: '1Gi' },
    postgresql: { parameters: { work_mem: '8MB' } },
    bootstrap: { initdb: { database: 'orders', owner: 'Shop' } },
    managed: {
      roles: [{ name: 'reports', login: true, bypassrls: true, passwordSecret: { name: 'shop-reports' } }],
    },
  }),
  ofOperator('Database', 'stock', { name: 'stock', owner: 'Shop', cluster: { name: 'shop' } }),
  ofOperator('Pooler', 'shop-pool', { cluster: { name: 'shop' }, pgbouncer: {} }),
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'shop-rw' },
    spec: { selector: labels, ports: [{ port: 5432 }] },
  },
  {
    ...{ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'shop-1', labels } },
    spec: {
      securityContext: { runAsUser: 999 },
      containers: [
        {
          ...{ name: 'postgres', image: 'docker.io/library/postgres:15.20', command: ['sh', '-c', start] },
          envFrom: [{ secretRef: { name: 'shop-server' } }],
          readinessProbe: { tcpSocket: { port: 5432 }, periodSeconds: 1 },
        },
      ],
    },
  },
];

describe('a move from CloudNativePG', { concurrency: 1 }, () => {
  const phase = sequentialPhases();
  let address = '';
  after(() => stage.kubectl('delete', '--filename', crds));

  phase('the old cluster has data', async () => {
    const { certificate, key } = await createLocalServer(new Date());
    await stage.apply(secretOf('shop-server', { certificate, key }));
    for (const [name, login] of Object.entries(logins)) await stage.apply(secretOf(`shop-${name}`, login));
    for (const manifest of old) await stage.apply(manifest);
    const found = async () =>
      addressesOf((await stage.list('pod', 'cnpg.io/cluster=shop')).filter(isReady), 5432)[0];
    address = await until('it runs', found, 120_000);
    for (const text of [
      `CREATE ROLE "Shop" LOGIN PASSWORD '${logins.app.password}'`,
      `CREATE ROLE reports LOGIN BYPASSRLS PASSWORD '${logins.reports.password}'`,
      'CREATE DATABASE orders OWNER "Shop"',
      'CREATE DATABASE stock OWNER "Shop"',
    ])
      await sqlAt(address, loginOf('superuser', 'postgres'), text);
    for (const database of ['orders', 'stock'])
      await sqlAt(
        address,
        loginOf('app', database),
        `CREATE TABLE items (id serial PRIMARY KEY, name text); INSERT INTO items (name) VALUES ('${database}'); GRANT SELECT ON items TO reports`,
      );
  });

  phase('what convert prints is accepted as it is, and follows the old cluster', async () => {
    const printed = await quorate(
      stage,
      'convert',
      '--live',
      'shop',
      '-n',
      stage.namespace,
      '--to-version',
      '17.12',
    );
    console.log(printed);
    await stage.apply(parse(printed));
    await moved.follows();
    await sqlAt(address, loginOf('app', 'orders'), `INSERT INTO items (name) VALUES ('late')`);
  });

  phase('after the promotion, each old login finds its data in the new version', async () => {
    assert.match(await moved.quorate('promote', '--yes'), /Promotion done/);
    await moved.isHealthy();
    const ask = (name: keyof typeof logins, database: string, text: string) =>
      sqlAt(moved.addresses().join(), loginOf(name, database), text);
    assert.equal(await ask('app', 'orders', `INSERT INTO items (name) VALUES ('new') RETURNING id`), '3');
    assert.equal(await ask('reports', 'orders', 'SELECT name FROM items ORDER BY id'), 'orders\nlate\nnew');
    assert.equal(await ask('reports', 'stock', 'SELECT name FROM items'), 'stock');
    const settings = `SELECT current_setting('server_version_num')::int / 10000, current_setting('work_mem'), rolbypassrls
      FROM pg_roles WHERE rolname = 'reports'`;
    assert.equal(await ask('superuser', 'postgres', settings), '17|8MB|true');
  });
});
