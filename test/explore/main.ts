import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { compileCache } from '../../libs/service/cache.ts';
import { runProgram } from '../support/program.ts';
import { blackoutsOf, createLockstep } from './blackouts.ts';
import { drawHistory } from './draw/history.ts';
import { type History, historyText } from './history.ts';
import { operations } from './operations/index.ts';
import type { Reach } from './operations/operation.ts';
import { type Options, readOptions, usage } from './options.ts';
import {
  coverageOf,
  hasPassed,
  incidentsText,
  plansText,
  type Result,
  reportOf,
  summaryOf,
} from './report.ts';
import { type Playing, play } from './run/play.ts';
import { openNodes, openSandbox } from './run/site.ts';
import { shrink } from './shrink.ts';

/** `npm run explore`. `usage` explains the options. */

const stop = new AbortController();
for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, () => stop.abort());

type Play = (
  title: string,
  history: History,
  limits: Pick<Playing, 'endMs' | 'sought' | 'meet'>,
) => Promise<Result>;

const needs = ({ steps, whileForming = [] }: History, reach: Reach): boolean =>
  [...whileForming, ...steps].some((step) => operations[step.do]?.reach === reach);

/** Runs the jobs, so many at once. */
async function runAll(jobs: IteratorObject<() => Promise<Result>>, atOnce: number): Promise<Result[]> {
  const results: Result[] = [];
  const work = async () => {
    for (const job of jobs) {
      if (stop.signal.aborted) return;
      const result = await job();
      results.push(result);
      console.log(reportOf(result));
    }
  };
  await Promise.all(Array.from({ length: atOnce }, work));
  return results;
}

/** The images of the gate have one version of each database, so seeds that start on another are skipped. */
async function drawNext(turn: { engine: string; seed: number }, reaches: Reach[], isOnlyEdits: boolean) {
  for (;;) {
    const seed = turn.seed++;
    const history = await drawHistory(turn.engine, seed, reaches, isOnlyEdits);
    const { version, image } = history.start ?? {};
    if (process.env['IMAGES'] !== 'gate' || !(version || image)) return { seed, history };
  }
}

function explore(
  { engines, seed: first, minutes, parallel, where, isOnlyEdits }: Options,
  run: Play,
): Promise<Result[]> {
  const reaches: Reach[] = where === 'sandbox' ? [] : parallel > 1 ? ['pod'] : ['pod', 'nodes'];
  const endMs = Date.now() + minutes * 60_000;
  const turns = engines.map((engine) => ({ engine, running: 0, seed: first }));
  function* jobs() {
    // With as many at once as there are engines, each engine gets the whole time.
    for (;;) {
      const [turn] = turns.toSorted((a, b) => a.running - b.running || a.seed - b.seed);
      if (!turn || Date.now() > endMs) return;
      turn.running++;
      yield async () => {
        const { seed, history } = await drawNext(turn, reaches, isOnlyEdits);
        return run(`${turn.engine} seed ${seed}`, history, { endMs }).finally(() => turn.running--);
      };
    }
  }
  return runAll(jobs(), parallel);
}

/** Histories with the same steps share each fault of the nodes, so many at once. */
async function inLockstep(
  all: NonNullable<Options['written']>,
  parallel: number,
  run: Play,
): Promise<Result[]> {
  const results: Result[] = [];
  const groups = Math.ceil(all.length / parallel);
  for (let group = 0; group < groups; group++) {
    // Neighbours in the list are alike in weight.
    const some = all.filter((_, index) => index % groups === group);
    const { meet, leave } = createLockstep(some.length);
    const jobs = some.map(
      ({ title, history }) =>
        () =>
          run(title, history, { meet }).finally(leave),
    );
    results.push(...(await runAll(jobs.values(), parallel)));
  }
  return results;
}

function blackouts({ engines, seed, parallel }: Options, run: Play): Promise<Result[]> {
  // An App cannot be restored in place.
  const all = engines
    .filter((name) => name !== 'app')
    .map((name) => ({ title: `${name} blackouts seed ${seed}`, history: blackoutsOf(name, seed) }));
  return inLockstep(all, parallel, run);
}

async function replay(
  { written = [], parallel, shrinks, sharesFaults }: Options,
  run: Play,
): Promise<Result[]> {
  if (sharesFaults) return inLockstep(written, parallel, run);
  const jobs = (isAlone: boolean) =>
    written
      .filter(({ history }) => needs(history, 'nodes') === isAlone)
      .map(({ title, history }) => async () => {
        const sought = history.knownFailure ?? history.sabotage;
        const result = await run(title, history, { sought });
        return shrinks ? cutDown(result, run) : result;
      })
      .values();
  return [...(await runAll(jobs(false), parallel)), ...(await runAll(jobs(true), 1))];
}

async function cutDown(whole: Result, run: Play): Promise<Result> {
  const { title, history, outcome, folder } = whole;
  const sought = history.knownFailure ?? outcome.findings[0]?.rule;
  if (!sought) return whole;
  const steps = await shrink(outcome.steps, async (fewer) => {
    if (stop.signal.aborted) return false;
    const tried = await run(`${title} cut down`, { ...history, steps: fewer }, { sought });
    console.log(summaryOf(tried));
    return tried.outcome.findings.some(({ rule }) => rule === sought);
  });
  writeFileSync(`${folder}/shortest.yaml`, historyText({ ...history, knownFailure: sought, steps }));
  console.log(`${steps.length} of ${history.steps.length} steps are left in ${folder}/shortest.yaml`);
  return whole;
}

async function main(options: Options): Promise<boolean> {
  const { where, written, engines, chartValues } = options;
  if (where === 'nodes') {
    const args = ['--explore', ...process.argv.slice(2)];
    return spawnSync('test/kubernetes/four-nodes.sh', args, { stdio: 'inherit' }).status === 0;
  }
  const unfit = written?.find(({ history }) => needs(history, 'nodes') || needs(history, 'pod'));
  if (where === 'sandbox' && unfit) throw new Error(`${unfit.title} has a fault that needs the four nodes`);
  process.env['NODE_COMPILE_CACHE'] ??= compileCache();
  const site = await (where === 'sandbox'
    ? openSandbox(engines)
    : openNodes(chartValues, options.hasNatsCluster));
  const run: Play = async (title, history, limits) => {
    const folder = `.quorate/explore/${title.replace(/\W+/g, '-')}`;
    console.log(`… ${title}: ${folder}/timeline.txt`);
    const beganMs = Date.now();
    const outcome = await play(history, {
      site,
      folder,
      signal: stop.signal,
      ...limits,
    }).catch((error: unknown) => {
      // The next history would find no usable Kubernetes either.
      stop.abort();
      return { findings: [], steps: [], timeline: [], error };
    });
    return {
      title,
      history,
      outcome,
      folder,
      seconds: (Date.now() - beganMs) / 1000,
      flags: where === 'sandbox' ? '--sandbox ' : '',
    };
  };
  const results = await (written ? replay : options.hasBlackouts ? blackouts : explore)(options, run).finally(
    site.stop,
  );
  const failed = results.filter((result) => !hasPassed(result));
  console.log(`\n${coverageOf(results.flatMap(({ outcome }) => outcome.applied ?? []))}`);
  console.log(plansText(results.flatMap(({ outcome }) => outcome.plans ?? [])));
  console.log(incidentsText(results));
  console.log(['', ...failed.map(summaryOf)].join('\n'));
  console.log(`explorer: ${results.length - failed.length} passed, ${failed.length} failed`);
  return failed.length === 0 && !stop.signal.aborted;
}

await runProgram(usage, () => readOptions(process.argv.slice(2)), main);
