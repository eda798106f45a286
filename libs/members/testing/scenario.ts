import assert from 'node:assert/strict';
import { resourceTypeOf } from '../../kube/definition.ts';
import { type KubeObject, resourceTypes } from '../../kube/object.ts';
import type { Engine, Plan } from '../../reconciler/contract.ts';
import { decide } from '../../reconciler/decide.ts';
import type { SimulatedNode } from '../simulator/node.ts';
import { type MemberTls, parseMemberTls, tlsAnnotation } from '../state/tls.ts';
import { collectGarbage } from './faults.ts';
import { pacer } from './pace.ts';

const [namespace, name] = ['default', 'example'];

/** A simulated cluster that a test drives one reconcile at a time. */
export function scenarioWith(engine: Engine, node: SimulatedNode, spec: object) {
  const { kube } = node;
  const { signal } = new AbortController();
  const key = { engine: engine.name, namespace, name };
  const type = resourceTypeOf(engine.resource);
  const apply = (uid: string, its: unknown) =>
    kube.put(type, {
      apiVersion: `${type.group}/${type.version}`,
      kind: type.kind,
      spec: its,
      metadata: { namespace, name, uid, annotations: {} },
    });
  apply('uid-of-the-resource', spec);
  let skippedMs = 0;

  const scenario = {
    engine,
    node,
    pods: () => kube.kept(resourceTypes.pod),
    /** How each member speaks TLS, by what its pod says. */
    tls: (): (MemberTls | undefined)[] =>
      scenario.pods().map(({ metadata }) => parseMemberTls(metadata.annotations?.[tlsAnnotation])),
    secret: (wanted: string): KubeObject | undefined =>
      kube.kept(resourceTypes.secret).find(({ metadata }) => metadata.name === wanted),
    nowMs: () => node.nowMs() + skippedMs,
    /** So much later, and nothing has happened meanwhile. */
    skip(ms: number): void {
      skippedMs += ms;
    },
    edit(change: object): void {
      for (const resource of kube.kept(type)) Object.assign(resource['spec'] as object, change);
    },
    /** Deletes the resource, and returns it when its pods are gone. */
    async delete(): Promise<KubeObject> {
      const [resource] = kube.kept(type);
      assert.ok(resource);
      kube.remove(type, resource);
      collectGarbage(kube, resource);
      await scenario.until('its pods are gone', () => scenario.pods().length === 0);
      return resource;
    },
    /** Deletes the resource, and applies it again when its pods are gone. */
    async undo(): Promise<void> {
      const resource = await scenario.delete();
      apply(`${resource.metadata.uid}-again`, resource['spec']);
    },
    async pass(): Promise<Plan> {
      node.tick();
      const resource = await kube.get(type, namespace, name);
      const facts = JSON.parse(JSON.stringify(await engine.observe({ key, kube, resource, signal })));
      const given = { spec: resource?.['spec'], deleting: false, facts, nowMs: scenario.nowMs() };
      const { plan } = decide(engine, given);
      for (const { step, args } of plan.steps) {
        const done = await engine.steps[step]?.(args, { key, kube, signal });
        if (done?.outcome === 'moved') break;
      }
      return plan;
    },
    /** Time passes until this is so. */
    async until(what: string, isSo: (plan: Plan) => boolean): Promise<Plan> {
      const pace = pacer(node);
      for (let count = 0; ; count++) {
        const plan = await scenario.pass();
        if (isSo(plan)) return plan;
        assert.ok(count < 1000, `it never happens: ${what}; ${plan.reason}: ${plan.message}`);
        pace(plan);
      }
    },
    settle: () =>
      scenario.until('it is healthy', ({ reason, steps }) => reason === 'Healthy' && steps.length === 0),
  };
  return scenario;
}
