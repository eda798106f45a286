name: workers-blind
about: While no worker can reach any member, the members are left alone. Reconciliation resumes afterwards.
quick: true
steps:
  - create: { size: 3 }
  - settle
  - cut: { worker: workers, from: members }
  - rest: { ms: 15000 }
  - mend: { worker: workers, from: members }
  - settle
holds:
  - membersUntouched
  - served: { longestPauseMs: 10000 }
