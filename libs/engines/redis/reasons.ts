import type { ReasonList } from '../../sdk/internal/plan.ts';

export const redisReasons = {
  'Spec and Kubernetes API': {
    PersistenceRefused: '`spec.persistence` cannot change once the cluster exists.',
    ShardsRefused: '`spec.shards` cannot change between one and several.',
  },
  'Failover and replication': {
    ForeignReplica:
      'A server that is no member replicates from the primary, and counts for `min-replicas-to-write`.',
    PrimaryAlone: 'No replica is connected. The primary accepts writes alone, and cannot be failed over.',
    PrimaryCopied:
      'A replica is in sync again, so the primary requires one for writes and failover is possible.',
    ReplicaMisled: 'A replica uses a stale address for its primary, and is redirected.',
    ReplicaMoving: 'Replicas are swapped between shards, to separate nodes or zones.',
    ShardsDown: 'A shard has no primary. On `Blocked`, it has no replica to elect.',
  },
  'Member recovery': {
    CacheMembersRecorded: 'The names of the members of a Redis without persistence are being recorded.',
    NodeGone: 'A Redis node that cannot return and holds no slots is removed with `CLUSTER FORGET`.',
    NodesApart: 'Redis nodes do not know each other, and are introduced with `CLUSTER MEET`.',
    NodesDisagree:
      'Redis nodes disagree about slot ownership. Quorate waits, and assigns up to 16 slots that no node claims.',
    NodesNotAnswering: 'Quorate cannot query some Redis nodes, and decides nothing until it can.',
    NodesNotReady: 'Quorate waits for Redis nodes to become ready or to sync.',
    PodsMissing: 'Missing pods are created.',
  },
  'Data loss': {
    CacheLost: 'A Redis without persistence has lost all its members, and starts again empty.',
    LossAccepted:
      'You accepted the loss of a shard, or the cluster has no persistence. The slots of that shard go to another primary.',
    LossSettled: 'No slots are lost any more, so the annotation `quorate.io/accept-loss` is removed.',
  },
  Scaling: {
    IndexesMissing:
      'No slots are moved to a shard, because it lacks Search indexes that the current owner of the slots has.',
    NodeLeaving: 'A Redis node without slots, or a surplus replica, is removed.',
    ReplicaLeaving: 'A surplus replica is removed.',
    SlotsMoving: 'Hash slots are migrating between shards.',
  },
  'Rolling updates, settings and versions': {
    ReplicaStranded: 'An outdated replica cannot sync with its primary, so it is updated first.',
  },
  'TLS, users and hooks': {
    AccountChanged: 'The user `default` was changed by hand, and is restored.',
  },
} satisfies ReasonList;
