name: disk-full
about: A member cannot start because its disk is full. The cluster stays available, and the member rejoins once space is freed.
steps:
  - create: { size: 3, claims: true }
  - settle
  - fillDisk: { which: follower }
  - untilHit
  - rest: { ms: 15000 }
  - freeDisk
  - settle: { withinMs: 150000 }
holds:
  - served: { longestPauseMs: 10000 }
