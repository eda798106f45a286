import { after, describe } from 'node:test';
import { mergePatch } from '../../libs/kube/merge-patch.ts';
import { chosenLives } from './lives/all.ts';
import { restoreCopy } from './lives/copy.ts';
import { shareCpuEvenly } from './lives/cpu-share.ts';
import { imageChecks } from './lives/image-checks.ts';
import { chapters, storyteller } from './lives/life.ts';
import { living } from './lives/living.ts';
import { openStage } from './stage.ts';

/** What every commit has to pass, for every engine. Clients write all the time, and no acknowledged write may be missing. */

const seen = await openStage();
await shareCpuEvenly(seen.stage);

describe('smoke test', { concurrency: 3 }, () => {
  for (const [name, whole] of chosenLives())
    describe(`${name} (${whole.engine})`, { concurrency: 1 }, () => {
      const life = { ...whole, spec: mergePatch(whole.spec, whole.inGate ?? whole.upgrade.spec) as object };
      const cluster = living(seen, name, life);
      const phase = storyteller();
      after(cluster.remove);

      phase('it is created and takes writes', async () => {
        await chapters['it is created'](cluster);
        await cluster.servesAll();
      });

      phase("the leader's pod is lost", async (t) => {
        await chapters['a pod is lost: it returns with its data'](cluster);
        await cluster.servesAll();
        t.diagnostic(cluster.takePause());
      });

      const check = seen.stage.bench.kubernetes === 'real' ? imageChecks[name] : undefined;
      if (check) phase(check.title, () => check.run(cluster));

      phase('its backup is restored into a new cluster, and both are read back', async () => {
        const copy = await restoreCopy(cluster);
        await copy.verify();
        await cluster.finish();
      });
    });
});
