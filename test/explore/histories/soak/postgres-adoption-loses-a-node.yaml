about: Quorate's own node loses power while it adopts a StatefulSet.
engine: postgres
steps:
  - { do: quorate, command: switchover KEY MEMBER --yes, member: beside-quorate }
  - { do: settle }
  - { do: adopt }
  - { do: wait, seconds: 45 }
  - { do: power-off, member: beside-quorate }
  - { do: watch }
  - { do: compare }
  - { do: check-adoption }
