import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client, credentials } from '@grpc/grpc-js';
import { loadSync, type ServiceDefinition } from '@grpc/proto-loader';

/**
 * `dead-sandboxes.ts SOCKET`: removes the dead pod sandboxes that a Kubernetes 1.20 kubelet keeps. Exits once the
 * containerd at SOCKET has been gone for 30 s.
 *
 * That kubelet releases a deleted pod only when its sandbox is removed. An internal race, mostly on busy machines,
 * leaves that to its garbage collector, which runs once a minute, and the member is down for that long. This applies
 * the collector's rule every second (`evictSandboxes` in kuberuntime_gc.go): the sandbox is not ready and has no
 * containers. Kubernetes 1.22 and later do not wait for the removal.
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

for (let failures = 0; failures < 30;) {
  await removeDead().then(
    () => (failures = 0),
    () => (failures += 1),
  );
  await sleep(1000);
}
