import { controllerOf, type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { ObserveContext } from '../../reconciler/contract.ts';
import { answer } from '../facts/answer.ts';
import type { Facts } from '../facts/facts.ts';
import { ownInstallation } from '../facts/installation.ts';
import { roleServiceName } from '../names.ts';
import { madeForAnnotation } from '../objects/made-with.ts';
import type { Rules } from '../rules.ts';
import { adoptOf, consentFor, consentLabel } from '../spec/adoption.ts';
import type { SourceSpec } from '../spec/source.ts';
import { isReopening } from '../state/source.ts';
import { hasBootstrapped } from '../state/stored.ts';
import { type AdoptionFact, foreignServiceOf, isSeen, type Named, workloadOf } from './facts.ts';
import { wrongHost } from './host.ts';
import { inspect } from './inspect.ts';
import { missingRoutes } from './routes.ts';
import { clusterOf, sliceName } from './services.ts';
import { parseWorkload, workloadType } from './workloads.ts';

/** They end up in the status. */
const maxProblems = 10;

/** Reads the objects of `spec.source.adopt`. Other clusters cost no request. */
export async function observeAdoption(
  rules: Rules,
  { resource }: Pick<Facts, 'resource'>,
  context: ObserveContext,
): Promise<Pick<Facts, 'adoption'>> {
  const { key, kube, signal } = context;
  const notes = resource?.notes.state === 'recorded' ? resource.notes.notes : undefined;
  const stored = notes?.source;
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
  const spec = rules.resource.spec.safeParse(context.resource?.['spec']);
  const template = spec.success ? rules.template(spec.data) : undefined;
  const reading = { kube, namespace: key.namespace, signal };
  const [services, workloads] = [new Map<string, KubeObject>(), new Map<string, KubeObject>()];

  async function readService(name: string, fact: AdoptionFact): Promise<void> {
    const service = await getService(name);
    fact.services[name] = named(service, foreignServiceOf);
    if (service) services.set(name, service);
    const found = service && foreignServiceOf(service);
    if (found?.isHeadless === false) return;
    const isUsed = found !== undefined && clusterOf(found) === key.name;
    if (isUsed && isSeen(fact.services[name])) await readEndpoints(name, fact);
    const slice = await kube.get(resourceTypes.endpointSlice, key.namespace, sliceName(name), signal);
    if (!slice || controllerOf(slice)?.uid !== resource?.uid) return;
    const { uid = '', annotations } = slice.metadata;
    fact.slices[name] = { uid, madeFor: annotations?.[madeForAnnotation] ?? null, isUsed };
  }

  async function readEndpoints(name: string, fact: AdoptionFact): Promise<void> {
    const endpoints = await kube.get(resourceTypes.endpoints, key.namespace, name, signal);
    if (!endpoints) return;
    const labels = {
      'kubernetes.io/service-name': name,
      'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
    };
    const { items } = await kube.list(resourceTypes.endpointSlice, {
      namespace: key.namespace,
      labels,
      signal,
    });
    const subsets = (endpoints['subsets'] ?? []) as { addresses?: { ip: string; hostname?: string }[] }[];
    const addresses = subsets.flatMap((each) => each.addresses ?? []);
    fact.endpoints ??= {};
    fact.endpoints[name] = {
      uid: endpoints.metadata.uid ?? '',
      ownerUid: controllerOf(endpoints)?.uid ?? null,
      addresses: addresses.map(({ ip, hostname = '' }) => `${hostname}=${ip}`).sort(),
      hasPods: items.some((slice) => (slice['endpoints'] as unknown[] | null | undefined)?.length),
    };
  }

  async function readWorkload(reference: string, fact: AdoptionFact): Promise<void> {
    const workload = await kube.get(
      workloadType(reference),
      key.namespace,
      parseWorkload(reference).name,
      signal,
    );
    fact.workloads[reference] = named(workload, workloadOf);
    if (workload) workloads.set(reference, workload);
  }

  async function readPrimary(fact: AdoptionFact): Promise<void> {
    const [role] = template?.roles ?? [];
    const service = role === undefined ? undefined : await getService(roleServiceName(key.name, role));
    if (service && controllerOf(service)?.uid === resource?.uid)
      fact.primaryIp = (service['spec'] as { clusterIP?: string }).clusterIP ?? null;
  }

  const [source = ''] = adopt.workloads;
  const installation = ownInstallation();

  async function readHosts(fact: AdoptionFact): Promise<void> {
    const question = {
      reference: source,
      workload: workloads.get(source),
      clusterDomain: installation.clusterDomain,
    };
    fact.hosts = {};
    for (const host of new Set([asked?.host, stored?.spec.host]))
      if (host !== undefined) fact.hosts[host] = await wrongHost(reading, { ...question, host });
  }

  /** Not before the owners have consented. */
  const readSurroundings = async (fact: AdoptionFact): Promise<void> => {
    if (!template || ![...Object.values(fact.services), ...Object.values(fact.workloads)].every(isSeen))
      return;
    const member = template.ports.client;
    const { problems, otherPods, network } = await inspect(reading, {
      ...{ engine: rules.name, name: key.name, spec: context.resource?.['spec'], adopt },
      workloads: adopt.workloads.flatMap((each) =>
        [...workloads].filter(([reference]) => reference === each),
      ),
      services: adopt.services.flatMap((name) => services.get(name) ?? []),
      ports: { source: (asked ?? stored?.spec)?.port ?? member, member, companion: template.companion?.port },
      workerNamespace: installation.namespace,
      // A list of all namespaces must not prolong the pause.
      isLocal: stored?.adoption?.pausedMs !== undefined,
    });
    fact.problems = [...problems, ...missingRoutes(network).map(({ problem }) => problem)].slice(
      0,
      maxProblems,
    );
    fact.otherPods = otherPods;
  };

  const phase = stored?.phase ?? (hasBootstrapped(notes) ? 'Promoted' : 'Checking');
  const adoption = await answer(async () => {
    const fact: AdoptionFact = { services: {}, workloads: {}, slices: {}, primaryIp: null };
    await Promise.all([
      ...adopt.services.map((name) => readService(name, fact)),
      ...adopt.workloads.map((reference) => readWorkload(reference, fact)),
      readPrimary(fact),
    ]);
    await Promise.all([
      phase !== 'Promoted' && readHosts(fact),
      // No failure of these requests may keep the Services from being restored.
      ['Checking', 'Following', 'Draining'].includes(phase) && !isReopening(stored) && readSurroundings(fact),
    ]);
    return fact;
  });
  return { adoption };
}
