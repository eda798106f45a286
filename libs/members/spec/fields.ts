import { z } from 'zod';
import type { Template } from '../rules.ts';
import { durationOrForever } from './duration.ts';

/** Spec fields shared by all of Quorate's own kinds. */

export const paused = z
  .boolean()
  .default(false)
  .describe('Pauses reconciliation. While true, Quorate changes nothing in this cluster.');

export const preset = z
  .string()
  .regex(/^[a-z0-9]([a-z0-9.-]{0,61}[a-z0-9])?$/, 'the name of a Preset')
  .optional()
  .describe(
    'Name of a Preset in the same namespace. It fills in unset fields once, and limits the allowed values.',
  );

/** A quantity of the Kubernetes API, e.g. "10Gi". */
export const quantity = z.string().regex(/^[0-9]+(\.[0-9]+)?([EPTGMk]i?|Ki|m)?$/, 'a quantity, e.g. "10Gi"');

/** An image whose tag is `spec.version`. Not a pattern of the CRD: a stored resource that fails one cannot be patched. */
export const repository = z
  .string()
  .refine((image) => /^(.*\/)?[^/:@]+$/.test(image), 'must have no tag: set the tag in spec.version');

export const keepAfterDelete = durationOrForever
  .optional()
  .describe(
    'How long PVCs are retained after the cluster is deleted, e.g. "12h". Defaults to "forever": until you delete them. 0 deletes them ' +
      'immediately. A cluster recreated within that time gets its data back.',
  );

export const replaceAfter = z
  .string()
  .regex(/^(never|[1-9][0-9]{0,5}[smhdw])$/, 'a duration, e.g. "1h", or "never"')
  .optional()
  .describe(
    'How long to wait before replacing a member whose node is NotReady or whose volume takes no writes, e.g. "1h". Defaults to 30 minutes. With ' +
      '"never", members are replaced only on request, even if their node is deleted.',
  );

export const maxSize = quantity
  .optional()
  .describe(
    'Enables automatic expansion, up to this size. A PVC that is 80 % full grows by half. The StorageClass must ' +
      'allow volume expansion.',
  );

export const storage = z.object({
  size: quantity
    .default('10Gi')
    .describe('PVC size of each member. Raising it expands the PVCs. Lowering it replaces the members.'),
  max: maxSize,
  class: z
    .string()
    .min(1)
    .optional()
    .describe(
      'StorageClass name. If unset, the default StorageClass is used. Changing it replaces the members.',
    ),
  keepAfterDelete,
});

export type Storage = z.infer<typeof storage>;

/** The PVC part of a template. */
export const pvcFor = ({
  size,
  max,
  class: storageClassName,
  keepAfterDelete: keep,
}: Storage): Pick<Template, 'claim' | 'maxSize' | 'keepAfterDelete'> => ({
  claim: {
    resources: { requests: { storage: size } },
    ...(storageClassName !== undefined && { storageClassName }),
  },
  maxSize: max,
  keepAfterDelete: keep?.toString(),
});

/** The spec paths of a kind that uses these fields. */
export const ownPaths = {
  version: 'spec.version',
  image: 'spec.image',
  variables: 'spec.pod.env',
  claim: 'spec.storage',
};

/** Reports each invalid database setting under its name. */
export const refuseSettings =
  (problemOf: (name: string, value: unknown) => string | undefined) =>
  (settings: Record<string, unknown>, context: z.RefinementCtx): void => {
    for (const [name, value] of Object.entries(settings)) {
      const message = problemOf(name, value);
      if (message !== undefined) context.addIssue({ code: 'custom', path: [name], message });
    }
  };

export const keyName = z.string().regex(/^[\w.-]{1,253}$/, 'must be a key of a Secret or a ConfigMap');

/** Each kind describes whose password this is. Its pattern equals that of `keyName`, in the spelling that the CRDs were released with. */
export const secretKey = z
  .string()
  .regex(/^[-._a-zA-Z0-9]{1,253}$/, 'must be a key of a Secret')
  .optional()
  .describe('The key of that Secret, in place of "password".');

export const password = z.object({
  secret: z
    .string()
    .min(1)
    .optional()
    .describe('Secret with the password in the key "password". If unset, a password is generated.'),
});

/** For a database that can take over the password of an adopted source. */
export const passwordByKey = password.extend({ secretKey });

/** @deprecated Use `pvcFor`. */
export const claimFor = pvcFor;

/** `spec.members`, 3 by default. */
export const membersField = (min: number, max: number): z.ZodDefault<z.ZodNumber> =>
  z.number().int().min(min).max(max).default(3);

type Settings = z.ZodRecord<z.ZodString, z.ZodUnknown>;

/** `spec.config`: the database's own settings. */
export const configField = (
  check: Parameters<Settings['superRefine']>[0],
  description: string,
): z.ZodOptional<Settings> =>
  z.record(z.string(), z.unknown()).superRefine(check).optional().describe(description);

/** Cloud disks stall for up to about 10 s, e.g. while a machine migrates. */
export const defaultFailoverAfterMs = 12_000;
