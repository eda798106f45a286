import type { ConditionList, ReasonList } from '../../sdk/internal/plan.ts';

export const postgresReasons = {
  'Pods, volumes and nodes': {
    CollationChanged:
      'The image has another libc or ICU than the indexes were built with. The message has the statements that rebuild them.',
    LocaleRefused: '`spec.locale` differs from the locale that the cluster was created with.',
    PoolerNotReady: 'A PgBouncer pod is not ready a minute after its creation.',
  },
  'Failover and replication': {
    LogicalSlots:
      'The named logical replication slots would be lost in a failover. A switchover waits for them.',
    PrimaryDeposed: 'A former primary is rewound to rejoin as a replica.',
    SlotsSynced: 'Every streaming replica has all logical replication slots.',
    WritesConfirmed: 'The set of synchronous standbys is being updated.',
  },
  'TLS, users and hooks': {
    AccountRestored: "Quorate's own role is missing on a member, and is created.",
  },
} satisfies ReasonList;

export const postgresConditions = {
  SlotsSurviveFailover: {
    good: 'True',
    severity: 'warning',
    titles: {
      True: 'Logical replication slots survive a failover',
      False: 'A failover would lose logical replication slots',
    },
    meaning: 'Every logical replication slot is synchronized to the replicas.',
  },
} as const satisfies ConditionList;
