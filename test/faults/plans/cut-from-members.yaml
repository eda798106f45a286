name: cut-from-members
about: A worker is partitioned from all members during a reconcile. It does not harm the unreachable members.
steps:
  - create: { size: 2, claims: true }
  - settle
  - strike: { of: MemberAdd, do: stop }
  - scale: { size: 3 }
  - untilStruck
  - cut: { worker: struck, from: members }
  - release
  - settle
  - losePod: { which: newest, claim: true }
  - settle
  - mend: { worker: struck, from: members }
  - settle
  - scale: { size: 2 }
  - settle
holds:
  - served: { longestPauseMs: 10000 }
