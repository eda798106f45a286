about: The application's node is cut off in a transaction. Its row lock is free after about a minute.
engine: postgres
steps:
  - { do: dead-client }
  - { do: settle }
