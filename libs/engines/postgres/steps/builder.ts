import { declareSteps, type SharedStepName } from '../../../sdk/internal/plan.ts';
import type { postgresSteps } from './index.ts';

export type PostgresActions = ReturnType<typeof postgresSteps>;

export const postgresStep = declareSteps<PostgresActions, SharedStepName>()({
  // A failover detaches several replicas in one plan.
  turnAway: { effect: 'failsOver', disrupts: 'never', does: 'Detaches a replica, to fence the primary.' },
  awaitReplay: {
    effect: 'none',
    disrupts: 'never',
    does: 'Lets the candidate of a switchover catch up before writes are paused.',
  },
  detachCandidate: {
    effect: 'failsOver',
    disrupts: 'never',
    does: 'Detaches the candidate for a promotion, and checks that it has the highest LSN.',
  },
  catchUp: {
    effect: 'none',
    disrupts: 'never',
    does: 'Before a promotion, lets the replica that has the logical slots fetch the last WAL from another.',
  },
  lead: { effect: 'none', disrupts: 'never', does: 'Promotes a member to primary.' },
  follow: { effect: 'none', disrupts: 'never', does: 'Makes a member replicate from a primary.' },
  // Only a former primary is rewound, which no commit waits for. A restart of its pod may follow instead.
  beginAnew: {
    effect: 'none',
    disrupts: 'asPlanned',
    consequence: 'restartsServer',
    does: 'Rewinds or re-clones a member from the primary.',
  },
  confirm: { effect: 'none', disrupts: 'never', does: 'Sets the synchronous standbys.' },
  awaitPassedOn: {
    effect: 'none',
    disrupts: 'never',
    does: 'Waits until the target of a major upgrade has caught up.',
  },
  closeToClients: {
    effect: 'none',
    disrupts: 'always',
    does: "Fences the primary for the cutover of a major upgrade, and ends its clients' sessions.",
  },
  bringRest: {
    effect: 'none',
    disrupts: 'always',
    does: 'Checks that the old primary of a major upgrade is still fenced.',
  },
  release: { effect: 'none', disrupts: 'never', does: 'Drops the subscription after a major upgrade.' },
  resumeSubscriptions: {
    effect: 'none',
    disrupts: 'never',
    does: 'Enables the subscriptions that the cutover of a major upgrade has disabled.',
  },
  forgetSuccessor: {
    effect: 'none',
    disrupts: 'never',
    does: 'Removes the replication setup for the target of a major upgrade.',
  },
  setUpDatabase: {
    effect: 'none',
    disrupts: 'never',
    does: "Creates a database's extensions, and runs its init SQL.",
  },
  pausePoolers: {
    effect: 'none',
    disrupts: 'never',
    does: 'Makes PgBouncer hold new transactions before a switchover.',
  },
  routePooler: {
    effect: 'none',
    disrupts: 'never',
    does: 'Points a PgBouncer pod at the primary, and resumes it.',
  },
  designate: {
    effect: 'none',
    disrupts: 'never',
    does: "Makes a standby's replica its designated primary, which streams from the source.",
  },
  leaveSource: { effect: 'none', disrupts: 'never', does: 'Makes a former designated primary a replica.' },
  demote: {
    effect: 'none',
    disrupts: 'never',
    does: 'Restarts a primary in recovery, as the designated primary of a standby.',
  },
  finishReplay: {
    effect: 'none',
    disrupts: 'never',
    does: "Waits until a standby has replayed all of its source's WAL, and stops streaming.",
  },
  promoteStandby: {
    effect: 'none',
    disrupts: 'never',
    does: "Ends the recovery of a standby's designated primary.",
  },
  restoreAccount: {
    effect: 'none',
    disrupts: 'never',
    does: 'Restores a database account that was changed or is missing.',
  },
  keepMemberSlots: {
    effect: 'none',
    disrupts: 'never',
    does: 'Maintains the physical slots of replicas that synchronize logical slots.',
  },
  streamFrom: { effect: 'none', disrupts: 'never', does: 'Sets the slot that a replica streams from.' },
  dropSlots: { effect: 'none', disrupts: 'never', does: 'Drops stale replication slots on a replica.' },
  keepWal: {
    effect: 'none',
    disrupts: 'never',
    does: 'Raises `wal_keep_size` while a replica is away, and lowers it again afterwards.',
  },
  renewLease: {
    effect: 'none',
    disrupts: 'never',
    does: 'Tells a primary whose standbys are silent that it is still the primary, so that it keeps its clients.',
  },
  lowerLimits: {
    effect: 'none',
    disrupts: 'never',
    does: 'Gives the primary a lower `max_connections`, or another limit that replicas must match, for its next restart.',
  },
  awaitRestart: { effect: 'none', disrupts: 'never', does: 'Waits until the restarted primary answers.' },
  replayLimits: {
    effect: 'none',
    disrupts: 'never',
    does: "Waits until a replica has replayed the primary's lower limits, and makes a restartpoint.",
  },
  restart: {
    effect: 'stops',
    disrupts: 'always',
    consequence: 'restartsServer',
    does: "Restarts a member's server.",
  },
  endSessions: {
    effect: 'none',
    disrupts: 'never',
    does: 'Ends the client sessions of the former primary after a switchover.',
  },
});
