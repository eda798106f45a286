apiVersion: quorate.io/v1alpha1
kind: Nats
metadata:
  name: example-nats
spec:
  members: 3
