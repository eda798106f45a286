import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, credentials } from '@grpc/grpc-js';
import { loadSync, type ServiceDefinition } from '@grpc/proto-loader';

/**
 * `dead-sandboxes.ts SOCKET`: removes the dead sandboxes that a kubelet of Kubernetes 1.20 keeps, until containerd, whose socket
 * that is, has been gone for half a minute.
 *
 * That kubelet lets go of a deleted pod only when its sandbox is removed. It loses a race with itself over that, mostly on a busy
 * machine, and then its garbage collector does it, once a minute: a member that gets a new pod is away for so long. This
 * does the same every second, by the collector's rule (`evictSandboxes` in kuberuntime_gc.go): the sandbox is not ready, and no
 * container is left in it. Kubernetes 1.22 and later do not wait for it.
 */

const proto = loadSync(join(import.meta.dirname, 'runtime.proto'), { defaults: true, enums: String });
const service = proto['runtime.v1.RuntimeService'] as ServiceDefinition;
const client = new Client(`unix://${process.argv[2]}`, credentials.createInsecure());

function ask<Reply>(method: string, request = {}): Promise<Reply> {
  const call = service[method];
  if (!call) throw new Error(`runtime.proto has no ${method}`);
  const { path, requestSerialize, responseDeserialize } = call;
  return new Promise((resolve, reject) => {
    client.makeUnaryRequest(path, requestSerialize, responseDeserialize, request, (error, reply) =>
      error ? reject(error) : resolve(reply as Reply),
    );
  });
}

async function removeDead(): Promise<void> {
  const { items } = await ask<{ items: { id: string; state: string }[] }>('ListPodSandbox');
  const { containers } = await ask<{ containers: { podSandboxId: string }[] }>('ListContainers');
  const used = new Set(containers.map(({ podSandboxId }) => podSandboxId));
  const dead = items.filter(({ id, state }) => state === 'SANDBOX_NOTREADY' && !used.has(id));
  for (const { id } of dead) await ask('RemovePodSandbox', { podSandboxId: id });
}

for (let failures = 0; failures < 30; ) {
  await removeDead().then(
    () => (failures = 0),
    () => (failures += 1),
  );
  await sleep(1000);
}
