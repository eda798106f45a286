import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { createConnection } from 'mysql2/promise';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { restoreCopy } from '../lifecycles/backup.ts';
import { mysqlLifecycle } from '../lifecycles/mysql.ts';
import { watchedCluster } from '../lifecycles/running-cluster.ts';
import { containerOf } from '../watched.ts';
import { settingIsRefused, survivesUpgrade } from './any-engine.ts';
import { awkward, ipOf, isUpgrade, says, scenario, stage, watched } from './scenario.ts';

const settings = (more: string) => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name: 'my-cnf' },
  data: {
    'my.cnf': `[mysqld]\nskip-name-resolve\nloose-no-such-thing = 1\ninit_connect = 'SET @a = "#"'\n${more}`,
  },
});

scenario(
  'mysql',
  {
    needs: [...(mysqlLifecycle.needs ?? []), settings('')],
    spec: { members: 1, config: { name: 'my-cnf' } },
    members: 1,
    copy: { spec: { members: 2 }, members: 2 },
  },
  (cluster, phase) => {
    const { pods, pod, leader, until, settles } = cluster;
    const asRoot = (on: KubeObject) =>
      createConnection({
        host: ipOf(on),
        user: 'root',
        password: 'known to the test',
        multipleStatements: true,
        ssl: { rejectUnauthorized: false },
      });
    async function sql(statement: string, on = pod(leader())) {
      const client = await asRoot(on);
      return client
        .query(statement)
        .then(([rows]) => rows)
        .finally(() => client.destroy());
    }

    phase("Quorate's account is dropped: the member recreates it without a restart", async () => {
      const containers = pods().map(containerOf);
      await sql(`DROP USER quorate@'%'`);
      await until('it is back', async () =>
        JSON.stringify(await sql(`SELECT user FROM mysql.user`)).includes('quorate'),
      );
      await settles(1);
      assert.deepEqual(pods().map(containerOf), containers);
    });

    phase('clients take all connections: Quorate still gets in, and the pod stays ready', async () => {
      const holders = [await asRoot(pod(leader()))];
      await holders[0]?.query('SET GLOBAL max_connections = 10');
      for (let more = true; more;)
        more = await asRoot(pod(leader())).then(
          (each) => holders.push(each) > 0,
          () => false,
        );
      const begun = watched.decisions('mysql').length;
      // Longer than a probe and a poll take.
      await sleep(22_000);
      await stage.kubectl('annotate', cluster.kind, 'mysql', 'wake=up');
      await until('it is reconciled', () => watched.decisions('mysql').length > begun);
      assert.deepEqual(
        [
          ...new Set(
            watched
              .decisions('mysql')
              .slice(begun)
              .map(({ plan }) => plan?.reason),
          ),
        ],
        ['Healthy'],
      );
      await holders[0]?.query('SET GLOBAL max_connections = DEFAULT');
      for (const each of holders) each.destroy();
    });

    for (const bad of ['no_such_option = 1', 'sql_mode = NONSENSE'])
      phase(`my.cnf is rolled back for ${bad}`, () =>
        settingIsRefused(
          cluster,
          () => stage.apply(settings(bad)),
          async () => {
            const kept = await sql('SELECT @@skip_name_resolve AS skips, @@init_connect AS first');
            assert.deepEqual(kept, [{ skips: 1, first: 'SET @a = "#"' }]);
            await stage.apply(settings(''));
            await says(cluster, 'Blocked', /^NotBlocked/);
          },
        ),
      );

    phase('awkward data comes back from a backup, also on a member that is cloned', async () => {
      await sql(awkward('mysql.sql'));
      const table = 'a_name_of_exactly_sixty_four_characters_which_is_the_most_xxxxxx';
      const all = `USE \`données 数据\`; SELECT *, hidden, twice(2) FROM ${table}; TABLE \`vüe\` ORDER BY id; TABLE tree; SHOW CREATE TABLE parted;
      SELECT column_name, column_type, collation_name, extra FROM information_schema.columns WHERE table_schema = DATABASE() ORDER BY 1, 2;
      SELECT index_name, index_type FROM information_schema.statistics WHERE table_schema = DATABASE() ORDER BY 1, 2;
      SELECT name FROM information_schema.innodb_tablespaces WHERE space_type = 'General' ORDER BY 1;
      SELECT routine_name, TRIM(TRAILING ';' FROM routine_definition) AS body FROM information_schema.routines WHERE routine_schema = DATABASE() ORDER BY 1;
      SELECT TRIM(TRAILING ';' FROM action_statement) AS body FROM information_schema.triggers WHERE trigger_schema = DATABASE();
      SELECT event_name, starts FROM information_schema.events; SHOW CREATE VIEW \`vüe\`;
      SHOW GRANTS FOR 'rôle''s'@'10.%' USING readers; SHOW CREATE USER 'rôle''s'@'10.%'`;
      const contentOf = async (on: KubeObject) => ((await sql(all, on)) as unknown[]).slice(1);
      const before = await contentOf(pod(leader()));
      if (isUpgrade) return survivesUpgrade(cluster, contentOf, before);
      const copy = await restoreCopy(cluster);
      await copy.verify();
      for (const each of watched.pods(copy.name)) assert.deepEqual(await contentOf(each), before);
    });
  },
  watchedCluster,
);
