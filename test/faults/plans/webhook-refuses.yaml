name: webhook-refuses
about: An admission webhook denies pods, then times out. The cluster stays available, and regains its size once pods are admitted.
steps:
  - create: { size: 3 }
  - settle
  - apiFaults:
      rules:
        - verb: create
          resource: pods
          status: 403
          message: 'admission webhook "policy.example.com" denied the request: no'
  - losePod: { which: follower }
  - blocked: { reason: AdmissionRefused, naming: policy.example.com }
  - apiFaults:
      rules:
        - verb: create
          resource: pods
          status: 500
          message: 'Internal error occurred: failed calling webhook "policy.example.com": timeout'
  - blocked: { reason: WebhookFailed, naming: policy.example.com }
  - apiFaults: { rules: [] }
  - settle
holds:
  - served: { longestPauseMs: 10000 }
  - calm: { requestsPerSecond: 150 }
