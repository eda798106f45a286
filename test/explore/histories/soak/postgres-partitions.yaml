about: The primary is cut off by a firewall, then with its node and the clients there. It acknowledges nothing that is lost.
engine: postgres
steps:
  - { do: isolate-pod, member: leader }
  - { do: watch }
  - { do: settle }
  - { do: isolate-pod, member: leader }
  - { do: wait, seconds: 5 }
  - { do: settle }
  - { do: partition, member: leader }
  - { do: watch }
  - { do: compare }
