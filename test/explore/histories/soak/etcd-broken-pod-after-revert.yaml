about: A pod mounts a ConfigMap that does not exist. It stays after the revert.
engine: etcd
steps:
  - { do: edit, spec: { pod: { volumes: [{ name: extra, configMap: { name: missing } }], volumeMounts: [{ name: extra, mountPath: /extra }] } }, bad: true }
  - { do: watch }
  - { do: compare }
