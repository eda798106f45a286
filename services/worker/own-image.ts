import { hostname } from 'node:os';
import { isError } from '../../libs/errors/catalogue.ts';
import type { Kube } from '../../libs/kube/kube.ts';
import { resourceTypes } from '../../libs/kube/object.ts';
import { wait } from '../../libs/service/backoff.ts';
import { version } from '../../libs/service/version.ts';

interface OwnPod {
  containers?: { image: string; env?: { name: string }[] }[];
  imagePullSecrets?: { name: string }[];
}

/**
 * `sed`, Kustomize and `kubectl set image` rename the image in a manifest's container, but not in its QUORATE_IMAGE. So the name that the
 * manifests come with stands for whatever this pod runs, with this pod's pull secrets. In a checkout that name is `quorate:VERSION`.
 * A published image has the name of its release's manifests in QUORATE_PUBLISHED_IMAGE.
 */
export async function findOwnImage(
  kube: Pick<Kube, 'get'>,
  signal: AbortSignal,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<void> {
  const { QUORATE_NAMESPACE: namespace, QUORATE_IMAGE: image } = environment;
  const shipped = [`quorate:${version}`, environment['QUORATE_PUBLISHED_IMAGE']];
  if (!namespace || !image || !shipped.includes(image)) return;
  for (; !signal.aborted; await wait(1000, signal)) {
    try {
      const pod = await kube.get(resourceTypes.pod, namespace, hostname(), signal);
      const { containers = [], imagePullSecrets = [] } = (pod?.['spec'] ?? {}) as OwnPod;
      const own = containers.find(({ env }) => env?.some(({ name }) => name === 'QUORATE_IMAGE'));
      environment['QUORATE_IMAGE'] = own?.image ?? image;
      environment['QUORATE_IMAGE_PULL_SECRETS'] ??= imagePullSecrets.map(({ name }) => name).join();
      return;
    } catch (error) {
      // A release for other namespaces may not read its own.
      if (isError(error, 'KUBE_FORBIDDEN')) return;
    }
  }
}
