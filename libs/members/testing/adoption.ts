import assert from 'node:assert/strict';
import { z } from 'zod';
import { resourceTypeOf } from '../../kube/definition.ts';
import { selects } from '../../kube/label-selector.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { mergePatch } from '../../kube/merge-patch.ts';
import { type KubeObject, type ResourceType, resourceTypes } from '../../kube/object.ts';
import type { ActContext, ObserveContext, Step, StepAction } from '../../reconciler/contract.ts';
import { foreignServiceOf, workloadOf } from '../adoption/facts.ts';
import { adoptionSteps } from '../adoption/objects.ts';
import { observeAdoption } from '../adoption/observe.ts';
import { clusterOf, isPaused } from '../adoption/services.ts';
import { adoptionCauses } from '../adoption/status.ts';
import { worldOf } from '../build-world.ts';
import type { Facts } from '../facts/facts.ts';
import { ownerReference } from '../objects/owned.ts';
import { resourceFact } from '../observe/objects.ts';
import type { Rules } from '../rules.ts';
import { cutoverDue } from '../source/adoption-pause.ts';
import { type Order, orderAnnotation, type SourceReport } from '../source/job.ts';
import { observeSourcePod } from '../source/observe.ts';
import { sourceCheck, sourceRequest } from '../source/plan.ts';
import { sourceSteps } from '../source/pod.ts';
import { consentLabel } from '../spec/adoption.ts';
import { followedSource } from '../spec/source.ts';
import { parseState, stateAnnotation } from '../state/stored.ts';
import { sharedSteps } from '../steps/actions/table.ts';
import type { Choice, World } from '../world.ts';
import { cluster, rules as plain } from './rules.ts';

/** An adoption in memory: the real observation, plan and steps, with a model of the source and of the pod that works on it. */

const spec = z.object({
  source: followedSource.optional(),
  companion: z.number().optional(),
  paused: z.boolean().default(false),
});

const rules: Rules = {
  ...plain,
  resource: { ...plain.resource, spec },
  source: { companion: ({ companion: port }) => port && { port, secret: 'of-companion' } },
  template: ({ paused, companion: port }) => ({
    ...plain.template({ version: '1', pod: {} }),
    paused,
    roles: ['primary'],
    companion: port && { name: 'companion', port },
  }),
};

const { namespace, name } = cluster;
const { service, statefulSet, pod, endpoints, endpointSlice, networkPolicy } = resourceTypes;
export const clusterType = resourceTypeOf(rules.resource);
export const oldSelector = { app: 'old' };
export const consent = { [consentLabel]: `db.${name}` };

const podNameLabel = 'statefulset.kubernetes.io/pod-name';

export class AdoptionScene {
  nowMs = 1_000_000;
  readonly kube = createMemoryKube({ now: () => this.nowMs });
  readonly source = { isFenced: false, writes: 0 };
  /** The source's writes that the cluster has, and whether it takes its own. */
  readonly copy = { writes: 0, isWritable: false };
  /** Why a pod of the source is no replica, by its name. */
  readonly ownData: Record<string, string> = {};
  /** Every host that a source pod has connected to. */
  readonly hosts = new Set<string>();
  /** Goes into the pod's reports. */
  findings: Partial<SourceReport> = {};
  #reported: { uid: string | undefined; report: SourceReport } | undefined;

  constructor(adopt: object = {}) {
    const put = (type: ResourceType, named: string, fields: object, metadata: object = { labels: consent }) =>
      this.kube.put(type, {
        apiVersion: '',
        kind: type.kind,
        metadata: { namespace, name: named, ...metadata },
        spec: fields,
      });
    const ports = [
      { name: 'db', port: 80, targetPort: 'db' },
      { name: 'metrics', port: 81, targetPort: 81 },
    ];
    const container = {
      ports: [{ name: 'db', containerPort: 1234 }],
      volumeMounts: [{ name: 'data', mountPath: '/data/' }],
    };
    put(service, 'old', { selector: oldSelector, ports });
    put(service, 'old-hl', { selector: oldSelector, clusterIP: 'None', ports: [{ port: 1234 }] });
    put(
      service,
      `${name}-primary`,
      { clusterIP: '192.0.2.1' },
      { ownerReferences: [ownerReference(rules, cluster)] },
    );
    put(statefulSet, 'old', {
      ...{ replicas: 2, serviceName: 'old-hl', volumeClaimTemplates: [{ metadata: { name: 'data' } }] },
      selector: { matchLabels: oldSelector },
      template: { metadata: { labels: oldSelector }, spec: { containers: [container] } },
    });
    for (const ordinal of [0, 1]) this.addPod(`old-${ordinal}`, oldSelector, `10.0.0.${ordinal + 1}`);
    put(service, 'stays', { selector: { ...oldSelector, [podNameLabel]: 'old-0' } }, {});
    const asked = { workloads: ['statefulset/old'], services: ['old', 'old-hl'], ...adopt };
    put(clusterType, name, { source: { host: 'stays', adopt: asked } }, { uid: cluster.uid });
  }

  add(type: ResourceType, named: string, fields: object, metadata: object = {}): void {
    this.kube.put(type, {
      apiVersion: '',
      kind: type.kind,
      metadata: { namespace, name: named, ...metadata },
      ...fields,
    });
  }

  addPod(named: string, labels: object, podIP: string): void {
    this.add(pod, named, { status: { podIP } }, { labels: { ...labels, [podNameLabel]: named } });
  }

  addPolicy = (named: string, spec: object, metadata?: object): void =>
    this.add(networkPolicy, named, { spec }, metadata);

  /** Kubernetes writes the Endpoints and a slice of a Service that has a selector. It leaves those of any other as they are. */
  #publish(named: string): void {
    const { selector } = foreignServiceOf(this.get(service, named) as KubeObject);
    if (Object.keys(selector).length === 0) return;
    const addresses = this.kube
      .kept(pod)
      .filter(({ metadata }) => selects({ matchLabels: selector }, metadata.labels))
      .map(({ metadata, status }) => ({ hostname: metadata.name, ip: Object(status).podIP }));
    const labels = {
      'kubernetes.io/service-name': named,
      'endpointslice.kubernetes.io/managed-by': 'endpointslice-controller.k8s.io',
    };
    this.add(endpoints, named, { subsets: [{ addresses }] }, { uid: `endpoints-${named}` });
    const listed = addresses.map(({ hostname, ip }) => ({ hostname, addresses: [ip] }));
    this.add(endpointSlice, `${named}-abcde`, { endpoints: listed }, { labels, uid: `slice-${named}` });
  }

  /** The records below a headless Service, as `HOSTNAME IP`: kube-dns reads its Endpoints, and CoreDNS its slices. */
  records(named: string): { kubeDns: string[]; coreDns: string[] } {
    const [{ addresses }] = (this.get(endpoints, named)?.['subsets'] ?? [{ addresses: [] }]) as [
      { addresses: { hostname: string; ip: string }[] },
    ];
    const listed = this.kube
      .kept(endpointSlice)
      .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === named)
      .flatMap((slice) => slice['endpoints'] as { hostname: string; addresses: string[] }[]);
    return {
      kubeDns: addresses.map(({ hostname, ip }) => `${hostname} ${ip}`),
      coreDns: listed.map((each) => `${each.hostname} ${each.addresses}`),
    };
  }

  get = (type: ResourceType, named: string): KubeObject | undefined =>
    this.kube.kept(type).find(({ metadata }) => metadata.name === named);

  /** As another client of the API. */
  edit(type: ResourceType, named: string, patch: object): void {
    const present = this.get(type, named);
    if (present) this.kube.put(type, mergePatch(present, patch) as KubeObject);
  }

  promote = (value: string | null): void =>
    this.edit(clusterType, name, { metadata: { annotations: { 'quorate.io/promote': value } } });

  get state() {
    const state = parseState(this.get(clusterType, name)?.metadata.annotations?.[stateAnnotation], 9);
    return state.state === 'recorded' ? state.notes.source : undefined;
  }

  get replicas(): number {
    return workloadOf(this.get(statefulSet, 'old') as KubeObject).replicas;
  }

  leadsTo(named: string): 'source' | 'cluster' | 'nowhere' {
    const found = foreignServiceOf(this.get(service, named) as KubeObject);
    const { selector } = found;
    if (selector['app']) return Object.keys(selector).length === 1 ? 'source' : 'nowhere';
    return clusterOf(found) === name && !isPaused(found) ? 'cluster' : 'nowhere';
  }

  /** One turn of Kubernetes' controllers and of the source pod. */
  work(): void {
    this.#publish('old-hl');
    const running = this.get(pod, `${name}-source`);
    const { uid, annotations } = running?.metadata ?? {};
    if (!annotations) return;
    this.hosts.add(JSON.parse(Object(running?.['spec']).containers[0].env[0].value).source.host);
    const { phase, sinceMs, pausedMs, reopens, otherPods } = JSON.parse(
      annotations[orderAnnotation] ?? '',
    ) as Order;
    if (pausedMs !== undefined || reopens) this.source.isFenced = !reopens;
    if (['Following', 'Draining'].includes(phase)) this.copy.writes = this.source.writes;
    if (phase === 'Detaching') this.copy.isWritable = true;
    const isDone = phase === 'Draining' ? pausedMs !== undefined : phase !== 'Following';
    const report: SourceReport = {
      ...{ phase, sinceMs, ...(isDone && { isDone }), ...(reopens && { isReopened: true }) },
      ...(phase === 'Draining' && !isDone && { isPausable: true }),
      otherPods: otherPods?.map((each) => ({ ...each, why: this.ownData[each.name] })),
      ...this.findings,
    };
    this.#reported = { uid, report };
  }

  async observe(): Promise<{ world: World; context: ActContext }> {
    const { kube, nowMs } = this;
    const resource = (await kube.get(clusterType, namespace, name)) as KubeObject;
    const context = {
      kube,
      resource,
      key: { engine: 'db', namespace, name },
      signal: new AbortController().signal,
    } as unknown as ActContext & ObserveContext;
    const fact = resourceFact(rules, resource);
    const isReporting = this.#reported?.uid === this.get(pod, `${name}-source`)?.metadata.uid;
    const none = { ok: true, value: [] };
    const facts = {
      ...{
        namespace,
        name,
        resource: fact,
        members: {},
        nodes: {},
        pods: none,
        claims: none,
        services: none,
        budgets: none,
      },
      ...(await observeSourcePod(context, () => (isReporting && this.#reported?.report) || null)),
      ...(await observeAdoption(rules, { resource: fact }, context)),
    } as unknown as Facts;
    return { world: worldOf(rules, spec.parse(resource['spec']), facts, fact, nowMs), context };
  }

  /** Returns the rest of a reconcile, which may come late, or end after so many steps. */
  async plan(): Promise<{ choice: Choice; steps: Step[]; act(most?: number): Promise<void> }> {
    const { world, context } = await this.observe();
    const { notes } = world;
    const found: Choice = notes?.formed
      ? ['Healthy', { message: '', class: 'idle' }]
      : ['NotBegun', { message: '', bootstraps: true }];
    const choice = sourceRequest(world) ?? sourceCheck(world, found) ?? cutoverDue(world, found) ?? found;
    // The engine's bootstrap.
    if (notes && !notes.formed)
      this.edit(clusterType, name, {
        metadata: { annotations: { [stateAnnotation]: JSON.stringify({ ...notes, formed: true }) } },
      });
    const steps = [...adoptionSteps(world), ...sourceSteps(world), ...(choice[1].steps ?? [])];
    const actions = sharedSteps(rules) as Record<string, StepAction>;
    const act = async (most = Infinity): Promise<void> => {
      for (const { step, args } of steps.slice(0, most))
        if ((await (actions[step] ?? assert.fail(step))(args, context)).outcome === 'moved') return;
    };
    return { choice, steps, act };
  }

  /** Until `isThere`, or until nothing is left to do. */
  async settle(isThere: () => unknown = () => false): Promise<this> {
    for (let turn = 0; turn < 30 && !isThere(); turn++, this.nowMs += 100) {
      this.work();
      await (await this.plan()).act();
    }
    return this;
  }

  async degraded(): Promise<string> {
    return adoptionCauses((await this.observe()).world)
      .map(({ object, problem, action }) => `${object}: ${problem}: ${action}`)
      .join('\n');
  }
}
