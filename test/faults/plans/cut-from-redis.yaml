name: cut-from-redis
about: A worker is partitioned from Redis during a reconcile. Its lock expires, and another worker continues.
steps:
  - create: { size: 2, claims: true }
  - settle
  - strike: { of: POST pods, do: stop }
  - scale: { size: 3 }
  - untilStruck
  - cut: { worker: struck, from: redis }
  - release
  - settle
  - losePod: { which: newest, claim: true }
  - settle
  - mend: { worker: struck, from: redis }
  - settle
  - scale: { size: 2 }
  - settle
holds:
  - served: { longestPauseMs: 10000 }
