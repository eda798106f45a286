# For a first look: it has no volumes, password or TLS. Start from etcd.yaml for real data.
apiVersion: etcd.database.coreos.com/v1beta2
kind: EtcdCluster
metadata:
  name: example-etcd-cluster
spec:
  size: 3
