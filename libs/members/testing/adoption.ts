import assert from 'node:assert/strict';
import { z } from 'zod';
import { resourceTypeOf } from '../../kube/definition.ts';
import { createMemoryKube } from '../../kube/memory-kube.ts';
import { mergePatch } from '../../kube/merge-patch.ts';
import { type KubeObject, type ResourceType, resourceTypes } from '../../kube/object.ts';
import type { ActContext, ObserveContext, Step, StepAction } from '../../reconciler/contract.ts';
import { foreignServiceOf, workloadOf } from '../adoption/facts.ts';
import { adoptionSteps } from '../adoption/objects.ts';
import { observeAdoption } from '../adoption/observe.ts';
import { cutoverDue } from '../adoption/pause.ts';
import { consentLabel } from '../adoption/spec.ts';
import { adoptionCauses } from '../adoption/status.ts';
import type { Facts } from '../facts/facts.ts';
import { resourceFact } from '../facts/objects.ts';
import { ownerReference } from '../objects/owned.ts';
import type { Rules } from '../rules.ts';
import { type Order, orderAnnotation, type SourceReport } from '../source/job.ts';
import { observeSourcePod } from '../source/observe.ts';
import { sourceCheck, sourceRequest } from '../source/plan.ts';
import { sourceSteps } from '../source/pod.ts';
import { followedSource } from '../source/spec.ts';
import { parseState, stateAnnotation } from '../state.ts';
import { sharedSteps } from '../steps/table.ts';
import { type Choice, type World, worldOf } from '../world.ts';
import { cluster, rules as plain } from './rules.ts';

/** An adoption in memory: the real observation, plan and steps, with a model of the source and of the pod that works on it. */

const spec = z.object({ source: followedSource.optional(), paused: z.boolean().default(false) });

const rules: Rules = {
  ...plain,
  resource: { ...plain.resource, spec },
  source: {},
  template: ({ paused }) => ({ ...plain.template({ version: '1', pod: {} }), paused, roles: ['primary'] }),
};

const { namespace, name } = cluster;
const { service, statefulSet, pod } = resourceTypes;
export const clusterType = resourceTypeOf(rules.resource);
export const oldSelector = { app: 'old' };
export const consent = { [consentLabel]: `db.${name}` };

export class AdoptionScene {
  nowMs = 1_000_000;
  readonly kube = createMemoryKube({ now: () => this.nowMs });
  readonly source = { isFenced: false, writes: 0 };
  /** The source's writes that the cluster has, and whether it takes its own. */
  readonly copy = { writes: 0, isWritable: false };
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
      template: { spec: { containers: [container] } },
    });
    const asked = { workloads: ['statefulset/old'], services: ['old', 'old-hl'], ...adopt };
    put(clusterType, name, { source: { host: 'stays', adopt: asked } }, { uid: cluster.uid });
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
    const { selector } = foreignServiceOf(this.get(service, named) as KubeObject);
    if (selector['app']) return Object.keys(selector).length === 1 ? 'source' : 'nowhere';
    return selector['quorate.io/role'] || selector['quorate.io/adoption'] === 'moved' ? 'cluster' : 'nowhere';
  }

  /** One turn of the source pod. */
  work(): void {
    const { uid, annotations } = this.get(pod, `${name}-source`)?.metadata ?? {};
    if (!annotations) return;
    const { phase, sinceMs, pausedMs, reopens } = JSON.parse(annotations[orderAnnotation] ?? '') as Order;
    if (pausedMs !== undefined || reopens) this.source.isFenced = !reopens;
    if (['Following', 'Draining'].includes(phase)) this.copy.writes = this.source.writes;
    if (phase === 'Detaching') this.copy.isWritable = true;
    const isDone = phase === 'Draining' ? pausedMs !== undefined : phase !== 'Following';
    const report: SourceReport = {
      ...{ phase, sinceMs, ...(isDone && { isDone }), ...(reopens && { isReopened: true }) },
      ...(phase === 'Draining' && !isDone && { isPausable: true }),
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
