import { z } from 'zod';

/** `spec.pod` of every kind: how the pods of the members are made. */

const strings = z.record(z.string(), z.string());
/** Passed through unchanged. The API server validates it when the pod is created. */
export const passedOn = z.looseObject({});

/** Reserved labels, which selectors depend on. An entry ending in `/` or `_` is a prefix. */
const ownLabels = ['app.kubernetes.io/managed-by', 'quorate.io/'];

/** Container environment variables. The field must be named `env` or `…Env`, so that its values are redacted. */
export const variables = (description: string) =>
  z
    .array(z.looseObject({ name: z.string().min(1).describe('Name of the environment variable.') }))
    .optional()
    .describe(description);

/** `otherLabels`: more labels that this kind reserves. */
export function podSpec(otherLabels: string[] = []) {
  const reserved = [...otherLabels, ...ownLabels];
  const isReserved = (label: string) =>
    reserved.some((own) => (/[/_]$/.test(own) ? label.startsWith(own) : label === own));
  const named = reserved.map((own) => `"${own}${/[/_]$/.test(own) ? '…' : ''}"`).join(', ');
  return z
    .object({
      labels: strings
        .refine((labels) => !Object.keys(labels).some(isReserved), {
          error: (issue) => {
            const wrong = Object.keys(issue.input as object)
              .filter(isReserved)
              .sort();
            return `labels ${named} are reserved: remove ${wrong.join(', ')}`;
          },
        })
        .optional()
        .describe(`Labels added to each member pod. Reserved: ${named}.`),
      annotations: strings.optional().describe('Annotations added to each member pod.'),
      nodeSelector: strings.optional().describe('Node selector of the member pods.'),
      affinity: passedOn.optional().describe('Scheduling affinity of the member pods, as in a pod.'),
      antiAffinity: z
        .boolean()
        .optional()
        .describe(
          'Adds a required pod anti-affinity by host name, so that no two members share a node. Otherwise, different ' +
            'nodes and zones are only preferred.',
        ),
      tolerations: z.array(passedOn).optional().describe('Tolerations of the member pods, as in a pod.'),
      topologySpreadConstraints: z
        .array(passedOn)
        .optional()
        .describe(
          'Topology spread constraints, as in a pod. They replace the default spread over nodes and zones.',
        ),
      priorityClassName: z.string().optional().describe('The priority class of the member pods.'),
      resources: passedOn.optional().describe('Requests and limits of each member, as in a container.'),
      env: variables('Environment variables of the members, as in a container.'),
      securityContext: passedOn.optional().describe('Security context of the member pods, as in a pod.'),
      imagePullSecrets: z.array(passedOn).optional().describe('Image pull Secrets, as in a pod.'),
    })
    .describe('Settings of the member pods.');
}

export type PodSpec = z.infer<ReturnType<typeof podSpec>>;
