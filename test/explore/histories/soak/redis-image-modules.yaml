about: The modules of the image are loaded.
engine: redis
start: { shards: 1, replicas: 2 }
steps:
  - { do: expect, command: quorate shell KEY -- MODULE LIST, matches: standin }
