import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Connect, connectRedis } from '../../libs/engines/redis/client/client.ts';
import type { NodeFact } from '../../libs/engines/redis/facts.ts';
import { engine as redis } from '../../libs/engines/redis/index.ts';
import { redisResource, redisSpec } from '../../libs/engines/redis/resource.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import type { MemoryKube } from '../../libs/kube/memory-kube.ts';
import { type KubeObject, labels, resourceTypes } from '../../libs/kube/object.ts';
import { entriesOf } from '../../libs/members/objects/secret.ts';
import { type SimulatedNode, simulatedNode } from '../../libs/members/simulator/node.ts';
import { restoredFrom } from '../../libs/members/testing/restored.ts';
import { ownCertificate } from '../../libs/members/tls/files.ts';
import type { Engine, Plan } from '../../libs/reconciler/contract.ts';
import { Addresses } from '../../libs/sandbox/node/addresses.ts';
import { environmentOf, type ReadEntries } from '../../libs/sandbox/node/environment.ts';
import type { ContainerSpec } from '../../libs/sandbox/node/spec.ts';
import { type RealRedis, type Restore, realRedis } from './redis.ts';

/**
 * Checks that real Redis behaves like its simulator. The engine, client and steps run unchanged on real servers; only
 * Kubernetes is simulated.
 */
export interface RedisStand {
  kube: MemoryKube;
  node: SimulatedNode;
  servers: RealRedis;
  /** Runs a step as a plan would. */
  act(step: string, args: unknown): Promise<unknown>;
  specify(spec: object): void;
  pass(): Promise<Plan>;
  /** Reconciles until a plan matches; reports the plans on timeout. */
  passUntil(isWanted: (plan: Plan) => boolean | Promise<boolean>, limitMs?: number): Promise<void>;
  /** The client password, if any. */
  password(): string | undefined;
  /** Every server's own status. */
  look(): Promise<(NodeFact & { ip: string; name: string })[]>;
}

export const isHealthy = ({ reason }: Plan): boolean => reason === 'Healthy';

/** `restore` puts a backup into the members' data folders before they start. */
export async function openRedisStand(
  connect: Connect = connectRedis,
  speed = 1,
  restore?: Restore,
): Promise<RedisStand> {
  const servers = await realRedis(2000, environment, restore);
  // Another stand at the same addresses would be joined to this one's cluster.
  const { network } = await Addresses.claim();
  const node = simulatedNode('redis', servers, Date.now(), network);
  const { kube } = node;
  const engine = redis.connectedTo(connect, () => performance.now() * speed) as Engine;
  const { signal } = new AbortController();
  const redisType = resourceTypeOf(redisResource);
  const key = { engine: 'redis', namespace: 'default', name: 'example' };
  const act = async (step: string, args: unknown) => engine.steps[step]?.(args, { key, kube, signal });

  const secret = (name: string) =>
    entriesOf(kube.kept(resourceTypes.secret).find(({ metadata }) => metadata.name === name));
  const password = () => secret('example-password')['password'];

  /** A member container's environment, from the simulated Kubernetes. */
  function environment(member: string): Record<string, string> {
    const pod = kube.kept(resourceTypes.pod).find(({ metadata }) => metadata.name === member);
    const spec = pod?.['spec'] as { containers: ContainerSpec[] } | undefined;
    const container = spec?.containers[0];
    // Service names do not resolve here.
    const isFound = ({ metadata }: KubeObject) => metadata.labels?.[labels.role] === 'primary';
    const found = kube.kept(resourceTypes.pod).find(isFound)?.['status'] as { podIP?: string } | undefined;
    const read: ReadEntries = (_kind, name) =>
      Object.fromEntries(Object.entries(secret(name)).map(([entry, value]) => [entry, Buffer.from(value)]));
    if (!pod || !container) return {};
    const variables = environmentOf(pod, container, {}, read);
    // Without a primary, the Service refuses connections, as does this member before its start.
    return { ...variables, PRIMARY: variables['PRIMARY'] ? (found?.podIP ?? variables['POD_IP'] ?? '') : '' };
  }

  async function pass(): Promise<Plan> {
    node.tick();
    servers.mount(secret(ownCertificate(key.name).secret));
    const resource = await kube.get(redisType, key.namespace, key.name);
    const facts = await engine.observe({ key, kube, resource, signal });
    const plan = engine.plan(redisSpec.parse(resource?.['spec']), facts, node.nowMs());
    for (const { step, args } of plan.steps) {
      const done = await act(step, args);
      if (done?.outcome === 'moved') break;
    }
    return plan;
  }

  return {
    kube,
    node,
    servers,
    act,
    pass,
    password,
    specify(spec) {
      kube.put(redisType, {
        apiVersion: 'quorate.io/v1alpha1',
        kind: 'Redis',
        spec: redisSpec.parse(spec),
        metadata: {
          annotations: restore ? restoredFrom : {},
          ...kube.kept(redisType)[0]?.metadata,
          namespace: 'default',
          name: 'example',
          uid: 'uid',
        },
      });
    },
    async passUntil(isWanted, limitMs = 90_000) {
      const messages: string[] = [];
      for (const endMs = Date.now() + limitMs; Date.now() < endMs; await sleep(100)) {
        const plan = await pass().catch(
          (error: Error): Plan => ({
            reason: 'Failed',
            message: error.message,
            steps: [],
            status: undefined,
          }),
        );
        if (plan.message !== messages.at(-1)) messages.push(plan.message);
        if (await isWanted(plan)) return;
      }
      assert.fail(`it does not come to its end:\n${messages.join('\n')}`);
    },
    async look() {
      const facts = node.running().map(async ({ ip, name }) => {
        const client = connectRedis(ip, { timeoutMs: 5000, signal, password: password() });
        try {
          return { ...(await client.look()), ip, name };
        } finally {
          client.close();
        }
      });
      return Promise.all(facts);
    },
  };
}
