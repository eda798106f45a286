import type { Engine, ObserveContext } from '../../engine/contract.ts';
import { decide } from '../../engine/decide.ts';
import { whyUnfit } from '../../engine/fit.ts';
import { resourceTypeOf } from '../../kube/definition.ts';
import type { ReadableKube } from '../../kube/kube.ts';
import { mergePatch } from '../../kube/merge-patch.ts';
import { apiVersionOf, type KubeObject } from '../../kube/object.ts';
import { readAs } from '../backup/notes.ts';
import { notesAnnotation } from '../notes.ts';
import { presetReasons } from '../preset/plan.ts';
import { restoreType } from '../restore/resource.ts';
import { clusterFact, editedTo, healthOf, isPinned, nameOf } from './clusters.ts';
import { asking, planner, type UpgradeFacts, upgradeNotes } from './plan.ts';
import { type UpgradeSpec, upgradeSpec, upgradesByLabel } from './resource.ts';

/** The clusters that an Upgrade of this namespace may take, in the order in which it does. Throws as `Kube.list` does. */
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

/** Such a cluster is there for minutes, to try a backup with the version that made it. */
const isOfDrill = ({ metadata: { ownerReferences = [] } }: KubeObject): boolean =>
  ownerReferences.some(
    ({ apiVersion, kind }) => apiVersion === apiVersionOf(restoreType) && kind === restoreType.kind,
  );

/** So many clusters are asked at a time. */
const askedAtOnce = 5;

export async function observeUpgrade(
  databases: readonly Engine[],
  context: ObserveContext,
): Promise<UpgradeFacts> {
  const { key, resource } = context;
  if (!resource) return { resource: null, clusters: [] };
  const { uid = '', resourceVersion = '', annotations } = resource.metadata;
  const notes = readAs(upgradeNotes, annotations?.[notesAnnotation] ?? '');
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
  while (waiting.length > 0) {
    const some = waiting.splice(0, askedAtOnce).map(async (cluster) => {
      const problem = await ask(database, editedTo(cluster, spec.to), notes !== null, context);
      return problem === undefined ? [] : [`${nameOf(cluster)}: ${problem}`];
    });
    answers.push(...(await Promise.all(some)).flat());
  }
  return { ...facts, answers };
}

/** What a pass of this cluster would find wrong at present: what blocks it, and on demand whatever else is not well. */
async function ask(
  database: Engine,
  resource: KubeObject,
  mustBeWell: boolean,
  context: ObserveContext,
): Promise<string | undefined> {
  const { kube, signal } = context;
  const { namespace = '', name, generation = 0 } = resource.metadata;
  const unfit = whyUnfit(resource['spec']);
  if (unfit !== undefined) return unfit;
  const facts = await database.observe({
    key: { engine: database.name, namespace, name },
    kube,
    resource,
    signal,
  });
  const { plan } = decide(database, { spec: resource['spec'], deleting: false, facts, nowMs: Date.now() });
  // The rules of the database speak only once the preset is taken.
  if (plan.reason === presetReasons.taking)
    return ask(database, mergePatch(resource, plan.steps[0]?.args) as KubeObject, mustBeWell, context);
  if (plan.blocked) return plan.blocked.evidence;
  return mustBeWell
    ? healthOf(resource, { ...plan.status, observedGeneration: generation }).unwell
    : undefined;
}
