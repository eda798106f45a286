import assert from 'node:assert/strict';
import { after, describe } from 'node:test';
import { engineOf } from '../../libs/engines/index.ts';
import { quorate } from './command-line.ts';
import { chosenLifecycles, inGate } from './lifecycles/all.ts';
import { shareCpuEvenly } from './lifecycles/cpu-share.ts';
import { phases, sequentialPhases } from './lifecycles/lifecycle.ts';
import { runningCluster, uidsOf } from './lifecycles/running-cluster.ts';
import { conditionOf, openStage } from './stage.ts';

/** `quorate switchover`, `restart`, `stop`, `start` and `maintenance` under writers, for every engine. */

const seen = await openStage();
const { stage } = seen;
await shareCpuEvenly(stage);

describe('daily commands', { concurrency: 2 }, () => {
  for (const [name, chosen] of chosenLifecycles()) {
    const lifecycle = inGate(chosen);
    describe(`${name} (${lifecycle.engine})`, { concurrency: 1 }, () => {
      const cluster = runningCluster(seen, name, lifecycle);
      const { members, engine } = lifecycle;
      const phase = sequentialPhases();
      after(cluster.remove);
      const run = (command: string, ...args: string[]) =>
        quorate(stage, command, name, ...args, '--namespace', stage.namespace, '--yes');
      const areNew = (before: unknown[]) => uidsOf(cluster.pods()).every((uid) => !before.includes(uid));
      const pause = async () => {
        await cluster.settles(members);
        await cluster.servesAll();
        return `${name}: ${cluster.takePause()}`;
      };

      phase('it is created', async () => {
        await phases['it is created'](cluster);
        await pause();
      });

      phase('switchover', async (t) => {
        const before = cluster.pods();
        const rolesOf = () => engineOf(engine)?.roles?.(seen.watched.decisions(name).at(-1)?.facts) ?? {};
        const names = before.map(({ metadata }) => metadata.name);
        const to = names.findLast((each) => rolesOf()[each] !== lifecycle.leader) ?? '';
        if (!engineOf(engine)?.switchesOver) return assert.rejects(run('switchover', to), /has no primary/);
        assert.match(await run('switchover', to), RegExp(`Switchover done: ${to} is primary\n$`));
        await cluster.until('the switchover is recorded', () => rolesOf()[to] === lifecycle.leader);
        t.diagnostic(await pause());
        assert.deepEqual(uidsOf(cluster.pods()), uidsOf(before));
      });

      phase('restart', async (t) => {
        const before = uidsOf(cluster.pods());
        const [output] = await Promise.all([
          run('restart'),
          cluster.oneByOne('is new', ({ metadata }) => !before.includes(metadata.uid)),
        ]);
        assert.match(output, /DeletePod[\s\S]*Restarted \d members/);
        t.diagnostic(await pause());
      });

      phase('stop and start', async (t) => {
        const claims = uidsOf(cluster.claims());
        assert.match(await run('stop'), /Stopped\./);
        assert.deepEqual(await stage.list('pod', `quorate.io/cluster=${name}`), []);
        assert.match(await run('start'), /Started \d members/);
        t.diagnostic(await pause());
        assert.deepEqual(uidsOf(cluster.claims()), claims);
        assert.equal(conditionOf(cluster.resource(), 'Stopped'), undefined);
      });

      // The shared part decides, so one engine is enough.
      if (engine === 'postgres')
        phase('a pod setting waits for the maintenance window', async (t) => {
          const before = uidsOf(cluster.pods());
          const windows = [{ schedule: '0 0 29 2 *', duration: '1m' }];
          await cluster.patch({ maintenance: { windows }, pod: { labels: { team: 'shop' } } });
          const pending = () => conditionOf(cluster.resource(), 'MaintenancePending');
          await cluster.until('it waits', () => pending()?.status === 'True');
          assert.match(pending()?.message ?? '', /spec\.pod\.labels.*opens at \d{4}-02-29T00:00:00Z/);
          assert.match(await run('restart', '--dry-run'), /deletePod/);
          assert.match(await quorate(stage, 'status', name, '-n', stage.namespace), /opens at/);
          assert.deepEqual(uidsOf(cluster.pods()), before);
          assert.match(await run('maintenance'), /Nothing waits any more/);
          assert.ok(areNew(before));
          t.diagnostic(await pause());
        });

      phase('no acknowledged write is missing', cluster.finish);
    });
  }
});
