# The example of the CoreOS etcd operator, unchanged. Current nodes cannot pull this version: use etcd.yaml there.
apiVersion: "etcd.database.coreos.com/v1beta2"
kind: "EtcdCluster"
metadata:
  name: "example-etcd-cluster"
spec:
  size: 3
  version: "3.2.13"
