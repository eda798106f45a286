about: A member that is too short of CPU to start its liveness probe promptly is not restarted.
engine: mysql
steps:
  - { do: starve, member: follower, millicores: 20, seconds: 120 }
  - { do: watch }
  - { do: settle }
