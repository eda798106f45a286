import assert from 'node:assert/strict';
import { textOf } from '../../../libs/engines/cassandra/client/session.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { fromLaptop } from '../command-line.ts';
import { queryRunnerOf } from '../lifecycles/cassandra.ts';
import { watchedCluster } from '../lifecycles/running-cluster.ts';
import { statusOf } from '../stage.ts';
import { containerOf } from '../watched.ts';
import { connectionsAreTaken, secretIsDeleted, survivesUpgrade } from './any-engine.ts';
import { isUpgrade, says, scenario, shell, stage } from './scenario.ts';

/** The numbers are those of public reports. */

scenario(
  'cassandra',
  { spec: { racks: null, config: { native_transport_max_concurrent_connections: 20 } } },
  (cluster, phase) => {
    const { pods, settles, patch, until } = cluster;
    const first = () => pods()[0]?.metadata.name ?? '';
    const ask = (...statements: string[]) => queryRunnerOf(cluster)(first(), ...statements);
    const hasRow = async () =>
      assert.equal(textOf((await ask('SELECT what FROM shop.orders'))[0]?.[0]), '数据');

    phase(
      'system_auth gets three replicas, as guides advise: the change is reverted, and roles with a colon stay',
      async () => {
        await ask(
          "CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 2}",
          'CREATE TABLE IF NOT EXISTS shop.orders (id int PRIMARY KEY, what text)',
          "INSERT INTO shop.orders (id, what) VALUES (1, '数据')",
          'CREATE ROLE IF NOT EXISTS team',
          'CREATE ROLE IF NOT EXISTS "team:readers"',
          "ALTER KEYSPACE system_auth WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}",
        );
        const replication =
          "SELECT toJson(replication) FROM system_schema.keyspaces WHERE keyspace_name = 'system_auth'";
        await until('it is back', async () => textOf((await ask(replication))[0]?.[0]).includes('"50"'));
        await settles(3);
        assert.equal(
          (await ask("SELECT role FROM system_auth.roles WHERE role IN ('team', 'team:readers')")).length,
          2,
        );
      },
    );

    phase(
      'late gossip leaves a peer without tokens: no node is removed, and later operations finish',
      async () => {
        await ask(
          "INSERT INTO system.peers_v2 (peer, peer_port, host_id) VALUES ('127.0.0.9', 7000, uuid())",
        );
        const [, second] = pods();
        await cluster.loses(`pod/${second?.metadata.name}`);
        await settles(3);
        assert.doesNotMatch(JSON.stringify(pods()), /"quorate.io\/command":"removenode/);
      },
    );

    // Backups have their own test, with the types of version 5: ../cassandra-backups.test.ts.
    if (isUpgrade)
      phase('awkward data', async () => {
        const table = `odd."${'Long'.repeat(12)}"`;
        // At ONE, a write may miss the replicas that do not know the new table yet.
        const atQuorum = queryRunnerOf(cluster, 'quorum');
        await atQuorum(
          first(),
          "CREATE KEYSPACE IF NOT EXISTS odd WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3}",
          'CREATE TYPE IF NOT EXISTS odd.person (name text, age int)',
          `CREATE TABLE IF NOT EXISTS ${table} (id int, line int, "données" text, owner person, note blob STATIC,
            sizes map<text, frozen<list<int>>>, tags set<text>, pair tuple<int, text>, PRIMARY KEY (id, line))`,
          `CREATE INDEX IF NOT EXISTS by_tag ON ${table} (tags)`,
          'CREATE TABLE IF NOT EXISTS odd.visits (id int PRIMARY KEY, seen counter)',
          `INSERT INTO ${table} (id, line, "données", owner, note, sizes, tags, pair)
            VALUES (1, 1, '数据', {name: 'ü'}, 0x00ff, {'s': [1]}, {'x'}, (1, null))`,
          'UPDATE odd.visits SET seen = seen + 5 WHERE id = 1',
          'CREATE ROLE IF NOT EXISTS "rôle"',
          'GRANT SELECT ON odd.visits TO "rôle"',
        );
        const contentOf = ({ metadata: { name } }: KubeObject) =>
          Promise.all([
            atQuorum(name, `SELECT * FROM ${table} WHERE tags CONTAINS 'x'`),
            atQuorum(name, 'SELECT * FROM odd.visits'),
            // Its replication factor is above the number of members, so it has no quorum.
            queryRunnerOf(cluster)(name, "SELECT * FROM system_auth.role_permissions WHERE role = 'rôle'"),
          ]);
        const before = await contentOf(cluster.pod(first()));
        assert.deepEqual(
          before.map(({ length }) => length),
          [1, 1, 1],
        );
        await survivesUpgrade(cluster, contentOf, before);
      });

    phase('clients take all connections', () => connectionsAreTaken(cluster, 30));
    phase('its Secret and the copy are deleted', () => secretIsDeleted(cluster));

    phase('a scale-in is reverted during the decommission (scylla-operator 1189)', async () => {
      await patch({ members: 2 });
      await until('a member is told to leave', () =>
        JSON.stringify(pods()).includes('"quorate.io/command":"decommission'),
      );
      await patch({ members: 3 });
      await settles(3);
      await hasRow();
    });

    phase(
      'all restart, and the commit log of the first is damaged (cass-operator 750, docker-library/cassandra 246)',
      async () => {
        const damaged = first();
        await shell(damaged, 'head -c 4096 /dev/urandom >/data/commitlog/CommitLog-7-1.log');
        await cluster.loses(...pods().map(({ metadata }) => `pod/${metadata.name}`));
        await until('the others serve', () => statusOf(cluster.resource()).readyMembers === 2);
        await says(cluster, 'Degraded', RegExp(`^ContainerFailing: ${damaged}.*quorate replace`, 's'));
        await fromLaptop(stage, 'replace', damaged, '--yes', '--namespace', stage.namespace);
        await until('it is gone', () => first() !== damaged);
        await settles(3);
        await hasRow();
      },
    );

    phase("Quorate's password is changed: the status says so, and no member restarts", async () => {
      const containers = pods().map(containerOf);
      await ask("ALTER ROLE quorate WITH PASSWORD = 'mine'");
      await says(cluster, 'Degraded', /^LoginRefused/);
      assert.deepEqual(pods().map(containerOf), containers);
    });
  },
  watchedCluster,
);
