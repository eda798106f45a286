import assert from 'node:assert/strict';
import { globSync, mkdirSync, rmSync } from 'node:fs';
import { parse, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { messageOf } from '../../libs/errors/catalogue.ts';
import { createLimiter } from '../../libs/service/limiter.ts';
import { createKubectl } from '../e2e/bench/kubectl.ts';
import { openNodes, type Site } from '../explore/run/site.ts';
import { inNamespace } from '../kubernetes/registry.ts';
import { runProgram } from '../support/program.ts';
import { type App, workAgain } from './app.ts';
import { launcherApart, workThroughNodeLoss } from './lost-node.ts';
import { listOf, readManifest, switchOver, untilReady } from './manifest.ts';
import { install } from './packages.ts';
import { restoreDatabases } from './restore.ts';
import { Workplace } from './workplace.ts';

const all = globSync('deploy/examples/apps/*.yaml')
  .map((path) => parse(path).name)
  .sort();

const usage = `npm run test:apps -- [options] [NAME…]

Runs third-party programs on the four nodes, each from its example and its binding Secret, through a switchover.
The Sentinel clients also lose the primary's node.
  NAME          ${all.join(', ')}
  --parallel N  so many at once (default: 1)
  --install     only installs their packages
  --restore     then restores each program's Database as its tenant would, and undoes that
  --keep        leaves the clusters, and takes those of an earlier run. For nodes that are up: node test/apps/main.ts --keep`;

function readOptions() {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      parallel: { type: 'string', default: '1' },
      install: { type: 'boolean' },
      keep: { type: 'boolean' },
      restore: { type: 'boolean' },
    },
  });
  const unknown = positionals.filter((name) => !all.includes(name));
  if (unknown.length > 0) throw new Error(`no such program: ${unknown.join(', ')}`);
  if (!/^[1-9]$/.test(values.parallel)) throw new Error('--parallel must be from 1 to 9');
  return { ...values, names: positionals.length > 0 ? positionals : all };
}

const appOf = async (name: string): Promise<App> => (await import(`./programs/${name}.ts`)).app;

async function play(
  name: string,
  { bench, dns = '' }: Site,
  keeps: boolean,
  restores: boolean,
): Promise<void> {
  const kubectl = createKubectl('kubectl', bench.kubeconfig);
  const [app, folder] = [await appOf(name), resolve(`.quorate/apps/${name}`)];
  const packages = await install(app.packages);
  const objects = readManifest(name, packages, app.inImage);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  await using cleanup = new AsyncDisposableStack();
  const namespaces = objects.filter(({ kind }) => kind === 'Namespace');
  if (!keeps) await kubectl.feed('delete', listOf(namespaces), '--ignore-not-found');
  if (!keeps)
    cleanup.defer(async () => void (await kubectl.feed('delete', listOf(namespaces), '--wait=false')));
  await kubectl.feed('apply', listOf(namespaces));
  // Backup pods and some members' containers run Quorate's image.
  if (bench.kubernetes === 'real' && bench.pullSecret)
    for (const { metadata } of namespaces)
      await kubectl.feed('apply', inNamespace(bench.pullSecret, metadata.name));
  await kubectl.feed('apply', listOf(objects));
  await untilReady(kubectl, objects);
  const launcher = app.losesNode ? await launcherApart(kubectl, name) : [];
  const place = cleanup.use(new Workplace({ folder, packages, kubectl, namespace: name, dns, launcher }));
  const work = await app.start(place);
  const [before, after] = ['before', 'after'].map((word) => `${word}${Date.now()}`) as [string, string];
  assert.ok((await work(before)).includes(before), 'it does not have the record that it has stored');
  // The start of a program can starve a replica, and Quorate refuses a switchover to a member that does not answer.
  await untilReady(kubectl, objects);
  await switchOver(kubectl, objects, () => work(`meanwhile${Date.now()}`));
  const records = await workAgain(work, after);
  assert.ok(records.includes(before) && records.includes(after), `after the switchover it has: ${records}`);
  if (app.losesNode) {
    await untilReady(kubectl, objects);
    const lost = `lost${Date.now()}`;
    const kept = await workThroughNodeLoss(kubectl, name, work, lost);
    assert.ok(
      [before, after, lost].every((each) => kept.includes(each)),
      `after the node loss it has: ${kept}`,
    );
    await untilReady(kubectl, objects);
  }
  if (restores) await restoreDatabases(kubectl, objects, work);
}

await runProgram(
  usage,
  readOptions,
  async ({ names, parallel, install: onlyInstalls, keep = false, restore = false }) => {
    const site = onlyInstalls ? undefined : await openNodes();
    const limited = createLimiter(Number(parallel));
    const playOne = (name: string): Promise<boolean> =>
      limited(async () => {
        const startedMs = performance.now();
        const took = () => `${name}, ${((performance.now() - startedMs) / 1000).toFixed(0)} s`;
        try {
          await (site ? play(name, site, keep, restore) : install((await appOf(name)).packages));
          console.log(`✔ ${took()}`);
          return true;
        } catch (error) {
          console.log(
            `✖ ${took()}: ${messageOf(error)}${Object(error).stdout ?? ''}\n  see .quorate/apps/${name}/output.log, and rerun: npm run test:apps -- ${name}`,
          );
          return false;
        }
      });
    const alone: string[] = [];
    for (const name of names) if ((await appOf(name)).losesNode) alone.push(name);
    const results = await Promise.all(names.filter((name) => !alone.includes(name)).map(playOne));
    for (const name of alone) results.push(await playOne(name));
    return results.every(Boolean);
  },
);
