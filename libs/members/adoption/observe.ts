import { controllerOf, type KubeObject, labels, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { answer } from '../facts/answer.ts';
import type { Facts } from '../facts/facts.ts';
import { roleServiceName } from '../names.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import type { Rules } from '../rules.ts';
import type { SourceSpec } from '../source/spec.ts';
import { type AdoptionFact, foreignServiceOf, type Named, workloadOf } from './facts.ts';
import { sliceName } from './services.ts';
import { adoptOf, consentFor, consentLabel } from './spec.ts';
import { parseWorkload, workloadType } from './workloads.ts';

/** Reads the objects of `spec.source.adopt`. Other clusters cost no request. */
export async function observeAdoption(
  rules: Rules,
  { resource }: Pick<Facts, 'resource'>,
  context: ObserveContext,
): Promise<Pick<Facts, 'adoption'>> {
  const { key, kube, signal } = context;
  const { source: stored } = (resource?.notes.state === 'recorded' && resource.notes.notes) || {};
  const { source: asked } = (context.resource?.['spec'] ?? {}) as { source?: SourceSpec };
  const adopt = rules.source && adoptOf(asked, stored);
  if (!adopt) return {};
  const named = <Fact>(object: KubeObject | undefined, factOf: (each: KubeObject) => Fact): Named<Fact> => {
    if (!object) return 'missing';
    return object.metadata.labels?.[consentLabel] === consentFor(rules.name, key.name)
      ? factOf(object)
      : 'unlabelled';
  };
  const getService = (name: string) => kube.get(resourceTypes.service, key.namespace, name, signal);

  async function readService(name: string, fact: AdoptionFact): Promise<void> {
    const service = await getService(name);
    fact.services[name] = named(service, foreignServiceOf);
    const { isHeadless = true, selector = {} } = service ? foreignServiceOf(service) : {};
    const slice =
      isHeadless && (await kube.get(resourceTypes.endpointSlice, key.namespace, sliceName(name), signal));
    if (!slice || controllerOf(slice)?.uid !== resource?.uid) return;
    const { uid = '', annotations } = slice.metadata;
    const isUsed = selector[labels.cluster] === key.name;
    fact.slices[name] = { uid, madeFor: annotations?.[madeForAnnotation] ?? null, isUsed };
  }

  async function readWorkload(reference: string, fact: AdoptionFact): Promise<void> {
    const workload = await kube.get(
      workloadType(reference),
      key.namespace,
      parseWorkload(reference).name,
      signal,
    );
    fact.workloads[reference] = named(workload, workloadOf);
  }

  async function readPrimary(fact: AdoptionFact): Promise<void> {
    const spec = rules.resource.spec.safeParse(context.resource?.['spec']);
    const [role] = (spec.success && rules.template(spec.data).roles) || [];
    const service = role === undefined ? undefined : await getService(roleServiceName(key.name, role));
    if (service && controllerOf(service)?.uid === resource?.uid)
      fact.primaryIp = (service['spec'] as { clusterIP?: string }).clusterIP ?? null;
  }

  const adoption = await answer(async () => {
    const fact: AdoptionFact = { services: {}, workloads: {}, slices: {}, primaryIp: null };
    await Promise.all([
      ...adopt.services.map((name) => readService(name, fact)),
      ...adopt.workloads.map((reference) => readWorkload(reference, fact)),
      readPrimary(fact),
    ]);
    return fact;
  });
  return { adoption };
}
