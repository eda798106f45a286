import type { z } from 'zod';
import { resourceTypeOf } from '../../../kube/definition.ts';
import { type KubeObject, labels, resourceTypes } from '../../../kube/object.ts';
import { simulatedNode } from '../../../members/simulator/node.ts';
import type { Engine, Plan } from '../../../reconciler/contract.ts';
import { decide } from '../../../reconciler/decide.ts';
import type { PostgresFacts } from '../facts.ts';
import { engine as postgres } from '../index.ts';
import { postgresSpec } from '../resource.ts';
import { roles } from '../rules.ts';
import { postgresSimulator } from '../simulator/simulator.ts';

const key = { engine: 'postgres', namespace: 'default', name: 'example' };

/** A simulated cluster, driven one reconcile at a time. It starts in the situation `begin`. */
export async function scenarioOf(
  given: z.input<typeof postgresSpec>,
  { secrets = [], begin = 'Healthy' }: { secrets?: KubeObject[]; begin?: string } = {},
) {
  const pods = () => node.kube.kept(resourceTypes.pod);
  const simulator = postgresSimulator({
    disks: () => node.disks(),
    isOpen: () => true,
    podOf: (wanted) => pods().find(({ metadata }) => metadata.name === wanted),
    found: () =>
      pods().find(({ metadata }) => metadata.labels?.[labels.role] === roles.primary)?.metadata.name,
  });
  const node = simulatedNode('postgres', simulator);
  for (const secret of secrets) node.kube.put(resourceTypes.secret, secret);
  const engine = postgres.connectedTo(simulator.connect) as Engine;
  const type = resourceTypeOf(engine.resource);
  const { namespace, name } = key;
  node.kube.put(type, {
    apiVersion: `${type.group}/${type.version}`,
    kind: type.kind,
    spec: postgresSpec.parse(given),
    metadata: { namespace, name, uid: 'uid-of-the-resource', annotations: {} },
  });
  const { signal } = new AbortController();

  async function observe(): Promise<PostgresFacts> {
    const resource = await node.kube.get(type, namespace, name);
    return JSON.parse(JSON.stringify(await engine.observe({ key, kube: node.kube, resource, signal })));
  }

  /** With `maxSteps`, the worker dies after that many. */
  async function pass(maxSteps?: number): Promise<Plan> {
    const resource = await node.kube.get(type, namespace, name);
    const facts = await observe();
    const { plan } = decide(engine, {
      spec: resource?.['spec'],
      deleting: false,
      facts,
      nowMs: node.nowMs(),
    });
    for (const { step, args } of plan.steps.slice(0, maxSteps)) {
      const done = await engine.steps[step]?.(args, { key, kube: node.kube, signal });
      if (done?.outcome === 'moved') break;
    }
    return plan;
  }

  function edit(spec: z.input<typeof postgresSpec>, annotations: Record<string, string> = {}): void {
    const resource = node.kube.kept(type).find(({ metadata }) => metadata.name === name);
    if (!resource) throw new Error('the resource is gone');
    const { metadata } = resource;
    node.kube.put(type, {
      ...resource,
      spec: postgresSpec.parse(spec),
      metadata: { ...metadata, annotations: { ...metadata.annotations, ...annotations } },
    });
  }

  /** Reconciles until the plan has this reason and no steps. */
  async function untilHealthy(wanted = 'Healthy'): Promise<void> {
    for (let count = 0; ; count++) {
      node.tick();
      const { reason, message, steps } = await pass();
      if (reason === wanted && steps.length === 0) return;
      if (count === 400) throw new Error(`the cluster did not become ${wanted}: ${reason}: ${message}`);
    }
  }

  await untilHealthy(begin);
  return { node, simulator, pods, observe, pass, edit, untilHealthy };
}
