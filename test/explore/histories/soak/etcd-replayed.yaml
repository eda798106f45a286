about: Every decision replays identically. When all events are delivered again, nothing changes.
engine: etcd
steps:
  - { do: delete-pvc, member: follower }
  - { do: compare }
  - { do: expect, command: quorate replay KEY --since 1h, matches: '(\d{2,}) reconciles replayed: \1 equal' }
  - { do: expect, command: quorate replay KEY --redeliver --speed 1000, matches: '(\d{2,}) of \1 events were delivered again' }
  - { do: watch }
  - { do: compare }
