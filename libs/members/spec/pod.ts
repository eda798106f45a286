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

/** A list of named things that pass through. A name of Quorate's own would make the API server refuse the pod. */
const namedList = <Item extends { name: string }>(reserved: RegExp, item: z.ZodType<Item>) =>
  z
    .array(item)
    .superRefine((items, context) => {
      for (const [index, { name }] of items.entries()) {
        const isRepeated = items.findIndex((each) => each.name === name) < index;
        const problem = reserved.test(name) ? 'is reserved' : isRepeated ? 'is listed twice' : undefined;
        const message = `${name} ${problem}: choose another name`;
        if (problem) context.addIssue({ code: 'custom', path: [index, 'name'], message });
      }
    })
    .optional();

const container = z.looseObject({
  name: z.string().min(1).describe('Container name.'),
  image: z.string().min(1).describe('Container image.'),
  env: variables('Environment variables.'),
});

const containers = namedList(/^(chown|fetch|restore|settle)$/, container);

const volumes = namedList(
  /^(data|command|secret-\d+|password|credentials|encryption|backups|program|tls)$/,
  z.looseObject({ name: z.string().min(1).describe('Volume name.') }),
);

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
      securityContext: passedOn
        .optional()
        .describe(
          'Security context, as in a pod. It overrides the defaults, which meet Pod Security "restricted".',
        ),
      containerSecurityContext: passedOn.optional().describe("Security context of the database's container."),
      imagePullSecrets: z.array(passedOn).optional().describe('Image pull Secrets, as in a pod.'),
      serviceAccountName: z
        .string()
        .min(1)
        .optional()
        .describe(
          'Service account of the member, backup and restore pods, e.g. for cloud workload identity.',
        ),
      automountServiceAccountToken: z
        .boolean()
        .optional()
        .describe(
          'Mounts the API token of the service account in member pods, e.g. for a sidecar. Defaults to false.',
        ),
      runtimeClassName: z.string().min(1).optional().describe('RuntimeClass, as in a pod.'),
      schedulerName: z.string().min(1).optional().describe('Scheduler, as in a pod.'),
      terminationGracePeriodSeconds: z
        .number()
        .int()
        .min(30)
        .max(86_400)
        .optional()
        .describe(
          'How long a member may take to shut down before it is killed. The default depends on the database.',
        ),
      sidecars: containers.describe('More containers. They can mount the volume "data".'),
      initContainers: containers.describe('Init containers. They run before those of a restore.'),
      volumes: volumes.describe(
        'More volumes, as in a pod. Backup and restore pods get them too, except PVCs.',
      ),
      volumeMounts: z
        .array(
          z.looseObject({
            name: z.string().min(1).describe('Name of a volume.'),
            mountPath: z.string().min(1).describe('Path in the container.'),
          }),
        )
        .optional()
        .describe("More mounts of the database's container. Backup and restore containers get them too."),
    })
    .superRefine(({ volumes: known = [], volumeMounts = [] }, context) => {
      for (const [index, { name }] of volumeMounts.entries()) {
        if (name === 'data' || known.some((volume) => volume.name === name)) continue;
        const message = `${name} is not in spec.pod.volumes`;
        context.addIssue({ code: 'custom', path: ['volumeMounts', index, 'name'], message });
      }
    })
    .describe('Settings of the member pods.');
}

export type PodSpec = z.infer<ReturnType<typeof podSpec>>;
