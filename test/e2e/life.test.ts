import { readFileSync, writeFileSync } from 'node:fs';
import { after, describe } from 'node:test';
import { chosenLifecycles } from './lifecycles/all.ts';
import { shareCpuEvenly } from './lifecycles/cpu-share.ts';
import { lifecycleTest } from './lifecycles/lifecycle.ts';
import { type Results, withRow } from './lifecycles/readme-table.ts';
import { openStage } from './stage.ts';

const seen = await openStage();
await shareCpuEvenly(seen.stage);
const results: { engine: string; phases: Results }[] = [];

// With higher concurrency, members time out on two cores.
describe('the lifecycle of a cluster', { concurrency: 3 }, () => {
  for (const [name, lifecycle] of chosenLifecycles())
    describe(`${name} (${lifecycle.engine})`, { concurrency: 1 }, () => {
      results.push({ engine: lifecycle.engine, phases: lifecycleTest(seen, name, lifecycle) });
    });

  // Set by `npm run test:release`.
  if (process.env['UPDATE_README']) after(updateReadme);
});

async function updateReadme(): Promise<void> {
  const nodes = await seen.stage.list('nodes');
  const { serverVersion } = JSON.parse(await seen.stage.kubectl('version', '--output', 'json'));
  const where = `Kubernetes ${serverVersion.major}.${serverVersion.minor}, ${nodes.length} nodes`;
  let readme = readFileSync('README.md', 'utf8');
  for (const [engine, lives] of Map.groupBy(results, (each) => each.engine))
    readme = withRow(
      readme,
      engine,
      lives.map(({ phases }) => phases),
      where,
    );
  writeFileSync('README.md', readme);
}
