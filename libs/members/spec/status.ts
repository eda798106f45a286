import { z } from 'zod';
import type { PrinterColumn, ScalePaths } from '../../kube/definition.ts';
import { failoversField } from '../../reconciler/failovers.ts';
import { healthFields } from '../../reconciler/health.ts';
import { operationsField } from '../../reconciler/operations.ts';
import { observedStatus } from '../../reconciler/status.ts';
import { phases } from './source.ts';

/** The schema of `status` for Quorate's own kinds, with their printer columns. */

export const recoveryStatus = z
  .object({
    latestBackup: z.string().optional().describe('The newest Backup that a Restore accepts.'),
    pitrSince: z.string().optional().describe('The earliest time that a Restore accepts in "at".'),
    pitrUntil: z
      .string()
      .optional()
      .describe('The latest time that it accepts. Set only while archiving is behind.'),
    afterKubernetesLoss: z
      .object({
        backup: z.string().describe('Name of its Backup.'),
        location: z.string().describe('Directory of the backup at its destination.'),
        writesUntil: z.string().optional().describe('Writes after this time would be lost.'),
        maxLossSeconds: z
          .number()
          .int()
          .optional()
          .describe('The RPO, in seconds. Set instead of writesUntil while the archive is current.'),
      })
      .optional()
      .describe(
        'What would be left if this Kubernetes cluster were lost, with its PVCs and VolumeSnapshots.',
      ),
  })
  .describe('What can be restored now.');

const loss = z
  .enum(['Degraded', 'Failover', 'Stopped'])
  .describe('Effect of losing it: the cluster stays available with fewer members, fails over, or stops.');

const drain = z
  .enum(['Degraded', 'Switchover', 'Waits', 'Stopped'])
  .describe(
    'Effect of draining it: members are evicted, a switchover is also needed, the drain waits for the PDB, or the cluster stops.',
  );

const name = z.string().describe('Member name.');

export const placementSchema = z
  .object({
    members: z
      .array(
        z.object({
          name,
          node: z.string().describe('Node that runs the member.'),
          zone: z.string().optional().describe('Zone of that node.'),
        }),
      )
      .describe('Members that are scheduled to a node.'),
    nodes: z.array(z.object({ name, loss, drain })).describe('Nodes that run members.'),
    zones: z.array(z.object({ name, loss })).describe('Zones that run members.'),
  })
  .describe('Member placement, and the effect of losing each node and zone.');

export const sourceStatus = z
  .object({
    name: z.string().describe('Address of the source.'),
    phase: z
      .enum(['Checking', ...phases])
      .describe('The cluster takes writes in the phases CleaningUp and Promoted.'),
    lag: z.string().optional().describe('How far the cluster is behind, rounded. Absent if unknown.'),
    message: z.string().optional().describe('What is being done, or why it fails.'),
    skipped: z.array(z.string()).optional().describe('What is not copied from the source.'),
    position: z.string().optional().describe("The cluster's last position before its demotion."),
    pauseSeconds: z
      .number()
      .optional()
      .describe("Time from the source's last write until the promoted cluster took writes."),
  })
  .describe('Replication from spec.source.');

const conditionTypes =
  'Available: the cluster serves clients. Recovering, Scaling, Upgrading: that operation is in progress. ' +
  'SpecApplied: False lists the fields not yet applied to running members. Degraded: the cluster has a ' +
  'problem. DiskSpaceLow: a volume is 80 % full. SurvivesNodeLoss, SurvivesZoneLoss: False names the node or zone whose loss would stop the ' +
  'cluster. VersionSupported: False if the version is end of life. Returned: the cluster started from the ' +
  'data of a deleted cluster of the same name. Open: clients need no password. Blocked: Quorate cannot or will not proceed.';

export const memberStatus = observedStatus(conditionTypes).extend({
  phase: z
    .enum(['Creating', 'Running', 'Failed', 'Stopped', 'Starting'])
    .optional()
    .describe(
      'Creating until the cluster is first available, Failed while it is unavailable after that, Stopped with spec.stopped, Starting after that, otherwise Running.',
    ),
  members: z
    .object({
      ready: z.array(z.string()).optional().describe('Members that are ready.'),
      unready: z.array(z.string()).optional().describe('Members that are not ready.'),
    })
    .optional()
    .describe('Member names, by readiness.'),
  placement: placementSchema.optional(),
  operations: operationsField,
  risks: z
    .array(z.string())
    .optional()
    .describe(
      'The unsafe choices of the spec, and a missing backup. The condition Protected names their fields.',
    ),
  ...healthFields,
  failovers: failoversField,
  source: sourceStatus.optional(),
  recovery: recoveryStatus.optional(),
  selector: z.string().optional().describe('Label selector of the member pods, for HPA and VPA.'),
  readyMembers: z.number().int().optional().describe('Number of ready members.'),
  currentVersion: z.string().optional().describe('Lowest version that any member runs.'),
  targetVersion: z.string().optional().describe('Target version of the upgrade in progress, if any.'),
  serviceName: z.string().optional().describe('Name of the client Service.'),
  binding: z
    .object({ name: z.string().describe('Name of the Secret.') })
    .optional()
    .describe('Secret with the connection details for applications.'),
});

export const memberScale: ScalePaths = {
  specReplicasPath: '.spec.members',
  statusReplicasPath: '.status.readyMembers',
  labelSelectorPath: '.status.selector',
};

/** The printer columns. `wanted` is the column for the desired member count. */
export const memberColumns = (wanted: Omit<PrinterColumn, 'type'>): PrinterColumn[] => [
  { ...wanted, type: 'integer' },
  {
    name: 'Ready',
    type: 'integer',
    jsonPath: '.status.readyMembers',
    description: 'Members that are ready.',
  },
  {
    name: 'Version',
    type: 'string',
    jsonPath: '.status.currentVersion',
    description: 'Running version.',
  },
  {
    name: 'Phase',
    type: 'string',
    jsonPath: '.status.phase',
    description: 'Creating, Running or Failed.',
  },
  {
    name: 'Age',
    type: 'date',
    jsonPath: '.metadata.creationTimestamp',
    description: 'Time since creation.',
  },
];
