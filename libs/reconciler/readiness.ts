import type { Condition, ConditionType, Reason } from './contract.ts';
import type { OperationStatus } from './operations.ts';

/**
 * The conditions Ready, Reconciling and Stalled, by which kstatus, Flux and `kubectl wait` judge any resource. They
 * summarize its other conditions and `status.operations`. Pure.
 */

type Sign = [type: ConditionType, status: Condition['status']];

/** A person must act. */
const stalled: Sign[] = [
  ['Blocked', 'True'],
  ['Failed', 'True'],
];

/** Most significant first. */
const inProgress: Sign[] = [
  ['Complete', 'False'],
  ['Stopped', 'False'],
  ['Available', 'False'],
  ['Upgrading', 'True'],
  ['Scaling', 'True'],
  ['Recovering', 'True'],
  ['Replicating', 'False'],
  ['SpecApplied', 'False'],
];

type Cause = Pick<Condition, 'reason' | 'message'>;

/** Work that changes the members' roles. Every member may be ready meanwhile, so no condition shows it. */
const roleChanges: Cause[] = [
  { reason: 'Switchover', message: 'a switchover is in progress' },
  { reason: 'ReplicaMoving', message: 'a replica is moving to another shard' },
];

/** `hasFailed`: a request such as a Restore has ended, and will never be Complete. */
export function readinessOf(
  conditions: readonly Condition[],
  hasFailed: boolean,
  operations: readonly OperationStatus[] = [],
): Condition[] {
  const first = (signs: Sign[]): Condition | undefined =>
    signs.flatMap(([type, status]) =>
      conditions.filter((each) => each.type === type && each.status === status),
    )[0];
  const failure = first(stalled) ?? (hasFailed ? first(inProgress) : undefined);
  const roleChange = roleChanges.find(({ reason }) =>
    operations.some((each) => each.reason === reason && each.waitsFor === undefined),
  );
  // kstatus reads Reconciling before Stalled, and would wait for a blocked resource until its timeout.
  const work = failure || first([['Stopped', 'True']]) ? undefined : (first(inProgress) ?? roleChange);
  const from = (type: ConditionType, cause: Cause | undefined, reason: Reason, message: string): Condition =>
    cause
      ? { type, status: 'True', reason: cause.reason, message: cause.message }
      : { type, status: 'False', reason, message };
  const ready = from('Ready', failure ?? work, 'Reconciled', 'the spec is in force');
  // The API of another operator may define Ready itself. kstatus reads the other two first.
  // Available knows more, such as a hung disk.
  const own = first([['Available', 'False']]) ? undefined : first([['Ready', 'True']]);
  return [
    own && own.reason !== 'Reconciled'
      ? own
      : { ...ready, status: ready.status === 'True' ? 'False' : 'True' },
    from('Reconciling', work, 'NotReconciling', 'nothing is in progress'),
    from('Stalled', failure, 'NotStalled', 'not stalled'),
  ];
}
