import assert from 'node:assert/strict';
import { openSession } from '../../../libs/engines/cassandra/client/session.ts';
import { entriesOf } from '../../../libs/members/auth/password.ts';
import { containerOf } from '../watched.ts';
import { onPrimary } from './mysql.ts';
import { askServer } from './redis-keys.ts';
import { addressesOf, type RunningCluster } from './running-cluster.ts';

/** A module of the Redis image. */
const moduleName = process.env['OFFICIAL_IMAGES'] === 'yes' ? /ReJSON/ : /standin/;

/** Checks, by cluster name, that need an image like the official one: our start scripts replace its entrypoint. */
export const imageChecks: Record<string, { title: string; run(cluster: RunningCluster): Promise<void> }> = {
  cassandra: {
    title: "it is sized by its container's limits, and restarts when it runs out of heap",
    async run(cluster) {
      const member = cluster.pods().at(-1) ?? assert.fail('it has no pod');
      const { uid, command } = await serverIn(cluster, member.metadata.name, 'java');
      assert.equal(uid, '999');
      // If an option is given twice, the last one wins.
      for (const option of ['-Xmx512M', '-XX:MaxDirectMemorySize=256M', '-XX:ParallelGCThreads=3'])
        assert.equal(
          command.findLast((each) => each.startsWith(option.replace(/\d+M?$/, ''))),
          option,
        );
      assert.equal(
        await shellIn(cluster, member.metadata.name, 'find /var/log/cassandra -type f -size +0'),
        '',
      );

      const { password = '' } = entriesOf(await cluster.seen.stage.get('secret', 'cassandra-app'));
      const [host = ''] = addressesOf([member], 9042).map((address) => address.split(':')[0]);
      const login = { signal: AbortSignal.timeout(200_000), user: { name: 'app', password } };
      const session = await openSession(host, 9042, login);
      await session.query('CREATE TABLE life.wide (a text, b text, c text, PRIMARY KEY ((a, b, c)))');
      // The server builds all partition keys before it reads any: 125,000 of 30 KB each.
      const many = `(${Array.from({ length: 50 }, (_, index) => `'${String(index).padEnd(10_000)}'`).join()})`;
      await assert.rejects(
        session.query(`SELECT * FROM life.wide WHERE a IN ${many} AND b IN ${many} AND c IN ${many}`),
      );
      session.close();
      const isRestarted = () => containerOf(cluster.pod(member.metadata.name)) !== containerOf(member);
      await cluster.until('its container is restarted', isRestarted);
      const log = await cluster.seen.stage.kubectl('logs', member.metadata.name, '--previous');
      assert.match(log, /Terminating due to java.lang.OutOfMemoryError/);
      await cluster.settles(3);
    },
  },

  kafka: {
    title: "it runs as the image's user",
    run: async (cluster) => assert.equal((await serverIn(cluster, cluster.leader(), 'java')).uid, '1000'),
  },

  mysql: {
    title: "it runs as the image's user, can install a plugin, and blocks no host after broken handshakes",
    async run(cluster) {
      assert.equal((await serverIn(cluster, cluster.leader(), 'mysqld')).uid, '999');
      await onPrimary(cluster, async (client) => {
        const [rows] = await client.query('SELECT @@max_connect_errors > 1e9 AS isHigh');
        assert.deepEqual(rows, [{ isHigh: 1 }]);
        await client.query("INSTALL PLUGIN connection_control SONAME 'connection_control.so'");
        await client.query('UNINSTALL PLUGIN connection_control');
      });
    },
  },

  mongodb: {
    title: "it runs as the image's user",
    run: async (cluster) => assert.equal((await serverIn(cluster, cluster.leader(), 'mongod')).uid, '999'),
  },

  redis: {
    title: "it has the image's modules",
    async run({ pods }) {
      for (const endpoint of addressesOf(pods(), 6379))
        assert.match(String(await askServer(endpoint, { timeoutMs: 5000 }, 'MODULE', 'LIST')), moduleName);
    },
  },

  postgres: {
    title: "it runs as the image's user",
    run: async (cluster) => assert.equal((await serverIn(cluster, cluster.leader(), 'postgres')).uid, '999'),
  },
};

const shellIn = ({ seen }: RunningCluster, pod: string, script: string): Promise<string> =>
  seen.stage.kubectl('exec', pod, '--', 'sh', '-c', script);

/** The first process of that name in a pod. */
async function serverIn(
  cluster: RunningCluster,
  pod: string,
  name: string,
): Promise<{ uid: string; command: string[] }> {
  const script = `cd /proc/$(grep -lsx ${name} /proc/[0-9]*/comm | cut -d/ -f3 | sort -n | head -n 1) && grep ^Uid status && cat cmdline`;
  const [, uid = '', command = ''] =
    /^Uid:\s+(\d+).*\n([\s\S]*)/.exec(await shellIn(cluster, pod, script)) ?? [];
  return { uid, command: command.split('\0') };
}
