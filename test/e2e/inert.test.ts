import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { describe, type TestContext, test } from 'node:test';
import { MongoClient } from 'mongodb';
import { mergePatch } from '../../libs/kube/merge-patch.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { quorate } from './command-line.ts';
import { chosenLifecycles, inGate } from './lifecycles/all.ts';
import { untilComplete } from './lifecycles/backup.ts';
import { addressesOf, type RunningCluster, watchedCluster } from './lifecycles/running-cluster.ts';
import { sideOf } from './postgres-source.ts';
import { conditionOf, openStage, statusOf } from './stage.ts';
import { hostForPods, s3Destination, startStoreForPods } from './store-for-pods.ts';

/**
 * Production connects to a canary, and no kind of copy may. The sandbox enforces no NetworkPolicy, so it shows what the servers
 * do by themselves. `LIFE=mysql` chooses an engine.
 */

const seen = await openStage();
const { stage, watched } = seen;
const to = await s3Destination(stage, await startStoreForPods(stage));
const host = (await hostForPods(stage)) ?? '127.0.0.1';

/** Counts connections, and passes them on to `upstream` if there is one. */
async function startCanary(t: TestContext, upstream?: () => string | undefined) {
  const canary = { count: 0, port: 0 };
  const server = createServer((socket) => {
    canary.count++;
    const [address, port] = upstream?.()?.split(':') ?? [];
    if (!address) return socket.destroy();
    const other = connect(Number(port), address);
    for (const each of [socket, other]) each.unref().on('error', () => [socket.destroy(), other.destroy()]);
    return socket.pipe(other).pipe(socket);
  });
  await once(server.listen(0, host), 'listening');
  t.after(() => void server.close());
  return Object.assign(canary, { port: Object(server.address()).port as number });
}

const apply = (kind: string, name: string, spec: object) =>
  stage.apply({ apiVersion: 'quorate.io/v1alpha1', kind, metadata: { name }, spec });

function copiesOf(t: TestContext, production: RunningCluster) {
  const { name, lifecycle, until } = production;
  const of = () => ({ kind: production.resource()?.kind, name });
  const cluster = (ending: string) => watchedCluster(seen, `${name}-${ending}`, lifecycle);
  const [beside, staging] = [cluster('beside'), cluster('stage')];
  t.after(() => stage.kubectl('delete', production.kind, '--all', '--wait=false'));
  return {
    ...{ production, beside, staging },
    async create(spec: object, members = 1) {
      for (const needed of lifecycle.needs ?? []) await stage.apply(needed);
      await production.apply(mergePatch(lifecycle.spec, { members, backup: { to }, ...spec }) as object);
      await production.settles(members);
    },
    async backUp() {
      await apply('Backup', name, { cluster: of() });
      await untilComplete(production, 'Backup', name);
    },
    async stopProduction() {
      await production.patch({ stopped: true });
      await until('it has stopped', () => production.pods().length === 0);
    },
    async drill() {
      await apply('Restore', `${name}-drill`, {
        backup: name,
        cluster: { name: `${name}-drill` },
        drill: true,
      });
      const proof = () => conditionOf(production.resource(), 'RestoreProven');
      await until('the drill has ended', proof);
      assert.equal(proof()?.status, 'True', proof()?.message);
    },
    async restore(members = 1, more = {}) {
      await apply('Restore', beside.name, {
        backup: name,
        cluster: { name: beside.name, spec: { members }, ...more },
      });
      await beside.settles(members);
    },
    /** Returns the reason and the message that the refresh ends with. */
    async refresh(mask: string) {
      await apply('StagingCopy', staging.name, { of: of(), mask });
      let ended: ReturnType<typeof conditionOf>;
      await until('the refresh has ended', async () => {
        await stage
          .kubectl('wait', '--for=condition=Complete', `stagingcopy/${staging.name}`, '--timeout=5s')
          .catch(String);
        const found = await stage.get('stagingcopy', staging.name);
        ended = ['Complete', 'Failed']
          .map((type) => conditionOf(found, type))
          .find((each) => each?.status === 'True');
        return Object(ended).observedGeneration === found?.metadata.generation;
      });
      return `${ended?.reason}: ${ended?.message}`;
    },
    /** With the command in its status. */
    async turnOn() {
      const shown = await quorate(stage, 'status', `${lifecycle.engine}/${stage.namespace}/${beside.name}`);
      assert.match(shown, /An inert copy: Off in this copy/);
      const [, command] =
        conditionOf(watched.resource(beside.name), 'Inert')?.message.split('kubectl ') ?? [];
      return stage.kubectl(...(command ?? assert.fail('it is not Inert')).split(' '));
    },
  };
}

const scenarios: Record<string, (t: TestContext, copies: ReturnType<typeof copiesOf>) => Promise<void>> = {
  async postgres(t, { production, beside, staging, ...copies }) {
    await copies.create({ config: { wal_level: 'logical' } });
    const { sql, addresses, passwords } = sideOf(seen, production.name);
    const canary = await startCanary(t, () => addresses()[0]);
    const { members: password } = await passwords();
    const peer = `host=${host} port=${canary.port} dbname=postgres user=postgres password=${password}`;
    await sql(
      `CREATE TABLE fed (id int PRIMARY KEY); CREATE PUBLICATION feed FOR TABLE fed; CREATE TABLE old AS SELECT 1 AS id, 'real' AS email`,
      'postgres',
    );
    await sql(`SELECT pg_create_logical_replication_slot('feed', 'pgoutput')`, 'postgres');
    await sql(`CREATE TABLE fed (id int PRIMARY KEY); CREATE EXTENSION postgres_fdw; CREATE EXTENSION dblink;
      CREATE SUBSCRIPTION feed CONNECTION '${peer}' PUBLICATION feed WITH (create_slot = false, copy_data = false);
      CREATE SERVER peer FOREIGN DATA WRAPPER postgres_fdw OPTIONS (host '${host}', port '${canary.port}', dbname 'postgres');
      CREATE USER MAPPING FOR PUBLIC SERVER peer OPTIONS (user 'postgres', password '${password}');
      CREATE TABLE people (id int, email text) PARTITION BY LIST (id); CREATE TABLE recent PARTITION OF people FOR VALUES IN (2);
      CREATE FOREIGN TABLE old PARTITION OF people FOR VALUES IN (1) SERVER peer; INSERT INTO people VALUES (2, 'real')`);
    await copies.backUp();
    await sql('ALTER SUBSCRIPTION feed DISABLE');
    await production.until('the slot is free', () =>
      sql('SELECT 1 FROM pg_replication_slots WHERE NOT active'),
    );
    await sql('INSERT INTO fed SELECT generate_series(1, 100)', 'postgres');
    canary.count = 0;

    await copies.drill();
    assert.match(
      await copies.refresh(`UPDATE people SET email = 'masked'`),
      /^MaskFailed.* app\.public\.old/,
    );
    assert.match(await copies.refresh(`UPDATE recent SET email = 'masked'`), /^Complete/);
    assert.equal(await sideOf(seen, staging.name).sql('SELECT email FROM recent'), 'masked');
    await copies.restore(2);
    for (const { name } of [staging, beside])
      for (const text of [
        'DROP SUBSCRIPTION feed',
        `SELECT dblink_exec('${peer}', 'DELETE FROM old')`,
        'TABLE old',
      ])
        await assert.rejects(sideOf(seen, name).sql(text), /condition Inert|foreign table is restricted/);
    assert.equal(canary.count, 0);

    await sql('ALTER SUBSCRIPTION feed ENABLE');
    await production.until('it has all rows', () => sql('SELECT 1 FROM fed HAVING count(*) = 100'));
    await copies.turnOn();
    const read = () => sideOf(seen, beside.name).sql('SELECT email FROM old').catch(String);
    await beside.until('it reads the foreign table', async () => (await read()) === 'real');
  },

  async mysql(t, { production, beside, staging, ...copies }) {
    const data = { 'my.cnf': '[mysqld]\nfederated\nevent_scheduler=ON\n' };
    await stage.apply({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'my-cnf' }, data });
    await copies.create({ config: { name: 'my-cnf' } });
    const canary = await startCanary(t);
    const sql = async ({ pods }: RunningCluster, text: string) => {
      const client = ['mysql', '--defaults-file=/data/client.cnf', '--skip-column-names', '--execute', text];
      return (
        await stage.kubectl('exec', pods()[0]?.metadata.name ?? '', '-c', 'mysql', '--', ...client)
      ).trim();
    };
    await sql(
      production,
      `CREATE DATABASE shop; USE shop; CREATE TABLE fired (server char(36) PRIMARY KEY);
      CREATE TABLE remote (id int PRIMARY KEY) ENGINE=FEDERATED CONNECTION='mysql://nobody@${host}:${canary.port}/shop/remote';
      CREATE EVENT tick ON SCHEDULE EVERY 1 SECOND DO INSERT IGNORE INTO fired VALUES (@@server_uuid)`,
    );
    const servers = (cluster: RunningCluster) =>
      sql(cluster, 'SELECT COUNT(*) FROM shop.fired').catch(String);
    await production.until('the event fires', async () => (await servers(production)) === '1');
    await sql(production, 'TABLE shop.remote').catch(String);
    assert.ok(canary.count > 0);
    await copies.backUp();
    await copies.stopProduction();
    canary.count = 0;

    await copies.drill();
    assert.match(await copies.refresh('DO SLEEP(2)'), /^Complete/);
    await copies.restore();
    await assert.rejects(sql(beside, 'TABLE shop.remote'));
    assert.deepEqual([await servers(staging), await servers(beside), canary.count], ['1', '1', 0]);

    await copies.turnOn();
    await beside.until('the event fires', async () => (await servers(beside)) === '2');
  },

  async nats(t, { beside, ...copies }) {
    const canary = await startCanary(t);
    await copies.create(
      { config: { leafnodes: { remotes: [{ url: `nats://${host}:${canary.port}` }] } } },
      3,
    );
    await copies.backUp();
    await copies.stopProduction();
    canary.count = 0;

    await copies.drill();
    await copies.restore(3);
    assert.equal(canary.count, 0);

    await copies.turnOn();
    await beside.until('its leaf node connects', () => canary.count > 0);
  },

  async mongodb(_, { production, beside, ...copies }) {
    await copies.create({ config: { setParameter: { ttlMonitorSleepSecs: 1 } } });
    async function run({ name, pods }: RunningCluster, command: object) {
      const { username = '', password = '' } = entriesOf(await stage.get('secret', `${name}-app`));
      const options = { auth: { username, password }, serverSelectionTimeoutMS: 3000 };
      const client = new MongoClient(
        `mongodb://${addressesOf(pods(), 27_017)}/app?directConnection=true`,
        options,
      );
      return client
        .db()
        .command(command)
        .finally(() => client.close());
    }
    const left = (cluster: RunningCluster) => run(cluster, { count: 'sessions' }).then(({ n }) => n, String);
    const add = (cluster: RunningCluster) =>
      run(cluster, { insert: 'sessions', documents: [{ at: new Date() }] });
    await run(production, {
      createIndexes: 'sessions',
      indexes: [{ name: 'ttl', key: { at: 1 }, expireAfterSeconds: 1 }],
    });
    await copies.backUp();
    await copies.restore(1, { temporary: true });

    await add(beside);
    for (const round of [1, 2]) {
      await add(production);
      await production.until(`document ${round} expires`, async () => (await left(production)) === 0);
    }
    assert.equal(await left(beside), 1);

    await copies.turnOn();
    await beside.until('its document expires', async () => (await left(beside)) === 0);
  },

  /** Only the NetworkPolicy can stop a program that Quorate does not know. */
  async app(t, { production, beside, ...copies }) {
    if (stage.bench.kubernetes !== 'real') return t.skip('the sandbox enforces no NetworkPolicy');
    const [own, ofSidecar] = [await startCanary(t), await startCanary(t)];
    const calling = (port: number) =>
      `while :; do timeout 1 redis-cli -h ${host} -p ${port} ping; sleep 1; done`;
    const { image, command } = production.lifecycle.spec as { image: string; command: string[] };
    await copies.create({
      command: ['sh', '-c', `${calling(own.port)} & exec "$@"`, 'app', ...command],
      pod: {
        sidecars: [
          { name: 'shipper', image, command: ['sh', '-c', `trap exit TERM; ${calling(ofSidecar.port)}`] },
        ],
      },
    });
    await production.until('both connect', () => own.count > 0 && ofSidecar.count > 0);
    await copies.backUp();
    await copies.stopProduction();
    own.count = ofSidecar.count = 0;

    await copies.drill();
    assert.equal(own.count, 0);
    await copies.restore();
    assert.equal(ofSidecar.count, 0);

    await copies.turnOn();
    await beside.until('its sidecar connects', () => ofSidecar.count > 0);
  },
};

const [, ofApp] = chosenLifecycles().find(([name]) => name === 'app') ?? [];

if (ofApp)
  test('the NetworkPolicies of a deleted cluster stay until its last pod is gone', async () => {
    const copy = watchedCluster(seen, 'deleted', inGate(ofApp));
    await stage.apply({
      ...{ apiVersion: 'quorate.io/v1alpha1', kind: 'App' },
      metadata: { name: copy.name, annotations: { 'quorate.io/inert': 'egress' } },
      spec: { ...copy.lifecycle.spec, members: 1, networkPolicy: {} },
    });
    await copy.settles(1);
    const pod = `pod/${copy.pods()[0]?.metadata.name}`;
    const owners = async () => {
      const policies = await Promise.all(
        [`${copy.name}.ingress`, `${copy.name}.inert`].map((name) => stage.get('networkpolicy', name)),
      );
      return policies
        .map((policy) => policy?.metadata.ownerReferences?.map(({ kind }) => kind).join() ?? 'gone')
        .join(' ');
    };
    const ownersAre = (each: string) =>
      copy.until(`the policies are ${each}`, async () => (await owners()) === `${each} ${each}`);
    const setFinalizers = (finalizers: string[]) =>
      stage.kubectl('patch', pod, '--type=merge', '--patch', JSON.stringify({ metadata: { finalizers } }));
    await ownersAre('App,Pod');

    await setFinalizers(['example.com/slow-to-stop']);
    await stage.kubectl('delete', copy.kind, copy.name);
    await ownersAre('Pod');
    await setFinalizers([]);
    await ownersAre('gone');
  });

describe('a copy does not act for its source', { concurrency: 2, timeout: 3_600_000 }, () => {
  for (const [name, lifecycle] of chosenLifecycles()) {
    const scenario = scenarios[name];
    if (scenario)
      test(name, { timeout: 1_800_000 }, (t) =>
        scenario(t, copiesOf(t, watchedCluster(seen, name, inGate(lifecycle)))),
      );
  }
});

const upgraded = chosenLifecycles().find(([name]) => name === 'postgres')?.[1];

// Quorate's own subscription and programs must get past what stops the user's.
if (upgraded)
  for (const majorUpgrade of ['logical', 'pg_upgrade'])
    test(`an inert PostgreSQL stays so through a major upgrade: ${majorUpgrade}`, async (t) => {
      const [copy, canary] = [sideOf(seen, majorUpgrade.replace('_', '-')), await startCanary(t)];
      t.after(() => stage.kubectl('delete', 'postgres', copy.name, '--wait=false'));
      await stage.apply({
        ...{ apiVersion: 'quorate.io/v1alpha1', kind: 'Postgres' },
        metadata: { name: copy.name, annotations: { 'quorate.io/inert': 'server,egress' } },
        spec: { ...upgraded.upgrade.spec, members: 1, storage: { size: '1Gi' }, majorUpgrade },
      });
      await copy.isHealthy();
      await copy.sql(`CREATE TABLE kept (id int PRIMARY KEY); INSERT INTO kept VALUES (1);
        CREATE SUBSCRIPTION feed CONNECTION 'host=${host} port=${canary.port}' PUBLICATION feed WITH (connect = false);
        ALTER SUBSCRIPTION feed ENABLE`);
      await copy.patch(upgraded.inGate ?? {});
      const { version } = Object(upgraded.inGate);
      await copy.until('it is upgraded', () => statusOf(copy.resource())['currentVersion'] === version);
      await copy.isHealthy();
      await copy.until('the subscription is enabled', () =>
        copy.sql('SELECT 1 FROM pg_subscription WHERE subenabled'),
      );
      await assert.rejects(copy.sql('DROP SUBSCRIPTION feed'), /condition Inert/);
      assert.deepEqual([await copy.sql('TABLE kept'), canary.count], ['1', 0]);
    });
