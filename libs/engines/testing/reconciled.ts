import assert from 'node:assert/strict';
import { resourceTypeOf } from '../../kube/definition.ts';
import { labels, resourceTypes } from '../../kube/object.ts';
import { withDiskReadings } from '../../members/testing/disk-faults.ts';
import { flawsIn } from '../../members/testing/flaws.ts';
import { addNodes } from '../../members/testing/node-loss.ts';
import { pacer } from '../../members/testing/pace.ts';
import type { Decision } from '../../reconciler/decision.ts';
import { nextStatus, type WrittenStatus } from '../../reconciler/next-status.ts';
import { reconcileOnce, type Simulated, simulated } from './simulated.ts';

/** A new simulated cluster on four nodes. It gets a worker's whole reconciles, and the status that an observer would write. */
export function applied(name: Simulated, spec: object = {}) {
  const { engine, node, pods, secret, simulator } = simulated(name, spec);
  const { kube } = node;
  addNodes(node, true);
  node.disturbances.flawOf = flawsIn(node);
  const key = { engine: engine.name, namespace: 'default', name: 'example' };
  const patch = (change: object) =>
    kube.patch(resourceTypeOf(engine.resource), key.namespace, key.name, change);
  const cluster = {
    ...{ engine, node, key, pods, secret, simulator },
    status: {} as WrittenStatus,
    decisions: [] as Decision[],
    resource: () => kube.kept(resourceTypeOf(engine.resource))[0] ?? assert.fail(),
    /** With a merge patch. */
    edit: (change: object) => patch({ spec: change }),
    annotate: (annotation: string, value: string | undefined) =>
      patch({ metadata: { annotations: { [`quorate.io/${annotation}`]: value } } }),
    annotation: (annotation: string): string | undefined =>
      cluster.resource().metadata.annotations?.[`quorate.io/${annotation}`],
    uids: () => pods().map(({ metadata }) => metadata.uid),
    primary: () => pods().find(({ metadata }) => metadata.labels?.[labels.role] === 'primary')?.metadata.name,
    /** The names of the pods whose spec has this text. */
    having: (text: string) =>
      pods()
        .filter((pod) => JSON.stringify(pod['spec']).includes(text))
        .map(({ metadata }) => metadata.name),
    /** As in "False PodsOlder". */
    condition(type: string): string {
      const found = cluster.status.conditions?.find((each) => each.type === type);
      return `${found?.status} ${found?.reason}`;
    },
    /** Kills and deletes these pods, or all. */
    async lose(...lost: (string | undefined)[]): Promise<void> {
      for (const { metadata } of pods().filter(
        (pod) => lost.length === 0 || lost.includes(pod.metadata.name),
      )) {
        node.kill(metadata.name);
        await kube.delete(resourceTypes.pod, key.namespace, metadata.name, { uid: metadata.uid ?? '' });
      }
    },
    async pass(): Promise<Decision> {
      const decision = await reconcileOnce(withDiskReadings(engine, node), node);
      cluster.status =
        nextStatus(cluster.status, [decision], new Date(node.nowMs()).toISOString()) ?? cluster.status;
      cluster.decisions.push(decision);
      return decision;
    },
    async until(isSo: (decision: Decision) => unknown): Promise<Decision> {
      const pace = pacer(node);
      for (let count = 0; ; count++) {
        const decision = await cluster.pass();
        if (isSo(decision)) return decision;
        assert.ok(
          count < 400,
          `${isSo} never holds; ${decision.plan?.reason}: ${decision.error?.message ?? decision.plan?.message}`,
        );
        if (decision.plan) pace(decision.plan);
      }
    },
    /** Until it has this reason, and nothing to do. */
    rest: (reason = 'Healthy'): Promise<Decision> =>
      cluster.until(({ plan, steps }) => plan?.reason === reason && steps.length === 0),
  };
  return cluster;
}

/** The same, once it is healthy. */
export async function reconciled(name: Simulated, spec: object = {}) {
  const cluster = applied(name, spec);
  await cluster.rest();
  return cluster;
}
