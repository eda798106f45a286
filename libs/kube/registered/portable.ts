import { z } from 'zod';
import { messageOf, QuorateError } from '../../errors/catalogue.ts';
import { kubeconfigCredentials, parseKubeconfig } from '../kubeconfig.ts';

const data = z.string().optional();

/** The allowed fields. None runs a program or reads a file. */
const portable = z.looseObject({
  clusters: z.array(
    z.object({
      name: z.string(),
      cluster: z.strictObject({
        server: z.url({ protocol: /^https?$/ }),
        'certificate-authority-data': data,
        'tls-server-name': data,
        'insecure-skip-tls-verify': z.boolean().optional(),
        'proxy-url': data,
        extensions: z.unknown().optional(),
      }),
    }),
  ),
  users: z.array(
    z.object({
      name: z.string(),
      user: z.strictObject({
        token: data,
        'client-certificate-data': data,
        'client-key-data': data,
        username: data,
        password: data,
        extensions: z.unknown().optional(),
      }),
    }),
  ),
});

/**
 * Rejects `exec`, `auth-provider` and file paths, which would act with the permissions of Quorate's pods. Throws
 * KUBE_REGISTRATION, which names the field but never a value.
 */
export function checkPortable(kubeconfig: string): void {
  try {
    const read = portable.safeParse(parseKubeconfig(kubeconfig));
    if (!read.success)
      throw new QuorateError('KUBE_REGISTRATION', read.error.issues.map(described).join('; '));
    kubeconfigCredentials({ text: kubeconfig });
  } catch (error) {
    if (error instanceof QuorateError && error.code === 'KUBE_REGISTRATION') throw error;
    throw new QuorateError('KUBE_REGISTRATION', messageOf(error), {}, error);
  }
}

function described(issue: z.core.$ZodIssue): string {
  const at = `kubeconfig: ${issue.path.join('.')}`;
  return issue.code === 'unrecognized_keys'
    ? `${at}: ${issue.keys.join(', ')} is not allowed: a registered kubeconfig must embed its credentials`
    : `${at}: ${issue.message}`;
}
