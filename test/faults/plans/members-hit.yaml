name: members-hit
about: Members are killed and frozen one at a time. Quorum is never lost.
steps:
  - create: { size: 3 }
  - settle
  - hitMembers: { which: follower, do: kill }
  - untilHit
  - settle
  - hitMembers: { which: leader, do: kill }
  - untilHit
  - settle
  - hitMembers: { which: follower, do: freeze }
  - untilHit
  - settle
holds:
  - served: { longestPauseMs: 10000 }
