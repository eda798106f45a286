import { nonRootUid, restrictedContainer } from '../objects/security.ts';
import type { CompanionProcess, Rules, Template } from '../rules.ts';

/**
 * A companion is a sidecar that runs an engine's own program from Quorate's image, and serves clients on a port of its own. The image
 * is no part of the pod's digest, so an upgrade of Quorate restarts no member. Pure.
 */

/** It holds `CompanionProcess.settings` as JSON. */
export const companionVariable = 'QUORATE_COMPANION';

export interface CompanionParts {
  containers: object[];
  volumes: object[];
}

export function companionParts(
  rules: Rules,
  { companion, pod }: Template,
  asked: CompanionProcess | undefined,
  image: string,
): CompanionParts {
  if (!companion || !asked) return { containers: [], volumes: [] };
  const { name, port } = companion;
  const mounted = Object.entries(asked.secrets).map(([mountPath, secret], index) => ({
    mount: { name: `${name}-${index + 1}`, mountPath, readOnly: true },
    volume: {
      name: `${name}-${index + 1}`,
      secret: {
        secretName: secret.name,
        items: Object.entries(secret.files).map(([path, key]) => ({ key, path })),
        // A missing Secret must not keep the member from starting.
        optional: true,
      },
    },
  }));
  const container = {
    name,
    image,
    // The sandbox replaces this address with the pod's IP.
    command: [
      'node',
      '--max-semi-space-size=1',
      '/app/services/companion/main.ts',
      rules.name,
      `0.0.0.0:${port}`,
    ],
    env: [
      // Kubernetes would expand `$$` and `$(NAME)`.
      { name: companionVariable, value: JSON.stringify(asked.settings).replaceAll('$', '\\u0024') },
      { name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } },
    ],
    ports: [{ name, containerPort: port }],
    resources: asked.resources ?? { requests: { cpu: '10m', memory: '64Mi' }, limits: { memory: '256Mi' } },
    securityContext: {
      ...restrictedContainer,
      runAsNonRoot: true,
      readOnlyRootFilesystem: true,
      // The server's uid could read its passwords through the shared process namespace. A uid in the spec may be the only one admitted.
      ...(!pod.securityContext?.['runAsUser'] && { runAsUser: nonRootUid }),
    },
    terminationMessagePolicy: 'FallbackToLogsOnError',
    volumeMounts: mounted.map(({ mount }) => mount),
  };
  return { containers: [container], volumes: mounted.map(({ volume }) => volume) };
}
