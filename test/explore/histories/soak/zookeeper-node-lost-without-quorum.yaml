about: Without a quorum, the lost leader is not fenced. Kubernetes then deletes its pod, and its clients must leave it.
engine: zookeeper
steps:
  - { do: edit, spec: { image: 'docker.io/library/zookeeper:3.8.6' }, bad: true }
  - { do: wait, seconds: 12 }
  - { do: delete-node, member: leader }
  - { do: watch, seconds: 75 }
  - { do: compare }
