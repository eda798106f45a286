apiVersion: mysql.oracle.com/v1alpha1
kind: Cluster
metadata:
  name: example-mysql
spec:
  members: 3
  innodbOnly: true
  tls: {}
