import type { ReasonList } from '../../sdk/internal/plan.ts';

export const cassandraReasons = {
  'Bootstrap and stored state': {
    Guarding: 'The default superuser is being disabled, before any client can connect.',
    RingNoted: "Quorate records each member's place in the ring, for a later replacement.",
  },
  'Member recovery': {
    JoinerHeldUp:
      'A member that has not joined the ring yet is removed, because it is no longer needed or a lost member must be replaced first.',
    PlaceGivenUp: 'A lost member is not replaced. The others take over its token ranges.',
    PlaceTaken: "A new member takes over a lost member's token ranges.",
  },
  Scaling: {
    Left: "A decommissioned member's pod and PVC are deleted.",
  },
  Maintenance: {
    InTurn: 'Repairs are on schedule.',
    Late: 'A repair is overdue, or did not finish in its slot.',
    NotScheduled: '`spec.repairEvery` is 0.',
    Repairing: 'A member runs a repair.',
  },
} satisfies ReasonList;
