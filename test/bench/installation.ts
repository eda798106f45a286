import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { engineOf } from '../../libs/engines/index.ts';
import { connectKube } from '../../libs/kube/client.ts';
import { resourceTypeOf } from '../../libs/kube/definition.ts';
import { mergePatch } from '../../libs/kube/merge-patch.ts';
import { apiVersionOf, type KubeObject, resourceTypes } from '../../libs/kube/object.ts';
import { labelsOf } from '../../libs/reconciler/contract.ts';
import { startStack } from '../../services/cli/processes/stack.ts';
import { ensurePrograms } from '../../services/cli/toolchain/ensure.ts';
import { everyImage } from '../../services/cli/toolchain/images.ts';
import { programsNeeded } from '../../services/cli/toolchain/programs.ts';
import { createKubectl } from '../e2e/bench/kubectl.ts';
import type { Lifecycle } from '../e2e/lifecycles/lifecycle.ts';
import { conditionOf, untilServed } from '../e2e/stage.ts';
import { isReady } from '../e2e/watched.ts';
import { until } from '../support/wait.ts';

export type Installation = Awaited<ReturnType<typeof install>>;
export type Cluster = Awaited<ReturnType<Installation['create']>>;

export const namespace = 'default';

/** Asks seldom, so that waiting takes no CPU from what is measured. */
export const patiently = (what: string, holds: () => unknown): Promise<unknown> =>
  until(what, async () => (await holds()) || sleep(500), 1_800_000);

/** A sandbox with the size `small` of Quorate, and the real servers of these lifecycles. */
export async function install(
  opened: AsyncDisposableStack,
  lifecycles: Lifecycle[],
  settings: Record<string, string> = {},
) {
  const { KUBECONFIG, NATS_URL, REDIS_URL, ...environment } = process.env;
  const dir = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
  opened.defer(() => rm(dir, { recursive: true, force: true }));
  const programs = await ensurePrograms(
    programsNeeded({ kube: false, nats: false, redis: false }),
    console.error,
  );
  const images = await everyImage(
    lifecycles.flatMap(({ engine }) => engineOf(engine)?.example?.servers ?? []),
  );
  const stack = await startStack({
    dir,
    programs,
    images,
    services: ['operator'],
    environment: { ...environment, ...settings },
  });
  opened.defer(() => stack.stop());
  const kube = connectKube({ id: 'local', kubeconfigPath: stack.kubeconfigPath });
  opened.defer(() => kube.close());
  const kubectl = createKubectl(programs.kubectl ?? 'kubectl', stack.kubeconfigPath);
  await untilServed({ kubectl });
  for (const object of lifecycles.flatMap(({ needs = [] }) => needs)) await kubectl.feed('apply', object);

  /** Resolves once it is Ready. */
  async function create(name: string, lifecycle: Lifecycle, patch: object = {}) {
    const engine = engineOf(lifecycle.engine) ?? assert.fail(lifecycle.engine);
    const [type, key] = [resourceTypeOf(engine.resource), { engine: engine.name, namespace, name }];
    const spec = mergePatch(lifecycle.spec, patch);
    await kube.create(type, {
      apiVersion: apiVersionOf(type),
      kind: type.kind,
      metadata: { namespace, name },
      spec,
    });
    const resource = () => kube.get(type, namespace, name);
    const pods = async (): Promise<KubeObject[]> =>
      (await kube.list(resourceTypes.pod, { namespace, labels: labelsOf(key) })).items;
    const untilReady = () =>
      patiently(
        `${name} is Ready`,
        async () =>
          conditionOf(await resource(), 'Ready')?.status === 'True' && (await pods()).every(isReady),
      );
    await untilReady();
    return { engine, key, type, resource, pods, untilReady };
  }
  return { stack, kube, kubectl, create };
}
