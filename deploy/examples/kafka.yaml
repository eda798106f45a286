apiVersion: quorate.io/v1alpha1
kind: Kafka
metadata:
  name: example-kafka
spec:
  members: 3
