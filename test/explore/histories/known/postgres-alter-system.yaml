about: ALTER SYSTEM overrides spec.config, and SpecApplied stays true.
engine: postgres
knownFailure: spec-applied-untrue
steps:
  - { do: by-hand, name: change-setting, member: leader }
  - { do: watch }
