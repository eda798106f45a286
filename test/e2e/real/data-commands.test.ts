import assert from 'node:assert/strict';
import { after, describe } from 'node:test';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import { dataOf } from '../../../libs/members/auth/password.ts';
import { entriesOf } from '../../../libs/members/objects/secret.ts';
import { labelsOf } from '../../../libs/reconciler/contract.ts';
import { installFromDebian } from '../../support/install.ts';
import { canary } from '../canary.ts';
import { fromLaptop } from '../command-line.ts';
import { chosenLifecycles, inGate } from '../lifecycles/all.ts';
import { backupNames, createBackupPvc } from '../lifecycles/backup.ts';
import { phases, sequentialPhases } from '../lifecycles/lifecycle.ts';
import { runningCluster, watchedCluster } from '../lifecycles/running-cluster.ts';
import { conditionOf, openStage } from '../stage.ts';

/** `quorate shell`, `logs`, `report`, `backup` and `restore`, from a machine that has only a kubeconfig. */

await installFromDebian('etcdctl', 'etcd-client');
const seen = await openStage();
const { stage, watched } = seen;

const quorate = (args: string[], input = ''): Promise<string> =>
  fromLaptop({ kubeconfigPath: stage.kubeconfigPath, input }, ...args);

const password = { secret: 'planted' };
const planted = `planted "it's" $HOME \\`;
await stage.apply({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: password.secret },
  data: dataOf({ password: planted }),
});

/** A small cluster with a password and TLS, and sessions with it: the client's arguments, and its input. */
const sessions: Record<string, { spec: object; asks: [args: string[], input?: string][]; answer: RegExp }> = {
  postgres: {
    spec: { members: 1, password },
    asks: [[['-At'], 'SELECT current_user, ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()']],
    answer: /^app\|t$/m,
  },
  mysql: {
    spec: { members: 1, config: null, rootPasswordSecret: { name: password.secret } },
    asks: [[['-N', '-e', "SELECT current_user(); SHOW STATUS LIKE 'Ssl_version'"]]],
    answer: /^root@.*\nSsl_version\tTLS/,
  },
  session: {
    spec: { replicas: 1, password },
    asks: [[['set', 'a', 'hello']], [['get', 'a']]],
    answer: /^hello$/m,
  },
  cassandra: {
    spec: { members: 1, password, users: null },
    asks: [[['-e', 'SELECT cluster_name FROM system.local']]],
    answer: /cassandra-tls/,
  },
  kafka: {
    spec: { members: 1, password, users: [], topics: [{ name: 'greetings' }] },
    asks: [
      [['kafka-console-producer', '--topic', 'greetings'], 'hello\n'],
      [
        [
          'kafka-console-consumer',
          '--topic',
          'greetings',
          '--partition',
          '0',
          '--from-beginning',
          '--max-messages',
          '1',
        ],
      ],
    ],
    answer: /^hello$/m,
  },
  // With a password, this machine's etcdctl runs.
  etcd: { spec: { size: 1, password }, asks: [[['put', 'a', 'hello']], [['get', 'a']]], answer: /^hello$/m },
};

describe('commands', { concurrency: 3 }, () => {
  for (const [engine, given] of chosenLifecycles().filter(([each]) => each in sessions))
    describe(`${engine} with TLS`, { concurrency: 1 }, () => {
      const { spec = {}, asks = [], answer = /$^/ } = sessions[engine] ?? {};
      const name = `${engine}-tls`;
      const cluster = watchedCluster(seen, name, inGate(given));
      const phase = sequentialPhases();
      after(cluster.remove);

      phase('shell is logged in', async () => {
        await cluster.apply(mergePatch(cluster.lifecycle.spec, { ...spec, tls: {} }) as object);
        const isHealthy = () => watched.decisions(name).at(-1)?.plan?.reason === 'Healthy';
        await cluster.until(
          'it is healthy',
          () => isHealthy() && conditionOf(cluster.resource(), 'Ready')?.status === 'True',
        );
        let output = '';
        for (const [args, input] of asks) output = await quorate(['shell', name, '--', ...args], input);
        assert.match(output, answer);
        const [args = [], input] = asks.at(-1) ?? [];
        assert.match(await quorate(['shell', name, '--member', `${name}-1`, '--', ...args], input), answer);
        await assert.rejects(quorate(['shell', name, '--member', 'other']), /but not "other"/);
      });

      phase('logs has every member, and report no secret', async () => {
        const logs = await quorate(['logs', name]);
        for (const { metadata } of cluster.pods()) assert.ok(logs.includes(`[pod/${metadata.name}/`));
        const key =
          entriesOf(await stage.get('secret', `${name}-tls`))['tls.key']?.split('\n')[1] ?? assert.fail();
        await stage.kubectl('annotate', 'pod', `${name}-1`, `quoted=${planted} ${key}`);
        // No database logs a secret on request. So a line of its log becomes one.
        const line = (await stage.kubectl('logs', `${name}-1`, '-c', given.engine, '--tail=20'))
          .split('\n')
          .reduce((longest, each) => (each.length > longest.length ? each : longest))
          .trim();
        const metadata = {
          name: `${name}-logged`,
          labels: labelsOf({ engine: given.engine, namespace: '', name }),
        };
        await stage.apply({ apiVersion: 'v1', kind: 'Secret', metadata, data: dataOf({ line }) });
        const text = await quorate(['report', name, '--file', '-', '--logs']);
        const report = JSON.parse(text) as {
          missing: string[];
          records: unknown[];
          incidents: { cluster: string };
          logs: Record<string, string[]>;
        };
        assert.deepEqual(report.missing, []);
        assert.ok(report.records.length > 0);
        assert.ok(report.incidents.cluster.endsWith(`/${name}`));
        assert.match(text, /"quoted": "\(secret\) \(secret\)"/);
        assert.ok(
          report.logs[`${name}-1/${given.engine}`]?.some((each) => /^\S+ +\(secret\)\s*$/.test(each)),
        );
        for (const secret of [key, planted, line, canary])
          assert.ok(!text.includes(JSON.stringify(secret).slice(1, -1)));
      });
    });

  for (const [name, given] of chosenLifecycles().filter(([each]) =>
    ['postgres', 'etcd', 'session'].includes(each),
  ))
    describe(`${name} under writers`, { concurrency: 1 }, () => {
      const cluster = runningCluster(seen, name, inGate(given));
      const { again, claim } = backupNames(name);
      after(cluster.remove);

      sequentialPhases()('backup and restore keep every earlier write', async (t) => {
        await phases['it is created'](cluster);
        if (name === 'etcd') assert.match(await quorate(['shell', name, '--', 'member', 'list']), /etcd-3/);
        await createBackupPvc(cluster);
        await cluster.servesAll();
        await assert.rejects(quorate(['restore', name, '--to', again]), /has no complete Backup/);
        const verify = cluster.clients?.remember() ?? assert.fail();
        cluster.takePause();
        assert.match(await quorate(['backup', name, '--claim', claim]), /^Complete: /m);
        t.diagnostic(`backup: ${cluster.takePause()}`);
        assert.match(await quorate(['restore', name, '--to', again]), /^Complete: /m);
        await verify(again);
        await cluster.finish();

        await assert.rejects(quorate(['restore', name, '--in-place'], 'yes\n'), {
          code: 1,
          stdout: /Nothing was changed/,
        });
        assert.match(await quorate(['restore', name, '--in-place', '--dry-run']), /replace: true/);
        assert.match(await quorate(['restore', name, '--in-place'], `${name}\n`), /^Complete: /m);
        await cluster.settles(given.members);
        await verify(name);
      });
    });
});
