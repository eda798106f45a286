name: disk-lost
about: A member's PVC is wiped. The member is replaced under a new number, and no data is lost.
steps:
  - create: { size: 3, claims: true }
  - settle
  - loseDisk: { which: follower }
  - untilHit
  - settle
  - loseDisk: { which: leader }
  - untilHit
  - settle
holds:
  - served: { longestPauseMs: 10000 }
