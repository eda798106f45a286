import { z } from 'zod';
import {
  backupWithoutQueries,
  membersField,
  ownKind,
  pausedField as paused,
  podSpec,
  preset,
  protections,
} from '../../sdk/internal/plan.ts';
import { probe } from './probes.ts';
import { appStorage } from './storage.ts';

/** The App resource: any ordered set of pods. */

export const maxMembers = 1000;

/** Runs in the member's container, which needs the pods/exec permission (chart value `worker.exec`). */
const execCommand = z.array(z.string()).min(1);

const port = z.number().int().min(1).max(65535);

const command = z.array(z.string()).min(1);

const fields = z.object({
  members: membersField(0, maxMembers).describe(
    'Number of members. They are named <name>-0, <name>-1 and so on.',
  ),
  image: z.string().min(1).describe('Container image, including the tag.'),
  command: z
    .array(z.string())
    .min(1)
    .optional()
    .describe('Container command. Defaults to the command of the image.'),
  ports: z
    .object({ client: port.describe('Client port.') })
    .catchall(port)
    .default({ client: 80 })
    .describe('Ports that the members listen on, by port name.'),
  storage: appStorage
    .optional()
    .describe(
      "A PVC for each member, kept for the member's lifetime. If unset, the data is deleted with the pod.",
    ),
  ready: z
    .looseObject({})
    .optional()
    .describe(
      'Readiness probe, as in a container: {exec: {command: […]}} or {httpGet: {path: /, port: client}}.',
    ),
  live: probe
    .optional()
    .describe('Liveness probe, as in a container. Kubernetes restarts a member that fails it.'),
  startup: probe
    .optional()
    .describe('Startup probe, as in a container. The other probes begin once it has passed.'),
  role: execCommand
    .optional()
    .describe(
      "Command that prints the member's role as its last line, e.g. `primary`. `quorate status` shows the role. " +
        'A `primary` or `leader` is restarted last.',
    ),
  leave: execCommand
    .optional()
    .describe(
      'Command that checks whether the member can stop or restart now. Exit code 0 allows it. Any other code ' +
        'refuses, and the last line of output gives the reason.',
    ),
  save: command
    .optional()
    .describe(
      'Program in the image, with its arguments, that writes a backup of the member at address $(MEMBER) to ' +
        'stdout. It runs in the backup pod, not as a shell script.',
    ),
  load: command
    .optional()
    .describe(
      'Command that reads a backup from stdin and writes it to the volume. It runs before a ' +
        'restored member starts.',
    ),
  backup: backupWithoutQueries.optional(),
  pod: podSpec().optional(),
  preset,
  paused,
});

export const appSpec = fields.superRefine((spec, context) => {
  const missing = (['save', 'load', 'storage'] as const).filter((field) => spec[field] === undefined);
  if (!spec.backup || missing.length === 0) return;
  const named = missing.map((field) => `spec.${field}`).join(' and ');
  const message = `needs ${named}: spec.save writes a backup, and spec.load restores it to a volume`;
  context.addIssue({ code: 'custom', path: ['backup'], message });
});

export type AppSpec = z.infer<typeof appSpec>;

export const appResource = ownKind({
  kind: 'App',
  plural: 'apps',
  description: 'An ordered set of pods with stable names and their own volumes, managed by Quorate.',
  spec: appSpec,
  protections: [
    protections.volumes,
    // Quorate cannot give an unknown program a login.
    { ...protections.closedPorts, defaultValue: () => ({ defaultClients: 'Namespace' }) },
    protections.namedClients,
  ],
});
