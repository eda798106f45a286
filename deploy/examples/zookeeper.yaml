apiVersion: quorate.io/v1alpha1
kind: ZooKeeper
metadata:
  name: example-zookeeper
spec:
  members: 3
