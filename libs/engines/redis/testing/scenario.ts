import type { z } from 'zod';
import { messageOf } from '../../../errors/catalogue.ts';
import { resourceTypeOf } from '../../../kube/definition.ts';
import { type KubeObject, labels, resourceTypes } from '../../../kube/object.ts';
import { type Process, simulatedNode } from '../../../members/simulator/node.ts';
import type { Engine, Plan, Step } from '../../../reconciler/contract.ts';
import { decide } from '../../../reconciler/decide.ts';
import type { Connect } from '../client/client.ts';
import { engine as redis } from '../index.ts';
import { groupSimulator } from '../primary/simulator.ts';
import { primaryRole } from '../primary/steps/plan.ts';
import { redisSpec } from '../resource.ts';
import { redisSimulator } from '../simulator/simulator.ts';

type Given = z.input<typeof redisSpec>;

/** Injected faults: a rejected step, a process that cannot start, or a server error. */
interface Faults {
  refuses?(step: Step): string | undefined;
  lastWords?(process: Process, pod: KubeObject | undefined): string | undefined;
  speaking?(connect: Connect): Connect;
}

const key = { engine: 'redis', namespace: 'default', name: 'example' };

/** A step-by-step scenario on a simulated cluster that starts healthy. */
export async function scenarioOf(
  given: Given,
  { refuses, lastWords, speaking = (connect) => connect }: Faults = {},
) {
  const isFound = ({ metadata }: KubeObject) => metadata.labels?.[labels.role] === primaryRole;
  const group = groupSimulator({
    disks: () => node.disks(),
    isOpen: () => true,
    found: () => node.kube.kept(resourceTypes.pod).find(isFound)?.metadata.name,
  });
  const simulator = given.shards === 1 ? group : redisSimulator();
  const { start } = simulator;
  simulator.start = (process) =>
    lastWords?.(
      process,
      node.kube.kept(resourceTypes.pod).find(({ metadata }) => metadata.name === process.name),
    ) ?? start(process);
  const node = simulatedNode('redis', simulator);
  const engine = redis.connectedTo(speaking(simulator.connect), node.nowMs) as Engine;
  const type = resourceTypeOf(engine.resource);
  const { signal } = new AbortController();
  const { namespace, name } = key;
  const metadata = { namespace, name, uid: 'uid-of-the-resource', annotations: {} };
  const resource = { apiVersion: `${type.group}/${type.version}`, kind: type.kind, metadata };
  node.kube.put(type, { ...resource, spec: redisSpec.parse({ version: '7.0.15', ...given }) });

  /** Runs one reconcile, and returns its plan and step errors. */
  async function pass(): Promise<{ plan: Plan; errors: string[] }> {
    const found = await node.kube.get(type, namespace, name);
    const facts = JSON.parse(
      JSON.stringify(await engine.observe({ key, kube: node.kube, resource: found, signal })),
    );
    const { plan } = decide(engine, { spec: found?.['spec'], deleting: false, facts, nowMs: node.nowMs() });
    const errors: string[] = [];
    for (const step of plan.steps) {
      try {
        const refusal = refuses?.(step);
        if (refusal !== undefined) throw new Error(refusal);
        const done = await engine.steps[step.step]?.(step.args, { key, kube: node.kube, signal });
        if (done?.outcome === 'moved') break;
      } catch (error) {
        errors.push(messageOf(error));
        if (!step.independent) break;
      }
    }
    return { plan, errors };
  }

  const scenario = {
    node,
    simulator,
    pass,
    /** Single-primary mode: the primary accepts writes and has this many connected replicas. */
    isWhole: group.isWhole,
    pods: () => node.kube.kept(resourceTypes.pod),
    facts: () =>
      Promise.all(node.running().map(({ ip }) => simulator.connect(ip, { timeoutMs: 0, signal }).look())),
    podNamed: (wanted: string) => scenario.pods().find((pod) => pod.metadata.name === wanted),
    /** Reconciles once per tick, and returns the last plan. */
    async live(moments: number): Promise<Plan> {
      let last = await pass();
      for (let count = 1; count < moments; count++) {
        node.tick();
        last = await pass();
      }
      return last.plan;
    },
    /** Reconciles until the cluster is healthy and no steps remain. */
    async settle(): Promise<void> {
      for (let count = 0; count < 300; count++) {
        const { reason, steps } = await scenario.live(2);
        if (reason === 'Healthy' && steps.length === 0) return;
      }
      const { reason, message } = await scenario.live(1);
      throw new Error(`the cluster did not become healthy: ${reason}: ${message}`);
    },
    async edit(change: Partial<Given>): Promise<void> {
      for (const each of node.kube.kept(type)) {
        each['spec'] = redisSpec.parse({ ...(each['spec'] as Given), ...change });
        await node.kube.patch(type, namespace, name, {});
      }
    },
  };
  await scenario.settle();
  return scenario;
}
