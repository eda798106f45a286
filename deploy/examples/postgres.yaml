apiVersion: quorate.io/v1alpha1
kind: Postgres
metadata:
  name: example-postgres
spec:
  members: 3
