import { setImmediate } from 'node:timers/promises';
import { resourceTypeOf } from '../../kube/definition.ts';
import type { ReadableKube } from '../../kube/kube.ts';
import { mergePatch } from '../../kube/merge-patch.ts';
import { type KubeObject, refersTo } from '../../kube/object.ts';
import { restoreType } from '../../members/backup/restore-resource.ts';
import { readAs } from '../../members/state/annotation.ts';
import { stateAnnotation } from '../../members/state/stored.ts';
import { completed } from '../../reconciler/completion.ts';
import type { Engine, ObserveContext } from '../../reconciler/contract.ts';
import { decide } from '../../reconciler/decide.ts';
import { forecast } from '../../reconciler/forecast.ts';
import { observeForForecast } from '../../reconciler/observe-for-forecast.ts';
import { exceededLimit } from '../../reconciler/spec-limits.ts';
import { presetReasons } from '../preset/plan.ts';
import { clusterFact, editedTo, healthOf, isPinned, nameOf } from './clusters.ts';
import { asking, planner, type UpgradeFacts, upgradeState } from './plan.ts';
import { type UpgradeSpec, upgradeSpec, upgradesByLabel } from './resource.ts';

/** The clusters that an Upgrade in this namespace may upgrade, in order. Throws like `Kube.list`. */
export async function chosenClusters(
  database: Engine,
  { selector }: UpgradeSpec,
  { kube, namespace, signal }: { kube: ReadableKube; namespace: string; signal: AbortSignal },
): Promise<KubeObject[]> {
  const type = resourceTypeOf(database.resource);
  const [own, others] = await Promise.all([
    kube.list(type, { namespace, signal }),
    kube.list(type, { labels: { [upgradesByLabel]: namespace }, signal }),
  ]);
  const isChosen = ({ metadata: { labels, deletionTimestamp } }: KubeObject) =>
    !deletionTimestamp && Object.entries(selector).every(([label, value]) => labels?.[label] === value);
  return [...own.items, ...others.items.filter(({ metadata }) => metadata.namespace !== namespace)]
    .filter((cluster) => isChosen(cluster) && !isPinned(cluster) && !isOfDrill(cluster))
    .sort((a, b) => (nameOf(a) < nameOf(b) ? -1 : 1));
}

/** A drill's cluster lives for minutes, and must keep the backup's version. */
const isOfDrill = ({ metadata: { ownerReferences = [] } }: KubeObject): boolean =>
  ownerReferences.some((owner) => refersTo(owner, restoreType));

const askedAtOnce = 5;

/** Time budget for forecasts in one reconcile. A worker counts as stuck after ten minutes. */
const longestForeseeingMs = 5 * 60_000;

/** What to check with the new version in the spec: health, a blocked next step, or any blocked step. */
type Question = 'health' | 'next step' | 'all steps';

export async function observeUpgrade(
  databases: readonly Engine[],
  context: ObserveContext,
): Promise<UpgradeFacts> {
  const { key, resource } = context;
  if (!resource) return { resource: null, clusters: [] };
  const { uid = '', resourceVersion = '', annotations } = resource.metadata;
  const notes = readAs(upgradeState, annotations?.[stateAnnotation] ?? '');
  const own = { uid, resourceVersion, notes };
  const spec = upgradeSpec.safeParse(resource['spec']).data;
  const database = databases.find((each) => each.resource.kind === spec?.kind);
  if (!spec || !database) return { resource: own, clusters: null };

  const chosen = await chosenClusters(database, spec, { ...context, namespace: key.namespace });
  const facts = { resource: own, clusters: chosen.map((cluster) => clusterFact(cluster, spec.to, uid)) };
  const { reason, about = [] } = planner.plan(spec, facts, Date.now());
  if (reason !== asking) return facts;

  const waiting = chosen.filter((cluster) => about.includes(nameOf(cluster)));
  const answers: string[] = [];
  const beganMs = performance.now();
  while (waiting.length > 0) {
    // One blocked cluster already rejects the upgrade, and a forecast costs up to a second.
    const isWorthIt = answers.length === 0 && performance.now() - beganMs < longestForeseeingMs;
    const ahead = isWorthIt ? 'all steps' : 'next step';
    const some = waiting.splice(0, askedAtOnce).map(async (cluster) => {
      const problem = await ask(database, editedTo(cluster, spec.to), notes ? 'health' : ahead, context);
      return problem === undefined ? [] : [`${nameOf(cluster)}: ${problem}`];
    });
    answers.push(...(await Promise.all(some)).flat());
  }
  return { ...facts, answers };
}

/** The problems that reconciling this cluster would find. A current block is reported for every question. */
async function ask(
  database: Engine,
  stored: KubeObject,
  question: Question,
  context: ObserveContext,
): Promise<string | undefined> {
  const { kube, signal } = context;
  const { namespace = '', name, generation = 0 } = stored.metadata;
  const unfit = exceededLimit(stored['spec']);
  if (unfit !== undefined) return unfit;
  const key = { engine: database.name, namespace, name };
  const resource = await completed(database, { key, kube, resource: stored, signal });
  const { facts, objects } = await observeForForecast(database, { key, kube, resource, signal }, true);
  const nowMs = Date.now();
  const { spec, plan } = decide(database, { spec: resource['spec'], deleting: false, facts, nowMs });
  // The database's rules apply only after the Preset is applied.
  if (plan.reason === presetReasons.taking)
    return ask(database, mergePatch(resource, plan.steps[0]?.args) as KubeObject, question, context);
  if (plan.blocked) return plan.blocked.evidence;
  if (question === 'health')
    return healthOf(resource, { ...plan.status, observedGeneration: generation }).unwell;
  if (question === 'next step' || !database.simulate) return undefined;
  const giveWay = () => setImmediate(undefined, { signal });
  const editForecast = await forecast(database, { spec, resource, facts, objects, nowMs }, giveWay);
  if (!editForecast) return `the forecast failed: ${plan.message}`;
  if (editForecast.end === 'rests') return undefined;
  return (
    editForecast.blocked?.evidence ?? `the forecast does not reach a steady state: ${editForecast.message}`
  );
}
