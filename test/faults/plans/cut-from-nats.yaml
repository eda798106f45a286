name: cut-from-nats
about: A worker is partitioned from NATS during a reconcile. It continues and publishes its records later.
steps:
  - create: { size: 2, claims: true }
  - settle
  - strike: { of: POST pods, do: stop }
  - scale: { size: 3 }
  - untilStruck
  - cut: { worker: struck, from: nats }
  - release
  - settle
  - losePod: { which: newest, claim: true }
  - settle
  - mend: { worker: struck, from: nats }
  - settle
  - scale: { size: 2 }
  - settle
holds:
  - served: { longestPauseMs: 10000 }
