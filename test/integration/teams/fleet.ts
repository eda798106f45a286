import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after } from 'node:test';
import { promisify } from 'node:util';
import { connectBus } from '../../../libs/bus/bus.ts';
import { decisionFilter } from '../../../libs/bus/subjects.ts';
import { appResource } from '../../../libs/engines/app/resource.ts';
import { engines } from '../../../libs/engines/index.ts';
import { servers as postgres } from '../../../libs/engines/postgres/local-programs.ts';
import { postgresSpec } from '../../../libs/engines/postgres/resource.ts';
import { untilServed } from '../../../libs/inspect/fleet/clusters.ts';
import { connectKube } from '../../../libs/kube/client.ts';
import { resourceTypeOf } from '../../../libs/kube/definition.ts';
import { parseKey } from '../../../libs/kube/key.ts';
import {
  apiVersionOf,
  type KubeCondition,
  type KubeObject,
  type ObjectMeta,
  type ResourceType,
  resourceTypes,
} from '../../../libs/kube/object.ts';
import type { Decision } from '../../../libs/reconciler/decision.ts';
import { startStack } from '../../../services/cli/processes/stack.ts';
import { ensurePrograms } from '../../../services/cli/toolchain/ensure.ts';
import { everyImage } from '../../../services/cli/toolchain/images.ts';
import { programsNeeded } from '../../../services/cli/toolchain/programs.ts';
import { createKubectl } from '../../e2e/bench/kubectl.ts';
import { createTestLog } from '../../support/log.ts';
import { until } from '../../support/wait.ts';

export const appType = resourceTypeOf(appResource);

/** Twenty clusters of one team, and ten of another. */
export const clusters = Array.from({ length: 30 }, (_, index) => ({
  namespace: index < 20 ? 'shop' : 'mail',
  name: `app${index + 10}`,
}));

/** Enough for a busy machine. */
export const limitMs = 200_000;

export const conditionOf = (resource: KubeObject | undefined, type: string) =>
  (resource?.['status'] as { conditions?: KubeCondition[] } | undefined)?.conditions?.find(
    (condition) => condition.type === type,
  );

export type Fleet = Awaited<ReturnType<typeof openFleet>>;

/**
 * A whole Quorate on the sandbox, with its default settings. The image `script` has the versions 1 and 2, and a 4 that crashes.
 * It ends after the last test.
 */
export async function openFleet() {
  const dir = await mkdtemp(join(tmpdir(), 'quorate-teams-'));
  const programs = await ensurePrograms(programsNeeded({ kube: false, nats: false, redis: false }), () => {});
  const { KUBECONFIG: _kubeconfig, NATS_URL: _nats, REDIS_URL: _redis, ...inherited } = process.env;
  const image = { root: '/', programs: {} };
  const { version } = postgresSpec.parse({});
  const releases = Object.fromEntries(Object.entries(postgres.releases).filter(([each]) => each === version));
  const stack = await startStack({
    dir,
    programs,
    workers: 1,
    environment: inherited,
    images: {
      'script:1': image,
      'script:2': image,
      'script:4': { ...image, programs: { sh: join(dir, 'sh') } },
      ...(await everyImage([{ ...postgres, releases }])),
    },
  });
  await writeFile(join(dir, 'sh'), '#!/bin/sh\nexit 1\n', { mode: 0o755 });
  const { kubeconfigPath, natsUrl, redisUrl } = stack;
  const environment = {
    ...inherited,
    KUBECONFIG: kubeconfigPath,
    NATS_URL: natsUrl,
    REDIS_URL: redisUrl,
  };
  const { signal } = new AbortController();
  const kube = connectKube({ id: 'local', kubeconfigPath });
  const bus = await connectBus({ url: natsUrl, name: 'test', log: createTestLog(), signal });
  after(async () => {
    await Promise.all([kube.close(), bus.close()]);
    await stack.stop();
    await rm(dir, { recursive: true, force: true });
  });
  await untilServed(kube, engines, signal);

  const create = (type: ResourceType, metadata: ObjectMeta, spec?: object) =>
    kube.create(type, { apiVersion: apiVersionOf(type), kind: type.kind, metadata, ...(spec && { spec }) });
  for (const name of ['shop', 'mail']) await create(resourceTypes.namespace, { name });

  return {
    dir,
    stack,
    environment,
    kube,
    create,
    kubectl: createKubectl(programs.kubectl ?? 'kubectl', kubeconfigPath),
    /** Waits until a condition of the resource holds, and returns its message. */
    async holds(type: ResourceType, namespace: string, name: string, condition: string) {
      const found = async () => {
        const report = conditionOf(await kube.get(type, namespace, name), condition);
        return report?.status === 'True' && report;
      };
      return (await until(`${name} is ${condition}`, found, limitMs)).message ?? '';
    },
    /** What the command line prints. Throws an error with `code`, `stdout` and `stderr`. */
    async quorate(...args: string[]) {
      const run = promisify(execFile)(process.execPath, ['services/cli/main.ts', ...args], {
        env: environment,
      });
      return (await run).stdout;
    },
    async decisions(kubeId = 'local', key = '') {
      const all: Decision[] = [];
      for await (const { payload } of bus.read({
        stream: 'decisions',
        filter: decisionFilter(kubeId, parseKey(key)),
        signal,
      }))
        all.push(JSON.parse(payload));
      return all;
    },
  };
}
