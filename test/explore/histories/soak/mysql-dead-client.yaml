about: The application's node is cut off in a transaction. Its row lock is free after about a minute.
engine: mysql
steps:
  - { do: dead-client }
  - { do: settle }
