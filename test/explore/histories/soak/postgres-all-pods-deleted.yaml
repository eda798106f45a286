about: The primary's Service leads to its ended pod for a second. A client that dials it then must not wait for minutes.
engine: postgres
start: { members: 1 }
steps:
  - { do: delete-all-pods, member: leader }
  - { do: settle }
  - { do: delete-all-pods, member: leader }
  - { do: settle }
  - { do: delete-all-pods, member: leader }
  - { do: settle }
  - { do: delete-all-pods, member: leader }
  - { do: settle }
