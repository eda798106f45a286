import { describe } from 'node:test';
import { chosenLifecycles, inGate } from './lifecycles/all.ts';
import { shareCpuEvenly } from './lifecycles/cpu-share.ts';
import { smokeTest } from './lifecycles/smoke.ts';
import { enforceRestricted, openStage } from './stage.ts';

/** What every commit has to pass, for every engine. */

const seen = await openStage();
await shareCpuEvenly(seen.stage);
await enforceRestricted(seen.stage);

// Two clusters with their copies keep two cores busy. A third only starves Cassandra, whose members start one at a time.
describe('smoke test', { concurrency: 2 }, () => {
  for (const [name, lifecycle] of chosenLifecycles()) smokeTest(seen, name, inGate(lifecycle));
});
