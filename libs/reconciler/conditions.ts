/** Each condition type, declared once. The CLI, the console, the alerts and the manual all read this. Pure. */

/** How much it matters that a condition does not have its good status, the most first. */
export const severities = {
  critical: 'Clients are affected, or Quorate cannot go on. Act now',
  warning: 'A person should look soon',
  progress: 'Quorate is at work, and needs no help',
  notice: 'Worth knowing. It may be what you have chosen',
  summary: 'It repeats other conditions, for `kubectl wait` and GitOps tools',
} as const;

export type Severity = keyof typeof severities;

export interface ConditionDeclaration {
  /** The status of a cluster that is healthy and idle. */
  good: 'True' | 'False';
  severity: Severity;
  /** What a person reads for each status. */
  titles: { True: string; False: string };
  /** For the manual: what `True` means, and when the condition is present. */
  meaning: string;
}

export type ConditionList = Record<string, ConditionDeclaration>;

/** Within a severity, the order is that in which they are shown. What only one engine reports is in that engine's reasons.ts. */
export const sharedConditions = {
  Available: {
    good: 'True',
    severity: 'critical',
    titles: { True: 'Available to clients', False: 'Unavailable to clients' },
    meaning: 'A client can commit a write, or read from a standby. On a Preset, the preset is valid.',
  },
  Blocked: {
    good: 'False',
    severity: 'critical',
    titles: { True: 'Blocked', False: 'Not blocked' },
    meaning:
      'A safety rule or an error keeps Quorate from proceeding. The message has the rule, the evidence, the start time and your options.',
  },
  RestoreFailed: {
    good: 'False',
    severity: 'critical',
    titles: { True: 'The restore has failed', False: 'The restore has not failed' },
    meaning:
      'Present while the cluster cannot start from its backup until you intervene. The Restore then has the reason `RestoreFailed`.',
  },
  Failed: {
    good: 'False',
    severity: 'critical',
    titles: { True: 'Failed', False: 'Not failed' },
    meaning:
      'A Backup or Restore has failed. As a reason, it means that the latest backup or drill has failed.',
  },
  Degraded: {
    good: 'False',
    severity: 'warning',
    titles: { True: 'Degraded', False: 'No problem is known' },
    meaning: 'A problem needs a person. The message names the object, the problem and the fix.',
  },
  DiskSpaceLow: {
    good: 'False',
    severity: 'warning',
    titles: { True: 'Disk space is low', False: 'Disks have room' },
    meaning: "A member's volume is at least 80 % full.",
  },
  Recovering: {
    good: 'False',
    severity: 'warning',
    titles: { True: 'Recovering', False: 'No recovery is in progress' },
    meaning: 'A member of a bootstrapped cluster is not ready, or no replica can take over yet.',
  },
  Replicating: {
    good: 'True',
    severity: 'warning',
    titles: { True: 'Replicating from its source', False: 'Not replicating from its source' },
    meaning:
      "Present until a cluster with `spec.source` is promoted. True means that the cluster has finished its initial copy, and streams the source's changes. In an adoption by dump, True means that the cluster is ready for the dump.",
  },
  SurvivesNodeLoss: {
    good: 'True',
    severity: 'warning',
    titles: { True: 'Survives the loss of a node', False: 'Would not survive the loss of a node' },
    meaning: 'The cluster would be available after the loss of any one node.',
  },
  BackedUp: {
    good: 'True',
    severity: 'warning',
    titles: { True: 'The last backup is complete', False: 'A backup is missing or has failed' },
    meaning:
      'The latest backup of each schedule is complete, and none is overdue. The last one can be restored.',
  },
  BackedUpContinuously: {
    good: 'True',
    severity: 'warning',
    titles: { True: 'PITR is possible', False: 'PITR is not possible up to now' },
    meaning:
      'WAL, binlog or oplog archiving is current, and PITR is possible. The message gives the period that can be recovered.',
  },
  RestoreProven: {
    good: 'True',
    severity: 'warning',
    titles: { True: 'The last restore drill passed', False: 'No restore drill has passed' },
    meaning: 'The latest drill succeeded.',
  },
  Repaired: {
    good: 'True',
    severity: 'warning',
    titles: { True: 'Repairs are on schedule', False: 'Repairs are not up to date' },
    meaning: 'Anti-entropy repairs are on schedule.',
  },
  VersionSupported: {
    good: 'True',
    severity: 'warning',
    titles: { True: 'The version is supported', False: 'The version is end of life' },
    meaning: 'The database version still gets upstream fixes.',
  },
  Open: {
    good: 'False',
    severity: 'warning',
    titles: { True: 'Open to any client', False: 'Clients are restricted' },
    meaning: 'Clients need no password, and no NetworkPolicy limits them.',
  },
  Warning: {
    good: 'False',
    severity: 'warning',
    titles: { True: 'The restore has a side effect', False: 'The restore has no side effect' },
    meaning: 'A Restore has a side effect that you must handle.',
  },
  Upgrading: {
    good: 'False',
    severity: 'progress',
    titles: { True: 'Upgrading', False: 'No upgrade is in progress' },
    meaning:
      'A version change is in progress. As a reason, it means that one step of the version change is running.',
  },
  Scaling: {
    good: 'False',
    severity: 'progress',
    titles: { True: 'Scaling', False: 'No scaling is in progress' },
    meaning: 'Members are being added or removed, or data is being rebalanced.',
  },
  SpecApplied: {
    good: 'True',
    severity: 'progress',
    titles: { True: 'The spec is applied', False: 'The spec is not applied yet' },
    meaning:
      'Every member runs with the current spec. A new `spec.version` is reported by `Upgrading` instead.',
  },
  Complete: {
    good: 'True',
    severity: 'progress',
    titles: { True: 'Complete', False: 'Not complete' },
    meaning:
      'A Backup, Restore or Upgrade has succeeded. As a reason, it means that the latest backup or drill has succeeded.',
  },
  Running: {
    good: 'False',
    severity: 'progress',
    titles: { True: 'Running', False: 'Not running' },
    meaning: "A Backup or Restore of Oracle's API is in progress.",
  },
  SurvivesZoneLoss: {
    good: 'True',
    severity: 'notice',
    titles: { True: 'Survives the loss of a zone', False: 'Would not survive the loss of a zone' },
    meaning: 'The cluster would be available after the loss of any one zone.',
  },
  SurvivesKubernetesLoss: {
    good: 'True',
    severity: 'notice',
    titles: {
      True: 'A backup is outside this Kubernetes cluster',
      False: 'No backup is outside this Kubernetes cluster',
    },
    meaning:
      'Present if the cluster has backups. At least one backup is stored outside this Kubernetes cluster. The message says which writes would be lost.',
  },
  Durable: {
    good: 'True',
    severity: 'notice',
    titles: { True: 'Acknowledged writes are durable', False: 'Acknowledged writes can be lost' },
    meaning:
      'Acknowledged writes are synced on more than one member. Otherwise the message says what can be lost.',
  },
  Protected: {
    good: 'True',
    severity: 'notice',
    titles: { True: 'Has every protection', False: 'Accepts risks' },
    meaning:
      'The spec gives up no protection, and schedules backups. Otherwise the message names each risk and its field.',
  },
  MaintenancePending: {
    good: 'False',
    severity: 'notice',
    titles: {
      True: 'Work waits for the maintenance window',
      False: 'Nothing waits for a maintenance window',
    },
    meaning: 'Present with `spec.maintenance`. A planned disruption waits for the next window.',
  },
  Inert: {
    good: 'False',
    severity: 'notice',
    titles: { True: 'An inert copy', False: 'Not inert' },
    meaning:
      'Present in a restored copy in which something, such as egress or sidecars, is turned off. The message says what is off, and how to turn it on.',
  },
  Stopped: {
    good: 'False',
    severity: 'notice',
    titles: { True: 'Stopped', False: 'Not stopped yet' },
    meaning:
      'Present with `spec.stopped`. No member runs. On an Upgrade, the reason means that a failure has ended it.',
  },
  DataLost: {
    good: 'False',
    severity: 'notice',
    titles: { True: 'Lost its data, and started again empty', False: 'Has not lost its data' },
    meaning:
      'Present once a cluster with `persistence: false` has started again empty. The message says when it last did, and why.',
  },
  Returned: {
    good: 'False',
    severity: 'notice',
    titles: { True: 'Started from the data of a deleted cluster', False: 'Did not start from retained data' },
    meaning: 'The cluster started from the retained PVCs of a deleted cluster.',
  },
  Ready: {
    good: 'True',
    severity: 'summary',
    titles: { True: 'Ready', False: 'Not ready' },
    meaning:
      "The spec is in force, and nothing is in progress or stalled. In Oracle's API it is the same as `Available`.",
  },
  Reconciling: {
    good: 'False',
    severity: 'summary',
    titles: { True: 'Reconciling', False: 'Nothing is in progress' },
    meaning:
      'Quorate is working toward the spec. The reason and message are those of the condition that it summarizes.',
  },
  Stalled: {
    good: 'False',
    severity: 'summary',
    titles: { True: 'Stalled', False: 'Not stalled' },
    meaning: 'The resource is blocked, or the request has failed.',
  },
} as const satisfies ConditionList;
