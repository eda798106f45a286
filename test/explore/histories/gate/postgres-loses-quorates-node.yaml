about: Quorate's own node loses power, with the primary on it. The spare operator fails over, and hands its history back.
engine: postgres
steps:
  - { do: quorate, command: switchover KEY MEMBER --yes, member: beside-quorate }
  - { do: settle }
  - { do: power-off, member: beside-quorate }
  - { do: expect, command: kubectl get lease quorate-leader -n quorate-e2e, matches: standby }
  - { do: await-writes, seconds: 70 }
  - { do: expect, command: kubectl get RESOURCE -o yaml, matches: 'readyMembers: 2' }
  # The default clients must recover before the node does.
  - { do: watch, seconds: 2 }
  - { do: settle }
  - { do: expect, command: kubectl get lease quorate-leader -n quorate-e2e, matches: quorate-(operator|worker), seconds: 180 }
  - { do: expect, command: quorate events KEY, matches: 'failover from .*: promoting' }
