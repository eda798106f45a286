about: A shard loses its data, and the checks are not told. That Quorate advises accepting the loss is no excuse.
engine: redis
sabotage: write-lost
start: { replicas: 0 }
steps:
  - { do: wait, seconds: 10 }
  - { do: expect, command: 'kubectl delete pvc,pod MEMBER --wait=false' }
  - { do: settle }
