import { resourceTypes } from '../../../kube/object.ts';
import { simulatedNode } from '../../../members/simulator/node.ts';
import type { Engine, Observed } from '../../../reconciler/contract.ts';
import type { EtcdFacts } from '../facts.ts';
import { engine as etcd } from '../index.ts';
import { type EtcdSpec, etcdResource, etcdResourceType, etcdSpec } from '../resource.ts';
import { etcdSimulator } from '../simulator/simulator.ts';

const key = { engine: 'etcd', namespace: 'default', name: 'example' };
const { signal } = new AbortController();

/** A simulated cluster, by default of three members, after this many reconciles. */
export async function clusterOf(asked: object = {}, passes = 40) {
  const simulator = etcdSimulator();
  const node = simulatedNode('etcd', simulator);
  const { kube } = node;
  const engine: Engine<EtcdSpec, EtcdFacts> = etcd.connectedTo(simulator.connect);
  const { group, version, kind } = etcdResource;
  kube.put(etcdResourceType, {
    apiVersion: `${group}/${version}`,
    kind,
    metadata: { namespace: key.namespace, name: key.name, uid: 'uid' },
    spec: { size: 3, version: '3.4.23', ...asked },
  });
  const observe = async (): Promise<Observed<EtcdSpec, EtcdFacts>> => {
    const resource = await kube.get(etcdResourceType, key.namespace, key.name);
    const facts = await engine.observe({ key, kube, resource, signal });
    const spec = resource && etcdSpec.parse(resource['spec']);
    const objects = [...engine.owned, resourceTypes.secret].flatMap((type) =>
      structuredClone(kube.kept(type)),
    );
    return { spec, resource, facts, objects, nowMs: node.nowMs() };
  };
  for (let count = 0; count < passes; count++) {
    const { spec, facts, nowMs } = await observe();
    for (const { step, args } of engine.plan(spec, facts, nowMs).steps)
      await engine.steps[step]?.(args, { key, kube, signal });
    node.tick();
  }
  return { key, node, simulator, engine, observe };
}
