import { z } from 'zod';
import { clusterBackup } from '../../members/backup/spec.ts';
import { paused, preset, storage } from '../../members/spec/fields.ts';
import { podSpec } from '../../members/spec/pod.ts';
import { ownKind } from '../../members/spec/resource.ts';

/** The App resource: any ordered set of pods. */

/** The most members that a cluster can have. */
export const mostMembers = 1000;

/** It runs in the member's container, which takes the right to pods/exec: the chart's value `worker.exec`. */
const question = z.array(z.string()).min(1);

const port = z.number().int().min(1).max(65535);

const command = z.array(z.string()).min(1);

const fields = z.object({
  members: z
    .number()
    .int()
    .min(0)
    .max(mostMembers)
    .default(3)
    .describe('How many there are. Their names are <name>-0, <name>-1 and so on.'),
  image: z.string().min(1).describe('The image of the members, with its tag.'),
  command: z.array(z.string()).min(1).optional().describe('What they run; if absent, what the image runs.'),
  ports: z
    .object({ client: port.describe('Where clients come to.') })
    .catchall(port)
    .default({ client: 80 })
    .describe('Where members listen, by the name of the port.'),
  storage: storage
    .extend({ path: z.string().regex(/^\//).default('/data').describe('The folder that it is seen at.') })
    .optional()
    .describe(
      'A volume for each member, which it keeps for life. Without it there is a folder that ends with the pod.',
    ),
  ready: z
    .looseObject({})
    .optional()
    .describe(
      'How a member tells that it is ready, as the readinessProbe of a container: {exec: {command: […]}} or {httpGet: {path: /, port: client}}.',
    ),
  role: question
    .optional()
    .describe(
      'A command that prints in its last line what the member is, e.g. `primary`. `quorate status` shows it, and a `primary` or `leader` is restarted last.',
    ),
  leave: question
    .optional()
    .describe(
      'A command that says whether the member may stop or restart now: 0 is yes, any other exit code is no, and its last line says why.',
    ),
  save: command
    .optional()
    .describe(
      'A program of the image, with its arguments, that writes a backup of the member at the address $(MEMBER) to its standard output. It runs in the pod of the backup, and is no script.',
    ),
  load: command
    .optional()
    .describe(
      'A command that reads such a backup from its standard input, and puts it on the volume. It runs there before a restored member starts.',
    ),
  backup: clusterBackup.optional(),
  pod: podSpec().optional(),
  preset,
  paused,
});

export const appSpec = fields.superRefine((spec, context) => {
  const missing = (['save', 'load', 'storage'] as const).filter((field) => spec[field] === undefined);
  if (!spec.backup || missing.length === 0) return;
  const named = missing.map((field) => `spec.${field}`).join(' and ');
  const message = `needs ${named}: a backup is written by spec.save, and spec.load puts it on a volume`;
  context.addIssue({ code: 'custom', path: ['backup'], message });
});

export type AppSpec = z.infer<typeof appSpec>;

export const appResource = ownKind({
  kind: 'App',
  plural: 'apps',
  description: 'Any ordered set of pods with names and volumes of their own, kept running by Quorate.',
  spec: appSpec,
});
