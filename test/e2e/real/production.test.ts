import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, describe } from 'node:test';
import { generateX25519Identity } from 'age-encryption';
import { mergePatch } from '../../../libs/kube/merge-patch.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { zookeeperWithMetrics } from '../../images/monitoring.ts';
import { objectsIn } from '../../support/chart.ts';
import { pageOf, runAsWritten, shellBlocksIn } from '../../support/manual.ts';
import { quorate } from '../command-line.ts';
import { chosenLifecycles } from '../lifecycles/all.ts';
import { sequentialPhases } from '../lifecycles/lifecycle.ts';
import { runningCluster } from '../lifecycles/running-cluster.ts';
import { secretOf } from '../postgres-source.ts';
import { conditionOf, enforceRestricted, openStage } from '../stage.ts';
import { startStoreForPods } from '../store-for-pods.ts';

/** Applies deploy/examples/production, and runs the commands of the incident pages on those clusters. */

const seen = await openStage();
const { stage } = seen;
await enforceRestricted(stage);
const { endpoint, credentials, skip } = await startStoreForPods(stage);
await stage.apply(secretOf('backup-store', credentials));
await stage.apply(secretOf('backup-key', { key: await generateX25519Identity() }));

/** All that differs from the file. ZooKeeper's stand-in has no metrics provider. */
const fitting = (engine: string) => ({
  spec: {
    backup: { to: { s3: { endpoint, forcePathStyle: true } } },
    ...(engine === 'zookeeper' && { image: zookeeperWithMetrics }),
  },
});

const commandsOf = (...pages: string[]): string[] =>
  pages
    .map(pageOf)
    .flatMap(shellBlocksIn)
    .map((block) => block.trim());

const incidentCommands = commandsOf(
  ...['application-hangs', 'slow-queries', 'disk-full'].map((page) => `operations/${page}`),
).flatMap((block) => block.split('\n'));

const [, restoreTable = assert.fail('the manual has no command that gets a dropped table back')] =
  /Get a dropped table back \| `(.+?)`/.exec(pageOf('operations/restore-a-table')) ?? [];

/** The manifest's database, and the client's arguments before a statement. */
const sqlClients: Record<string, { database: string; flags: string[] }> = {
  postgres: { database: 'app', flags: ['-d', 'app', '-tAc'] },
  mysql: { database: 'shop', flags: ['shop', '-Ne'] },
};

const cwd = mkdtempSync(join(tmpdir(), 'quorate-production-'));
after(() => rmSync(cwd, { recursive: true }));

const run = (command: string): Promise<string> => runAsWritten(command, cwd, stage.kubeconfigPath);

// Each requests memory and CPU as in production, and its restore test as much again. Two at once starve each other on two cores.
describe('production manifests', { concurrency: 1, skip }, () => {
  for (const [engine, lifecycle] of chosenLifecycles().filter(([name, each]) => name === each.engine))
    describe(engine, { concurrency: 1 }, () => {
      const objects = objectsIn(readFileSync(`deploy/examples/production/${engine}.yaml`, 'utf8'));
      const manifest = mergePatch(objects.pop(), fitting(engine)) as KubeObject & {
        spec: { backup: object };
      };
      const { metadata, spec } = manifest;
      const { name } = metadata;
      const cluster = runningCluster(seen, name, { ...lifecycle, spec, members: 3 });
      const becomesTrue = (type: string) =>
        cluster.until(type, () => conditionOf(cluster.resource(), type)?.status === 'True');
      const phase = sequentialPhases();
      after(() => cluster.patch({ deletionProtection: false }).then(cluster.remove));

      phase('it becomes Ready, and serves clients', async () => {
        for (const object of [...objects, manifest]) await stage.apply(object);
        await becomesTrue('Ready');
        await becomesTrue('SurvivesZoneLoss');
        await cluster.servesAll();
        await assert.rejects(stage.kubectl('delete', cluster.kind, name), /deletionProtection/);
      });

      phase('it is backed up', async () => {
        await quorate(stage, 'backup', name);
        if ('continuous' in spec.backup) await becomesTrue('BackedUpContinuously');
      });

      const client = sqlClients[engine];
      if (client)
        phase('a dropped table comes back as the manual says', async (t) => {
          const sql = (text: string) => quorate(stage, 'shell', name, '--', ...client.flags, text);
          await sql('CREATE TABLE invoices (id int PRIMARY KEY); INSERT INTO invoices VALUES (7)');
          // Binlog timestamps have a resolution of one second.
          const laterMs = Date.now() + 2000;
          await cluster.until('the drop gets a later timestamp', () => Date.now() > laterMs);
          await sql('DROP TABLE invoices');
          t.diagnostic(
            await run(restoreTable.replace('shared', name).replace('shop_orders', client.database)),
          );
          assert.equal(await sql('SELECT id FROM invoices'), '7\n');
        });

      const commands = incidentCommands.filter((line) => RegExp(`(?<!^quorate)[ /]${name}\\b`).test(line));
      if (commands.length > 0)
        phase("the incident pages' commands run on it", async (t) => {
          for (const line of commands) t.diagnostic(`$ ${line}\n${(await run(line)).slice(0, 600)}`);
          await cluster.servesAll();
        });
    });
});
