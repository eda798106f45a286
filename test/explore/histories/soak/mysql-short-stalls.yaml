about: Half an hour under a saturating load, with a stall of 10 s in every 25. Nothing fails over.
engine: mysql
start: { volumeClaimTemplate: { spec: { resources: { requests: { storage: 4Gi } } } } }
steps:
  - { do: short-stalls, seconds: 1800 }
