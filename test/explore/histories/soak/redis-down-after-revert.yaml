about: A bad edit waits for a window, and the pod is lost. Its successor has the edit, and stays after the revert.
engine: redis
start: { shards: 1, replicas: 0 }
steps:
  - { do: close-window }
  - { do: edit, spec: { pod: { volumes: [{ name: extra, configMap: { name: missing } }], volumeMounts: [{ name: extra, mountPath: /extra }] } }, bad: true }
  - { do: delete-pod, member: leader }
  - { do: watch }
  - { do: compare }
