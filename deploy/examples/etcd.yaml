apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdCluster
metadata:
  name: example-etcd
spec:
  size: 3
  password: {}
  pod:
    persistentVolumeClaimSpec:
      resources: { requests: { storage: 1Gi } }
