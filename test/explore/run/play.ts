import { randomBytes } from 'node:crypto';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { startPlace } from '../../e2e/bench/start.ts';
import { hasSharedClass } from '../../e2e/shared-pvc.ts';
import { stageAt } from '../../e2e/stage.ts';
import { allNodes } from '../../kubernetes/nodes.ts';
import { checkOf, type Finding, type Rule } from '../checks/finding.ts';
import { engineOf, merged } from '../engines.ts';
import { type History, historyText } from '../history.ts';
import { operations } from '../operations/index.ts';
import type { Step } from '../step.ts';
import { Application } from './application.ts';
import { openBucket } from './bucket.ts';
import { Cluster } from './cluster.ts';
import { DefaultClients } from './default-clients.ts';
import { restrict } from './namespace.ts';
import { observe, searchForSecrets } from './observe.ts';
import { productionSpec } from './production.ts';
import { Run } from './run.ts';
import { becomesReady, outdateStatus } from './settle.ts';
import type { Site } from './site.ts';
import { copyName, createSurroundings } from './surroundings.ts';
import { Timeline } from './timeline.ts';

export interface Playing {
  site: Omit<Site, 'stop'>;
  /** For the timeline and the history, and after a failure for the recording and the logs. */
  folder: string;
  signal: AbortSignal;
  /** No round begins after this time. */
  endMs?: number;
  /** It ends as soon as this is found. */
  sought?: Rule | undefined;
  /** Awaited before each step. */
  meet?(): Promise<void>;
  /** Runs after the history's steps, and takes further ones. */
  improvise?(run: Run, take: (step: Step) => Promise<void>): Promise<void>;
}

export interface Outcome {
  findings: Finding[];
  /** The steps that ran. */
  steps: Step[];
  timeline: string[];
  /** Those that have ended. */
  rounds?: Run['rounds'];
  applied?: Run['applied'];
  plans?: Run['plans'];
  incidents?: Run['incidents'];
  /** The explorer itself could not go on. */
  error?: unknown;
}

async function take(run: Run, step: Step, { meet }: Playing): Promise<void> {
  await meet?.();
  run.signal.throwIfAborted();
  const { do: name, ...given } = step;
  run.timeline.add('step', `${name} ${Object.keys(given).length > 0 ? JSON.stringify(given) : ''}`);
  if (!operations[name]?.isCheck && run.round.steps++ === 0) {
    run.application.longestPauseMs = 0;
    run.applied.push(new Set());
  }
  await operations[name]?.run(run, step);
}

async function allowsEviction({ cluster, size }: Run): Promise<boolean> {
  const objects = await cluster.objects();
  return objects.some(({ kind, spec }) => kind === 'PodDisruptionBudget' && Object(spec).minAvailable < size);
}

async function create(run: Run, { whileForming = [] }: History, playing: Playing): Promise<boolean> {
  const { cluster, application } = run;
  await cluster.place.kubectl.feed('create', cluster.manifest(run.spec.current()));
  for (const step of whileForming) await take(run, step, playing);
  if (run.round.isStatusStale) await outdateStatus(run);
  if (!(await becomesReady(run))) return false;
  await run.round.heal();
  run.size = cluster.members.length;
  if (cluster.engine.holdsPdb && run.size > 2) await run.until(() => allowsEviction(run), 60_000);
  run.fresh = await run.until(() => application.prepare(run.size).then(() => run.snapshot()), 90_000);
  if (!run.fresh) return run.giveUp('it is Ready, but its binding Secret does not work');
  await application.startWriting();
  const writes = await run.until(() => application.acknowledged.length >= 10, 90_000);
  await run.beginRound();
  return writes ?? run.giveUp('it is Ready, but takes no writes');
}

/** After a finding the round is finished, because the other checks have yet to speak. */
async function perform(run: Run, history: History, done: Step[], playing: Playing): Promise<void> {
  const { endMs = Infinity, sought } = playing;
  if (!(await create(run, history, playing))) return;
  const takeNext = (step: Step): Promise<void> => {
    done.push(step);
    return take(run, step, playing);
  };
  // What was only shown wrongly leaves the cluster fit for the next round.
  const isHarmed = (): boolean => run.findings.some(({ rule }) => checkOf[rule] < checkOf['plan-misses']);
  for (const step of history.steps) {
    const isAfterRound = done.at(-1)?.do === 'compare';
    if (isAfterRound && (Date.now() > endMs || (isHarmed() && !sought))) return;
    if (run.findings.some(({ rule }) => rule === 'never-ready')) return;
    await takeNext(step);
  }
  await playing.improvise?.(run, takeNext);
}

/** Three members on three nodes, of which one is Quorate's. */
async function placementFor({ steps }: History, cluster: Cluster): Promise<object> {
  if (!steps.some(({ member }) => member === 'beside-quorate')) return {};
  const own = await cluster.locateQuorate();
  const matchExpressions = [
    { key: 'kubernetes.io/hostname', operator: 'NotIn', values: [allNodes.find((node) => node !== own)] },
  ];
  const nodeAffinity = {
    requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms: [{ matchExpressions }] },
  };
  return { pod: { antiAffinity: true, affinity: { nodeAffinity } } };
}

/** Runs a history on a new cluster, in a namespace of its own. */
export async function play(history: History, playing: Playing): Promise<Outcome> {
  const { site, folder, sought } = playing;
  const engine = engineOf(history.engine);
  const save = (file: string, text: string) => writeFileSync(join(folder, file), text);
  mkdirSync(folder, { recursive: true });
  save('timeline.txt', '');
  const timeline = new Timeline((line) => appendFileSync(join(folder, 'timeline.txt'), `${line}\n`));

  await using cleanup = new AsyncDisposableStack();
  const place = await startPlace(site.bench, `explore-${engine.name}-${randomBytes(2).toString('hex')}`);
  cleanup.defer(place.end);
  const cluster = cleanup.adopt(new Cluster(engine, place), ({ kube }) => kube.close());
  const application = cleanup.adopt(
    new Application(cluster, (line) => timeline.add('client', line), site.dns),
    (each) => each.stop(),
  );
  const defaults = cleanup.adopt(new DefaultClients(site.dns !== undefined), (each) => each.stop());
  const stop = new AbortController();
  const signal = AbortSignal.any([playing.signal, stop.signal]);
  const onFinding = ({ rule }: Finding) => rule === sought && stop.abort();
  if (history.namespace) await restrict(stageAt(place), history.namespace, cleanup);
  const isBackupVolumeShared = !history.backupsOnDisk && (await hasSharedClass(stageAt(place)));
  const surroundings = await createSurroundings(cluster, isBackupVolumeShared);
  const bucket = history.production && (await openBucket(cluster, surroundings, cleanup));
  const run = new Run(
    { cluster, application, defaults, surroundings, timeline, signal, onFinding },
    merged(
      bucket ? productionSpec(engine, bucket) : engine.spec,
      await placementFor(history, cluster),
      history.start,
    ),
  );
  cleanup.use(run.cleanup);
  cleanup.defer(async () => {
    await run.attempt(cluster.patch({ spec: { deletionProtection: null } }));
    for (const name of [cluster.name, copyName]) await run.attempt(cluster.remove(name));
    await run.attempt(
      place.kubectl.run('delete', 'namespace', cluster.teamNamespace, '--ignore-not-found', '--wait=false'),
    );
  });

  const outcome: Outcome = {
    findings: run.findings,
    steps: [],
    timeline: timeline.lines,
    rounds: run.rounds,
    applied: run.applied,
    plans: run.plans,
    incidents: run.incidents,
  };
  const end = (error?: unknown) => {
    if (error && !stop.signal.aborted) outcome.error = playing.signal.aborted ? 'interrupted' : error;
    stop.abort();
  };
  await Promise.all([
    observe(run, site.dns !== undefined).catch(end),
    perform(run, history, outcome.steps, playing).then(end, end),
  ]);
  application.stop();
  defaults.stop();
  await run.round.heal();
  save(
    'history.yaml',
    historyText({ ...history, steps: outcome.steps.length > 0 ? outcome.steps : history.steps }),
  );
  const logs = await searchForSecrets(run);
  if (run.findings.length > 0 || outcome.error || run.incidents.length > 0) {
    save('pods.log', logs);
    await run.command(`quorate events ${cluster.key} --export ${join(folder, 'recording.quorate')}`);
  }
  return outcome;
}
