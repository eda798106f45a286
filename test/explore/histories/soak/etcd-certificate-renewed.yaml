about: A certificate that is about to expire is renewed, and no member restarts.
engine: etcd
steps:
  - { do: age-certificate }
  - { do: settle }
