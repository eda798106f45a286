import { describe } from 'node:test';
import { chosenLives, inGate } from './lives/all.ts';
import { shareCpuEvenly } from './lives/cpu-share.ts';
import { smokeTest } from './lives/smoke.ts';
import { openStage } from './stage.ts';

/** What every commit has to pass, for every engine. */

const seen = await openStage();
await shareCpuEvenly(seen.stage);

describe('smoke test', { concurrency: 3 }, () => {
  for (const [name, life] of chosenLives()) smokeTest(seen, name, inGate(life));
});
