about: A setting of ALTER SYSTEM does not outlast an edit of spec.config and its revert.
engine: postgres
steps:
  - { do: by-hand, name: change-setting, member: follower }
  - { do: edit, spec: { config: { work_mem: 16MB } } }
  - { do: wait, seconds: 5 }
  - { do: compare }
