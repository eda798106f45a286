name: cut-from-api
about: A worker is partitioned from the API server during a reconcile. Another worker continues, and the in-flight write arrives late.
steps:
  - create: { size: 2, claims: true }
  - settle
  - strike: { of: POST pods, do: stop }
  - scale: { size: 3 }
  - untilStruck
  - cut: { worker: struck, from: api }
  - release
  - settle
  - losePod: { which: newest, claim: true }
  - settle
  - mend: { worker: struck, from: api }
  - settle
  - scale: { size: 2 }
  - settle
holds:
  - served: { longestPauseMs: 10000 }
