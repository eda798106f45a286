name: two-members-hit
about: Two of three members are killed, frozen and deleted together. They recover all data from their PVCs.
steps:
  - create: { size: 3, claims: true }
  - settle
  - hitMembers: { which: two, do: kill }
  - untilHit
  - settle
  - hitMembers: { which: two, do: freeze }
  - untilHit
  - settle
  - losePod: { which: two }
  - settle
  - losePod: { which: two, force: true }
  - settle
