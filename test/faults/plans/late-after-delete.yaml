name: late-after-delete
about: A worker freezes before creating a pod and resumes after the cluster is deleted. The late pod is deleted too.
quick: true
steps:
  - create: { size: 1, claims: true }
  - settle
  - strike: { of: POST pods, do: stop }
  - scale: { size: 2 }
  - untilStruck
  - settle
  - delete
  - settle
  - release
  - settle
  - rest: { ms: 2000 }
  - settle
