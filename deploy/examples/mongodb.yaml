apiVersion: quorate.io/v1alpha1
kind: MongoDB
metadata:
  name: example-mongodb
spec:
  members: 3
