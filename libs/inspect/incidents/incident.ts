/** What `quorate incidents --json` prints. docs/reference/incidents.md describes it. Times are ISO 8601 in UTC. */

export type IncidentKind =
  'Failover' | 'QuorumLost' | 'Unavailable' | 'MemberDown' | 'Blocked' | 'OperationFailed' | 'BackupMissed';

export type CauseKind =
  | 'Node'
  | 'Disk'
  | 'DiskFull'
  | 'OutOfMemory'
  | 'PvcDeleted'
  | 'Eviction'
  | 'PodDeleted'
  | 'Crash'
  | 'Network'
  | 'Hang'
  | 'Edit'
  /** A rule, a backup or a step has said why, and the summary quotes that. */
  | 'Reported'
  | 'Unknown';

export interface Moment {
  at: string;
  text: string;
}

export interface IncidentCause {
  kind: CauseKind;
  /** It completes "Cause: …". */
  summary: string;
  member?: string;
  node?: string;
  /** The field manager of an edit. */
  by?: string;
  evidence: Moment[];
}

/** The time in which the cluster could not commit a write. A client adds its own timeouts. */
export interface Pause {
  atLeastSeconds: number;
  /** Absent while it lasts, or if it began before the first record. */
  atMostSeconds?: number;
  /** The earliest time at which writes can have stopped, and the latest at which they can have resumed. */
  from?: string;
  until?: string;
  /** Where the time of the longest interruption went. */
  phases: { seconds: number; text: string }[];
}

export interface LeaderChange {
  at: string;
  from: string;
  to: string;
  /** The former leader gave up its role in good order. */
  isSwitchover: boolean;
  /** Why this successor. */
  why: string;
  /** The ID of the reconcile that chose it, or else of the one that found it. */
  reconcile: string;
}

export interface Loss {
  verdict: 'None' | 'Possible' | 'Unknown';
  why: string;
}

export interface Incident {
  /** Its start, e.g. `20270105-031207`. An incident that starts in the same second as another has a suffix. */
  id: string;
  kind: IncidentKind;
  summary: string;
  /** When Quorate first saw it. */
  startedAt: string;
  /** Absent if it lasts in the last record. */
  endedAt?: string;
  cause: IncidentCause;
  /** Absent if no member was affected. */
  pause?: Pause;
  leaderChanges: LeaderChange[];
  loss: Loss;
  timeline: Moment[];
  /** What is not as it was before, in the last record. */
  open: string[];
}

/** Restarts, switchovers, stops and restores that Quorate began on a healthy cluster. */
export interface PlannedWork {
  summary: string;
  startedAt: string;
  endedAt?: string;
  /** The edit that asked for it, if one is recorded. */
  edit?: Moment & { by?: string };
  pause: Pause;
}

export interface ClusterIncidents {
  cluster: string;
  /** The first and the last record of a cluster that had bootstrapped. Absent if there is none. */
  from?: string;
  until?: string;
  /** The oldest first. */
  incidents: Incident[];
  planned: PlannedWork[];
}

export const iso = (timeMs: number): string => new Date(timeMs).toISOString();

/** Rounds to a tenth. Bounds are rounded outwards. */
export const secondsOf = (durationMs: number, round: (value: number) => number = Math.round): number =>
  round(Math.max(0, durationMs) / 100) / 10;
