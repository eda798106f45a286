apiVersion: quorate.io/v1alpha1
kind: Cassandra
metadata:
  name: example-cassandra
spec:
  members: 3
