import { setTimeout as sleep } from 'node:timers/promises';
import { describeError, isError, QuorateError } from '../../../libs/errors/catalogue.ts';
import { viewCluster } from '../../../libs/inspect/fleet/cluster.ts';
import { endingOf, whenLasting } from '../../../libs/inspect/fleet/ending.ts';
import type { EditForecast } from '../../../libs/inspect/forecast/forecast.ts';
import { forecastLines } from '../../../libs/inspect/forecast/text.ts';
import { paintFor } from '../../../libs/inspect/text/paint.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { formatKey } from '../../../libs/kube/key.ts';
import { mergePatch, patchBetween } from '../../../libs/kube/merge-patch.ts';
import type { KubeObject } from '../../../libs/kube/object.ts';
import { existing, listMembers, type NamedCluster } from '../remote/cluster.ts';
import { assertQuorateRuns } from '../remote/connect.ts';
import { planEdit } from '../remote/forecast.ts';
import { confirm } from '../show/confirm.ts';
import { logTo } from '../show/log.ts';
import { showProgress } from '../show/progress.ts';
import { openScreen, type Screen } from '../show/screen.ts';
import type { Cluster, Edit, Operation } from './operations.ts';

/** What all daily commands do: forecast the edit, ask, write it, and follow it to its end. */

export interface RunOptions {
  dryRun?: true;
  yes?: true;
  wait: boolean;
}

export const exitCodes = { done: 0, failed: 1, blocked: 3 };

/** Returns the exit code. */
export async function runOperation(
  target: NamedCluster,
  operation: Operation,
  options: RunOptions,
): Promise<number> {
  const { key } = target;
  const screen = openScreen(process.stdout);
  const before = await read(target);
  if (options.wait && !options.dryRun) assertQuorateRuns();
  const shown = await forecastOf(target, before.resource, operation.edit(before, Date.now())).catch(
    (error: unknown) => {
      // A laptop may be allowed to edit the resource, and be unable to reach its members.
      if (options.dryRun || !(isError(error, 'PLAN_UNFORESEEN') || isError(error, 'KUBE_FORBIDDEN')))
        throw error;
      screen.line(`No forecast: ${error.message}`);
    },
  );
  if (shown) for (const line of [...forecastLines(shown, paintFor(process.stdout)), '']) screen.line(line);
  const futile =
    shown && !operation.ignoresBlocked && (operation.whyFutile?.(shown.forecast) ?? whyNeverEnds(shown));
  if (futile) throw new QuorateError('COMMAND_REFUSED', `nothing was changed: ${futile}`);
  if (options.dryRun) return exitCodes.done;
  if (
    !options.yes &&
    !(await confirm(`${operation.verb} ${formatKey(key)}?`, process.stdin, process.stderr))
  ) {
    screen.line('Nothing was changed.');
    return exitCodes.failed;
  }
  return applyOperation({ ...target, resource: before.resource }, operation, options.wait, screen);
}

/** Writes the edit, and follows it if `waits`. Returns the exit code. */
export async function applyOperation(
  target: NamedCluster,
  operation: Operation,
  waits: boolean,
  screen: Screen,
): Promise<number> {
  const { kube, engine, key } = target;
  if (waits) assertQuorateRuns();
  const since = new Date();
  const { spec, annotations } = operation.edit(await read(target), since.getTime());
  const patch = { metadata: { uid: existing(target).metadata.uid, annotations }, spec };
  await kube.patch(resourceTypeOf(engine.resource), key.namespace, key.name, patch);
  if (waits) return follow(target, operation, since, screen);
  screen.line(`Requested. To follow it: quorate status ${formatKey(key)} --watch`);
  return exitCodes.done;
}

/** A cluster that is blocked for another reason may still do what it is told. */
const whyNeverEnds = ({ forecast, blocked }: EditForecast): string | undefined =>
  forecast.steps.length === 0 && blocked ? blocked.evidence : undefined;

async function read(target: NamedCluster): Promise<Cluster> {
  const { kube, engine, key } = target;
  // The pods first: a status that is older than they are could report an operation as finished.
  const pods = await listMembers(target);
  const resource = await kube.get(resourceTypeOf(engine.resource), key.namespace, key.name);
  return { resource: existing({ ...target, resource }), pods };
}

async function forecastOf(
  target: NamedCluster,
  resource: KubeObject,
  { spec, annotations }: Edit,
): Promise<EditForecast> {
  const { kube, kubeconfigPath, engine, key } = target;
  const edited = mergePatch(resource, { metadata: { annotations: annotations ?? {} } }) as KubeObject;
  // A manifest removes a field that it lacks only if the last applied one had it, so it needs the `null`.
  const given = Object(resource['spec']);
  const object = {
    ...edited,
    spec: mergePatch(given, patchBetween(given, Object(mergePatch(given, spec ?? {}))), true),
  };
  const dryKube = connectKube({ id: kube.id, kubeconfigPath, dryRun: true });
  try {
    const { signal } = new AbortController();
    return await planEdit({ kube, dryKube, now: Date.now, signal }, { engine, key, object });
  } finally {
    await dryKube.close();
  }
}

async function follow(
  target: NamedCluster,
  operation: Operation,
  since: Date,
  screen: Screen,
): Promise<number> {
  const { kube, natsUrl, engine, key } = target;
  const stop = new AbortController();
  const say = (line: string): void => screen.line(line);
  const { ended } = showProgress({
    ...{ kube, natsUrl, since, screen, say, log: logTo(say), signal: stop.signal },
    engines: [engine],
    only: [formatKey(key)],
    paint: paintFor(process.stdout),
  });
  async function untilEnded(): Promise<[number, string]> {
    const lasting = whenLasting();
    for (; ; await sleep(500, undefined, { signal: stop.signal })) {
      const cluster = await read(target).catch((error: unknown) => {
        if (!describeError(error).retryable) throw error;
      });
      if (!cluster) continue;
      const result = operation.result(cluster, Date.now());
      if (result) return [result.isDone ? exitCodes.done : exitCodes.failed, result.message];
      const view = viewCluster(engine.name, cluster.resource, cluster.pods);
      const ending = lasting(endingOf(view), performance.now());
      if (ending?.kind === 'blocked') return [exitCodes.blocked, ending.message];
      // Another user may pause the cluster meanwhile.
      if (ending && view.phase === 'Paused' && !view.isOutdated) return [exitCodes.blocked, ending.message];
    }
  }
  try {
    const [[code, message]] = await Promise.all([untilEnded().finally(() => stop.abort()), ended]);
    screen.region([]);
    say(message);
    return code;
  } finally {
    stop.abort();
  }
}
