about: A certificate that is about to expire is renewed, and no member restarts.
engine: redis
steps:
  - { do: age-certificate }
  - { do: settle }
