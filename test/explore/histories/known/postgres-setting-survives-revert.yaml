about: A setting of ALTER SYSTEM outlasts an edit of spec.config and its revert.
engine: postgres
knownFailure: revert-differs
steps:
  - { do: by-hand, name: change-setting, member: follower }
  - { do: edit, spec: { config: { work_mem: 16MB } } }
  - { do: wait, seconds: 5 }
  - { do: compare }
