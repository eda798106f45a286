# For a first look: clients of its own namespace need no password or TLS. etcd.yaml has both.
apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdCluster
metadata:
  name: example-etcd-cluster
spec:
  size: 3
