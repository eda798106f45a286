apiVersion: quorate.io/v1alpha1
kind: Kafka
metadata:
  name: example-kafka
spec:
  members: 3
  # Clients must log in, even with an empty list. The user "app" is in the Secret example-kafka-app.
  users: []
  tls: {}
  networkPolicy: {}
