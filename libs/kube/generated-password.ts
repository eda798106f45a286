import { randomBytes } from 'node:crypto';
import { isError, QuorateError } from '../errors/catalogue.ts';
import type { Kube } from './kube.ts';
import { resourceTypes } from './object.ts';

/**
 * The key `password` of a Secret, which is generated if the Secret has none. Of several processes that do so at once, all get
 * the first one's. `path` is `<namespace>/<name>`. Throws as the verbs of `Kube` do, and CONFIG_INVALID without the Secret.
 */
export async function ensurePassword(kube: Kube, path: string, signal: AbortSignal): Promise<string> {
  const [namespace = '', name = ''] = path.split('/');
  for (;;) {
    const secret = await kube.get(resourceTypes.secret, namespace, name, signal);
    if (!secret)
      throw new QuorateError('CONFIG_INVALID', `the Secret ${path} does not exist. Apply the chart again`);
    const stored = (secret['data'] as { password?: string } | undefined)?.password;
    if (stored) return Buffer.from(stored, 'base64').toString();
    const password = randomBytes(32).toString('hex');
    const patch = {
      metadata: { resourceVersion: secret.metadata.resourceVersion },
      data: { password: Buffer.from(password).toString('base64') },
    };
    try {
      await kube.patch(resourceTypes.secret, namespace, name, patch, signal);
      return password;
    } catch (error) {
      if (!isError(error, 'KUBE_CONFLICT')) throw error;
    }
  }
}
